package io.grapevine.testkit;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The JVM that runs nodes in processes of their own. It loads the node's classes and the profiles of their methods from
 * an archive (JEP 515), and then needs half the processor time to start and to get quick.
 */
final class NodeJvm {

    /** Later versions may not know the option that allows Unsafe. */
    private static final int WITH_UNSAFE = 25;

    private static final String SILENCE = "-Xlog:aot*=off,cds*=off";

    /** For a small heap and a quick start, because many processes run side by side. Measurements use others. */
    private static final List<String> QUICK_START = List.of("-Xmx192m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    /** Huge pages save page faults, as in the image. Only the JVMs of Linux know the option. */
    private static final List<String> HUGE_PAGES =
            System.getProperty("os.name").equals("Linux") ? List.of("-XX:+UseTransparentHugePages", "-Xlog:pagesize=error") : List.of();

    private static final Path JAR = Path.of(NodeProcess.THIS_VERSION.get(1));

    /** The options that use the archives of other versions. */
    private static final Map<List<String>, List<String>> OTHER_ARCHIVES = new ConcurrentHashMap<>();

    private static final int MAJOR = Runtime.version().feature();
    private static final Path JAVA = Path.of(System.getProperty("java.home"), "bin", "java");

    private NodeJvm() {}

    /**
     * Returns the start of a command.
     *
     * @param version any JVM options, then {@code -jar} or {@code -cp}, and a path that begins with a jar. The jar of
     *     another version has an archive only after {@link #prepare}
     */
    static List<String> command(List<String> version) {
        String options = System.getProperty("grapevine.jvmOptions");
        List<String> command = java();
        if (options != null) {
            command.addAll(List.of(options.split(" +")));
        } else {
            command.addAll(quickStart());
            if (version.stream().anyMatch(argument -> argument.startsWith(JAR.toString()))) {
                command.addAll(Archive.OPTIONS);
            } else if (OTHER_ARCHIVES.containsKey(version)) {
                command.addAll(OTHER_ARCHIVES.get(version));
            } else {
                // Verifying the bytecode would take a third of the start.
                command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
            }
        }
        return command;
    }

    /** Makes an archive for another version. That pays off only if it starts many times. */
    static void prepare(List<String> version) {
        OTHER_ARCHIVES.put(version, archive(version));
    }

    /** Returns the command that runs the jar with {@code bin/grapevine}, without a rehearsal in the background. */
    static List<String> startScript(String... arguments) {
        List<String> command = new ArrayList<>(List.of("env", "GRAPEVINE_JAR=" + JAR, "GRAPEVINE_CACHE=",
                "JAVA_HOME=" + JAVA.resolve("../..").normalize(), "bin/grapevine"));
        command.addAll(List.of(arguments));
        return command;
    }

    private static List<String> quickStart() {
        List<String> options = new ArrayList<>(QUICK_START);
        options.addAll(HUGE_PAGES);
        if (MAJOR == WITH_UNSAFE) {
            // As in the image. Without Unsafe and the second compiler, Netty takes a quarter more processor time. The unit tests run without it.
            options.add("--sun-misc-unsafe-memory-access=allow");
        }
        return options;
    }

    private static List<String> java() {
        // Netty's sockets are written in C. An archive is for processes with the same rights.
        return new ArrayList<>(List.of(JAVA.toString(), "--enable-native-access=ALL-UNNAMED"));
    }

    /** The options that use the archive of the jar. The first process that needs it makes it. */
    private static final class Archive {
        private static final List<String> OPTIONS = archive(NodeProcess.THIS_VERSION);
    }

    private static List<String> archive(List<String> version) {
        Path jar = Path.of(version.get(1).split(File.pathSeparator)[0]);
        Path archive = jar.resolveSibling(jar.getFileName() + "." + MAJOR + ".classes");
        return MachineLock.holding(jar.resolveSibling(jar.getFileName() + ".lock"), () -> {
            try {
                if (!Files.exists(archive)
                        || Files.getLastModifiedTime(archive).compareTo(Files.getLastModifiedTime(jar)) < 0) {
                    Files.deleteIfExists(archive);
                    record(version, "-XX:AOTCacheOutput=" + archive);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            // Mode 0 maps the archive at its preferred address, which saves relocating its pointers at each start.
            return List.of("-XX:AOTCache=" + archive, SILENCE,
                    "-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0");
        });
    }

    /** Its JVM writes the archive when the nodes end. */
    private static void record(List<String> version, String recording) throws IOException {
        List<String> command = java();
        command.addAll(quickStart());
        command.addAll(List.of(recording, SILENCE));
        command.addAll(version);
        Rehearsal.run(Files.createTempDirectory("classes"), command);
    }
}
