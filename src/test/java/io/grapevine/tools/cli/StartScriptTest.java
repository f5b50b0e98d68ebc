package io.grapevine.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.grapevine.tools.commands.Main;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts the command line as users do, in processes of their own. */
@Slow
final class StartScriptTest {

    private static final Path SCRIPT = Path.of("bin", "grapevine").toAbsolutePath();
    private static final String G1 = "-XX:+UseG1GC";

    @TempDir
    private Path directory = Path.of("");

    private record Ended(int status, String output) {}

    private static Ended run(Map<String, String> environment, List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Ended(process.waitFor(), output);
    }

    /** A JDK with a shell script in the place of Java. */
    private Path jdk(String script) throws IOException {
        Path home = directory.resolve("jdk");
        Path java = Files.createDirectories(home.resolve("bin")).resolve("java");
        Files.writeString(java, "#!/bin/sh\n" + script);
        assertThat(java.toFile().setExecutable(true)).isTrue();
        return home;
    }

    /** With a program in the place of Java that prints what it gets. */
    @Test
    void theScriptFindsTheJarBesideIt() throws Exception {
        Path jdk = jdk("echo \"$LC_ALL\"\nprintf '%s\\n' \"$@\"\n");
        Path home = Files.createDirectories(directory.resolve("a home"));
        Files.copy(SCRIPT, home.resolve("grapevine"));
        Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("a home", "grapevine"));
        Map<String, String> environment = Map.of("JAVA_HOME", jdk.toString(), "LC_ALL", "C", "GRAPEVINE_JAR", "");

        Ended missing = run(environment, List.of("sh", link.toString(), "get", "x"));
        assertThat(missing.status).isEqualTo(1);
        assertThat(missing.output).startsWith("grapevine: found no grapevine.jar beside this script");

        Files.createFile(home.resolve("grapevine.jar"));
        assertThat(run(environment, List.of("sh", link.toString(), "put", "two words", "ключ")).output.lines())
                .startsWith("C.UTF-8").contains("-Dgrapevine.terminal=false").endsWith("-jar", home + "/grapevine.jar", "put", "two words", "ключ");
        assertThat(run(environment, List.of("sh", link.toString(), "get", "key")).output.lines()).startsWith("C");
        assertThat(run(environment, List.of("sh", link.toString(), "run", "a.json")).output.lines())
                .as("its config may name any directory").startsWith("C.UTF-8").endsWith("-jar", home + "/grapevine.jar", "run", "a.json");

        assertThat(run(environment, List.of("sh", link.toString(), "start", "a.json")).output.lines()).endsWith("run", "a.json");

