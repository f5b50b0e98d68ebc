package io.grapevine.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.config.ConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the artifacts below {@code integrations}, which only {@code -Dall} builds: they have the version of Grapevine, and a page that begins with an example. */
final class IntegrationsTest {

    private static final Pattern VERSION = Pattern.compile("<version>([^<]+)</version>");
    private static final Pattern OWN_VERSION =
            Pattern.compile("<groupId>io.grapevine</groupId>\\s*<artifactId>[^<]+</artifactId>\\s*(?:<!--[^>]*-->\\s*)?<version>([^<$]+)</version>");
    private static final Pattern LINK = Pattern.compile("\\]\\((?!https?:|#)([^)#\\s]+)");

    private static List<Path> integrations() throws IOException {
        try (Stream<Path> all = Files.list(Path.of("integrations"))) {
            return all.filter(Files::isDirectory).sorted().toList();
        }
    }

    private static String version(Path pom) throws IOException {
        Matcher version = VERSION.matcher(Files.readString(pom));
        assertThat(version.find()).isTrue();
        return version.group(1);
    }

    @Test
    void eachHasTheVersionOfGrapevine() throws IOException {
        assertThat(integrations()).isNotEmpty();
        String version = version(Path.of("pom.xml"));
        for (Path each : integrations()) {
            assertThat(version(each.resolve("pom.xml"))).as(each.toString()).isEqualTo(version);
            try (Stream<Path> files = Files.find(each, 2, (file, attributes) -> file.endsWith("pom.xml"))) {
                for (Path file : files.toList()) {
                    assertThat(OWN_VERSION.matcher(Files.readString(file)).results().map(match -> match.group(1))).as(file.toString()).containsOnly(version);
                }
            }
        }
    }

    @Test
    void eachPageBeginsWithLinesToCopy() throws IOException {
        for (Path each : integrations()) {
            String page = Files.readString(each.resolve("README.md"));
            List<String> lines = page.lines().filter(line -> !line.isBlank()).toList();
            assertThat(lines.get(0)).startsWith("# ");
            assertThat(lines.get(1)).startsWith("```");
            assertThat(lines.subList(2, lines.size()).indexOf("```")).isPositive();
            Matcher links = LINK.matcher(page);
            while (links.find()) {
                assertThat(each.resolve(links.group(1))).exists();
            }
        }
    }

    /** Editors of application.yml know each field of a node's config. */
    @Test
    void springKnowsEachFieldOfAConfig() throws IOException {
        String described = Files.readString(Path.of("integrations/spring/starter/src/main/resources/META-INF/additional-spring-configuration-metadata.json"));
        for (String field : ConfigReader.fields().keySet()) {
            String property = "grapevine.node." + field.replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
            assertThat(described).contains("{\"name\": \"" + property + "\"");
        }
    }

    /** Spring Boot 3 has to be told which Netty to take. */
    @Test
    void springGetsTheNettyOfThisBuild() throws IOException {
        Matcher netty = Pattern.compile("<netty.version>(.*?)<").matcher(Files.readString(Path.of("pom.xml")));
        assertThat(netty.find()).isTrue();
        for (String file : List.of("README.md", "sample-boot3/pom.xml", "starter/src/main/java/io/grapevine/spring/NodeStart.java")) {
            assertThat(Files.readString(Path.of("integrations/spring", file))).contains(netty.group(1));
        }
    }
}
