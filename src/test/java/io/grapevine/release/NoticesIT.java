package io.grapevine.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Holds THIRD-PARTY-NOTICES.txt to the standalone jar: a library that comes or goes has to be added or removed there. */
final class NoticesIT {

    private static final String JAR = "target/grapevine.jar";
    private static final String NOTICES = "THIRD-PARTY-NOTICES.txt";
    private static final Pattern WORK = Pattern.compile("(?m)^== .+\nLicense: .+\nSource: https://.+\nFiles: (.+)$");
    private static final Pattern REFERENCE = Pattern.compile("(?:META-INF|io/grapevine)/[\\w/.-]*(?:LICENSE|NOTICE|\\.txt)(?![\\w-])");
    private static final Pattern CONSOLE_WORK = Pattern.compile("(?m)^== .*\\((.+)\\)");
    private static final String CONSOLE = "io/grapevine/console/";
    private static final String SHADED = "/shaded/";

    private static String notices = "";
    private static List<String> prefixes = List.of();
    private static List<String> files = List.of();

    @BeforeAll
    static void read() throws IOException {
        notices = Files.readString(Path.of(NOTICES));
        prefixes = WORK.matcher(notices).results().flatMap(work -> Stream.of(work.group(1).split(" "))).toList();
        try (ZipFile jar = new ZipFile(JAR)) {
            files = jar.stream().map(ZipEntry::getName).map(name -> name.replaceFirst("^META-INF/versions/\\d+/", "")).toList();
        }
    }

    @Test
    void allCodeOfOthersHasANotice() {
        List<String> foreign = files.stream()
                .filter(file -> file.matches(".*\\.(class|so|dll|jnilib)"))
                .filter(file -> !file.startsWith("io/grapevine/") || file.contains(SHADED))
                .toList();
        assertThat(foreign).isNotEmpty();
        assertThat(foreign.stream().filter(file -> !hasNotice(file)).map(file -> file.replaceFirst("[^/]*$", "")).distinct()).isEmpty();
    }

    @Test
    void allWorksOfOthersInTheConsoleHaveANotice() throws IOException {
        Stream<String> works = CONSOLE_WORK.matcher(inJar(CONSOLE + "licenses.txt")).results().flatMap(work -> Stream.of(work.group(1).split(", ")));
        assertThat(works).isNotEmpty().allMatch(file -> hasNotice(CONSOLE + file));
    }

    @Test
    void eachNoticeIsForSomethingInTheJar() {
        assertThat(WORK.matcher(notices).results().count()).as("complete entries").isEqualTo(notices.lines().filter(line -> line.startsWith("== ")).count());
        assertThat(prefixes).allMatch(prefix -> files.stream().anyMatch(file -> file.startsWith(prefix)));
    }

    @Test
    void theJarHasTheNoticesAndTheLicensesThatTheyReferTo() throws IOException {
        assertThat(inJar("META-INF/" + NOTICES)).isEqualTo(notices);
        assertThat(REFERENCE.matcher(notices).results().map(MatchResult::group)).isNotEmpty().allMatch(files::contains);
    }

    /** A library that another one has copied into itself needs a notice of its own. */
    private static boolean hasNotice(String file) {
        return prefixes.stream().anyMatch(prefix -> file.startsWith(prefix) && prefix.contains(SHADED) == file.contains(SHADED));
    }

    private static String inJar(String name) throws IOException {
        try (ZipFile jar = new ZipFile(JAR)) {
            assertThat(jar.getEntry(name)).as(name).isNotNull();
            return new String(jar.getInputStream(jar.getEntry(name)).readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