        Path other = Files.createDirectories(directory.resolve("größe"));
        Files.move(home.resolve("grapevine"), other.resolve("grapevine"));
        Files.move(home.resolve("grapevine.jar"), other.resolve("grapevine.jar"));
        assertThat(run(environment, List.of("sh", other.resolve("grapevine").toString(), "get", "key")).output.lines())
                .startsWith("C.UTF-8").contains(other + "/grapevine.jar");
    }

    /** With a program in the place of Java that writes down its arguments, and a file where the JVM would put what it has learnt. */
    @Test
    void laterStartsUseWhatTheJvmHasLearntOfThisJar() throws Exception {
        Path home = jdk("""
                case $1 in -XX:AOTCacheOutput=*) echo learnt >"${1#*=}"; echo once >>"${0%/bin/java}/rehearsals" ;; esac
                printf '%s\\n' "$@"
                """);
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"26.0.1\"\n");
        Path jar = Files.writeString(directory.resolve("a jar"), "1");
        Path cache = directory.resolve("a cache");
        Map<String, String> environment = Map.of("JAVA_HOME", home.toString(), "GRAPEVINE_JAR", jar.toString(), "GRAPEVINE_CACHE", cache.toString());
        List<String> start = List.of("sh", SCRIPT.toString(), "run", "a.json");

        run(environment, List.of("sh", SCRIPT.toString(), "run", "--check", "a.json"));
        assertThat(cache).as("a check starts no rehearsal").doesNotExist();

        assertThat(run(environment, start).output.lines()).startsWith(G1).endsWith("-jar", jar.toString(), "run", "a.json");
        run(environment, start);
        await().atMost(Patience.TIME).until(() -> files(cache).size() == 1 && files(cache).get(0).matches("[0-9-]+"));
        assertThat(run(environment, start).output.lines())
                .startsWith("-XX:AOTCache=" + cache.resolve(files(cache).get(0))).endsWith("-jar", jar.toString(), "run", "a.json");
        assertThat(home.resolve("rehearsals")).hasContent("once");

        Files.writeString(jar, "another jar");
        assertThat(run(environment, start).output.lines()).startsWith(G1);
        await().atMost(Patience.TIME).until(() -> files(cache).size() == 2 && files(cache).stream().allMatch(file -> file.matches("[0-9-]+")));

        // Others could put something else there.
        Files.setPosixFilePermissions(cache, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThat(run(environment, start).output.lines()).startsWith(G1);
    }

    @Test
    void anOldJavaIsNamedAndNotStarted() throws Exception {
        Path home = jdk("echo started\n");
        Files.writeString(home.resolve("release"), "JAVA_VERSION=\"21.0.4\"\n");
        Path jar = Files.writeString(directory.resolve("a jar"), "1");
        Map<String, String> environment = Map.of("JAVA_HOME", home.toString(), "GRAPEVINE_JAR", jar.toString());
        Ended ended = run(environment, List.of("sh", SCRIPT.toString(), "run", "a.json"));
        assertThat(ended.status).isEqualTo(1);
        assertThat(ended.output.lines()).singleElement().asString()
                .startsWith("grapevine: " + home + "/bin/java is Java 21; allowed: 25 or newer");
    }

    /** Other releases do not know the option, and would not start. */
    @Test
    void onlyAJvmThatKnowsTheOptionIsToldToAllowUnsafe() throws Exception {
        Path home = jdk("printf '%s\\n' \"$@\"\n");
        Path jar = Files.writeString(directory.resolve("a jar"), "1");
        Map<String, String> environment = Map.of("JAVA_HOME", home.toString(), "GRAPEVINE_JAR", jar.toString(), "GRAPEVINE_CACHE", "");
        List<String> started = new ArrayList<>();
        for (String version : List.of("25.0.1", "29")) {
            Files.writeString(home.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
            started.add(run(environment, List.of("sh", SCRIPT.toString(), "run", "a.json")).output.lines().findFirst().orElseThrow());
        }
        assertThat(started).containsExactly("--sun-misc-unsafe-memory-access=allow", G1);
    }

    @Test
    void aNodeGetsTheCollectorOptionsThatTheUserHasNotSet() throws Exception {
        assertThat(nodeOptions("JDK_JAVA_OPTIONS", "-Xmx2g -XX:+UseCompressedOops -XX:+DisableExplicitGC")).contains(G1, "-XX:MaxNewSize=32m", "-XX:MaxHeapFreeRatio=40");
        assertThat(nodeOptions("JDK_JAVA_OPTIONS", "-XX:MaxInlineLevel=15")).contains(G1).noneMatch(option -> option.contains("Inline"));
        assertThat(nodeOptions("JDK_JAVA_OPTIONS", "-XX:-UseTransparentHugePages")).contains(G1).noneMatch(option -> option.contains("Pages"));
        assertThat(nodeOptions("JDK_JAVA_OPTIONS", "-Xmn1g")).contains(G1).noneMatch(option -> option.contains("NewSize"));
        assertThat(nodeOptions("JAVA_TOOL_OPTIONS", "-XX:MinHeapFreeRatio=50")).contains(G1).noneMatch(option -> option.contains("FreeRatio"));
        for (String own : List.of("-Xmx2g -XX:+UseZGC", "'-XX:+UseSerialGC'", "@my.options")) {
            assertThat(nodeOptions("JDK_JAVA_OPTIONS", own)).as(own).containsExactly("-XX:+ExitOnOutOfMemoryError");
        }
    }

    @Test
    void aCommandGetsNoCollectorBesideThatOfTheUser() throws Exception {
        String home = jdk("printf '%s\\n' \"$@\"\n").toString();
        String jar = Files.writeString(directory.resolve("a jar"), "1").toString();
        for (String own : List.of("", "-XX:+UseZGC")) {
            Map<String, String> environment = Map.of("JAVA_HOME", home, "GRAPEVINE_JAR", jar, "JDK_JAVA_OPTIONS", own);
            String options = run(environment, List.of("sh", SCRIPT.toString(), "ls")).output;
            assertThat(options.contains("-XX:+UseSerialGC")).as(options).isEqualTo(own.isEmpty());
        }
    }

    @Test
    void aNodeExitsOnOutOfMemoryErrorUnlessTheUserOptsOut() throws Exception {
        assertThat(nodeOptions("JDK_JAVA_OPTIONS", "")).contains("-XX:+ExitOnOutOfMemoryError");
        for (String variable : List.of("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS")) {
            assertThat(nodeOptions(variable, "-XX:-ExitOnOutOfMemoryError")).contains(G1).noneMatch(option -> option.contains("OutOfMemory"));
        }
    }

    @Test
    void theImageHasTheSameCollectorOptions() throws Exception {
        assertThat(Files.readAllLines(Path.of("k8s", "java.options"))).containsAll(nodeOptions("JDK_JAVA_OPTIONS", ""));
    }

    @Test
    void thisJvmAcceptsTheCollectorOptionsWithoutAWarning() throws Exception {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx64m"));
        command.addAll(nodeOptions("JDK_JAVA_OPTIONS", "-Xmx64m"));
        command.add("-version");
        Ended ended = run(Map.of(), command);
        assertThat(ended.status).as(ended.output).isZero();
        assertThat(ended.output).doesNotContainIgnoringCase("warning");
    }

    /** The options that the script gives the JVM of a node, if a variable has this value. */
    private List<String> nodeOptions(String variable, String value) throws IOException, InterruptedException {
        Path jar = Files.writeString(directory.resolve("a jar"), "1");
        Map<String, String> environment = Map.of("JAVA_HOME", jdk("printf '%s\\n' \"$@\"\n").toString(), "GRAPEVINE_JAR", jar.toString(), variable, value);
        return run(environment, List.of("sh", SCRIPT.toString(), "run", "a.json")).output.lines().takeWhile(word -> !word.equals("-jar")).toList();
    }

    private static List<String> files(Path directory) {
        String[] names = directory.toFile().list();
        return names == null ? List.of() : List.of(names);
    }

    /** Each of these libraries would take longer to load than the command takes to run. */
    @Test
    void aCommandLoadsNothingThatOnlyANodeNeeds() throws Exception {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC", "-Xlog:class+load", "-cp", System.getProperty("java.class.path"), Main.class.getName()));
        command.addAll(List.of("get", "greeting", "--url", "http://127.0.0.1:1"));
        Ended ended = run(Map.of(), command);
        assertThat(ended.status).isEqualTo(5);
        assertThat(ended.output).contains("io.grapevine.tools.cli.GetCommand", "grapevine: no answer from http://127.0.0.1:1: ")
                .doesNotContain("io.vertx.", "io.netty.", "ch.qos.logback.", "org.slf4j.", "com.fasterxml.jackson.databind.", "io.grapevine.config.NodeConfig");
    }
}
