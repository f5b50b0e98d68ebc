package io.grapevine.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Shell;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When {@code bin/grapevine} builds the jar. Shell scripts take the places of Java and Maven, and the path has no others. */
@Slow
final class BuildOnStartTest {

    private static final List<String> SYSTEM_PROGRAMS = List.of("awk", "dirname", "find", "flock", "grep", "head", "mkdir", "rm", "sed", "sleep", "tail", "touch");
    private static final FileTime LONG_AGO = FileTime.from(Instant.parse("2020-01-01T00:00:00Z"));

    private Path clone;
    private Path tools;
    private Path jar;

    @BeforeEach
    void prepare(@TempDir Path directory) throws IOException {
        clone = directory.toRealPath().resolve("a clone");
        jar = clone.resolve("target/grapevine.jar");
        Files.copy(Path.of("bin", "grapevine"), Files.createDirectories(clone.resolve("bin")).resolve("grapevine"));
        Files.createDirectories(clone.resolve("src/main/java/io/grapevine"));
        Files.createFile(clone.resolve("pom.xml"));
        tools = Files.createDirectory(directory.resolve("tools"));
        for (String program : SYSTEM_PROGRAMS) {
            Shell.Outcome found = Shell.attempt("", "sh", "-c", "command -v " + program);
            if (found.status() == 0) {
                tool(program, "exec " + found.output().strip() + " \"$@\"");
            }
        }
        tool("java", "echo \"java $*\"");
        tool("javac", "echo javac 25.0.3");
        tool("mvn", "echo built >>builds; echo jar >target/grapevine.jar");
    }

    private void tool(String name, String script) throws IOException {
        assertThat(Files.writeString(tools.resolve(name), "#!/bin/sh\n" + script + "\n").toFile().setExecutable(true)).isTrue();
    }

    private Shell.Outcome run() {
        return Shell.attempt("", "env", "-i", "PATH=" + tools, "/bin/sh", clone.resolve("bin/grapevine").toString(), "get", "key");
    }

    @Test
    void buildsAMissingOrOutdatedJarAndThenRunsIt() throws IOException {
        assertThat(run().output()).containsSubsequence("building " + jar, "built " + jar, "-jar " + jar + " get key");
        assertThat(run().output()).startsWith("java ");
        assertThat(clone.resolve("builds")).hasContent("built");

        Files.setLastModifiedTime(jar, LONG_AGO);
        assertThat(run().output()).containsSubsequence("built " + jar, "get key");
    }

    @Test
    void aFailedBuildShowsTheErrorAndItsJarIsNeverRun() throws IOException {
        tool("mvn", "echo half >target/grapevine.jar; echo '[INFO] noise'; echo '[ERROR] Node.java: cannot find symbol'; exit 1");
        for (int attempt = 0; attempt < 2; attempt++) {
            Shell.Outcome failed = run();
            assertThat(failed.status()).isEqualTo(1);
            assertThat(failed.output()).contains("cannot find symbol", "the build failed", "target/build.log").doesNotContain("noise", "get key");
        }
    }

    @Test
    void namesTheToolThatIsMissing() throws IOException {
        Files.delete(tools.resolve("mvn"));
        assertThat(run().status()).isEqualTo(1);
        assertThat(run().output()).contains("needs Maven");
        tool("javac", "echo javac 21.0.4");
        assertThat(run().output()).contains("version 25 or newer, but javac is older");
        Files.delete(tools.resolve("javac"));
        assertThat(run().output()).contains("needs a JDK", "JAVA_HOME");

        Files.createDirectories(clone.resolve("target"));
        Files.setLastModifiedTime(Files.createFile(jar), LONG_AGO);
        assertThat(run().output()).contains("older than the sources", "get key");
        Files.delete(tools.resolve("java"));
        assertThat(run().output()).contains("found no java");
    }

    @Test
    void anInstalledScriptNeverBuilds() throws IOException {
        Files.setLastModifiedTime(Files.createFile(clone.resolve("bin/grapevine.jar")), LONG_AGO);
        assertThat(run().output()).startsWith("java ");
        Files.delete(clone.resolve("bin/grapevine.jar"));
        Files.delete(clone.resolve("pom.xml"));
        assertThat(run().output()).startsWith("grapevine: found no grapevine.jar");
        assertThat(clone.resolve("builds")).doesNotExist();
    }
}
