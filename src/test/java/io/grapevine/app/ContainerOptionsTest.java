package io.grapevine.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ContainerOptionsTest {

    private static final long GIB = 1L << 30;

    @Test
    void theSizesFollowFromTheLimit() {
        assertThat(ContainerOptions.of(GIB, List.of("-Dx=y")))
                .containsExactly("-Xmx704m", "-XX:MaxDirectMemorySize=128m");
        assertThat(ContainerOptions.of(GIB / 4, List.of()))
                .contains("-Xmx104m", "-XX:MaxDirectMemorySize=16m", "-XX:+UseSerialGC");
        assertThat(ContainerOptions.of(Long.MAX_VALUE, List.of())).isEmpty();
    }

    private static List<String> options(long limitBytes, String variable) throws IOException {
        return ContainerOptions.all(Path.of("k8s"), limitBytes, JvmOptions.ofVariable(variable));
    }

    @Test
    void theOptionsOfTheUserWin() throws IOException {
        assertThat(options(GIB, "-Xmx500m")).noneMatch(option -> option.startsWith("-Xmx"));
        assertThat(options(GIB, "-XX:MaxRAMPercentage=60 '-XX:MaxDirectMemorySize=64m'"))
                .noneMatch(option -> option.matches("-Xmx.*|-XX:Max(RAM|Direct).*"));
        assertThat(options(GIB, "-Xms800m")).contains("-XX:MaxRAMPercentage=68");
        assertThat(options(GIB, "-Xmn64m")).contains("-XX:+UseG1GC").noneMatch(option -> option.contains("NewSize"));
        assertThat(options(GIB / 4, "-XX:+UseZGC")).contains("-Xmx104m").noneMatch(option -> option.contains("GC"));
    }

    @Test
    void everyDefaultGivesWay() throws IOException {
        for (String option : options(GIB / 4, "")) {
            if (!option.matches(".*(Unlock|native-access).*")) {
                String own = option.replace(":+", ":-").replaceFirst("=.*", "=0");
                assertThat(options(GIB / 4, own)).as(own).doesNotContain(option);
            }
        }
    }

    @Test
    void otherOptionsChangeNothing() throws IOException {
        assertThat(options(GIB, "-XX:+DisableExplicitGC -Xlog:gc -Dnote='no -Xmx1g' @missing"))
                .isEqualTo(options(GIB, ""))
                .contains("-XX:MaxGCPauseMillis=10", "-Xmx704m", "-XX:AOTCache=k8s/grapevine.aot");
    }

    @Test
    void optionsInFilesCount(@TempDir Path directory) throws IOException {
        Path flags = Files.writeString(directory.resolve("flags"), "+UseZGC");
        Path inner = Files.writeString(directory.resolve("inner"), "-XX:Flags=" + flags);
        Path file = Files.writeString(
                directory.resolve("my options"), "# it's not -Xmn1g\r\n\"-Xmx300m\"\r\n-XX:VMOptionsFile=" + inner);

        assertThat(JvmOptions.ofVariable("-Da=#1 '@" + file + "'"))
                .containsExactly("-Da=#1", "-Xmx300m", "-XX:+UseZGC");
    }

    @Test
    void theDescriptionAddsUpToTheLimit() {
        assertThat(MemoryShares.describe(GIB, 704L << 20, 422L << 20, 128L << 20, 2))
                .isEqualTo("of the limit of 1024 MiB, the heap has 704 MiB, of which entries may take 422; network"
                        + " buffers have 128, and the JVM with its threads (2 event loops) has 192");
    }
}
