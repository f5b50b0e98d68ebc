package io.grapevine.redis;

import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The tests that Valkey has for its own server. They are not a part of this project. */
final class ValkeyTests {

    private static final Path ORIGINAL = Path.of(System.getProperty("grapevine.valkey.tests", "valkey")).toAbsolutePath().normalize();
    /** A test that needs longer without any result has got stuck. */
    private static final int MAX_TEST_SECONDS = 300;
    private static final int MAX_GROUP_SECONDS = 1_200;
    /** Among how many ports {@code runtest} looks for a free one, with which its processes talk to each other. */
    private static final int PORTS = 32;

    private final Path copy;

    /** @param directory for a copy of the tests, because they write beside themselves */
    ValkeyTests(Path directory) throws IOException {
        copy = directory;
        try (Stream<Path> files = Files.walk(ORIGINAL)) {
            for (Path from : (Iterable<Path>) files::iterator) {
                Path to = copy.resolve(ORIGINAL.relativize(from).toString());
                if (Files.isDirectory(from)) {
                    Files.createDirectories(to);
                } else {
                    Files.write(to, Files.readAllBytes(from));
                }
            }
        }
        Files.createDirectories(copy.resolve("tests/tmp"));
    }

    /** What this machine lacks to run them. */
    static Optional<String> missing() {
        if (!Files.isRegularFile(ORIGINAL.resolve("runtest"))) {
            return Optional.of("there is no " + ORIGINAL.resolve("runtest") + "; name the folder of Valkey's source by -Dgrapevine.valkey.tests");
        }
        boolean hasTcl = Shell.attempt("", "sh", "-c", "command -v tclsh8.6 || command -v tclsh8.7").status() == 0;
        return hasTcl ? Optional.empty() : Optional.of("there is no tclsh8.6; install tcl");
    }

    /**
     * Runs some tests of a group.
     *
     * @param port of a server on loopback. The tests remove everything that it holds
     * @param option {@code --skiptest} to run all but {@code names}, {@code --only} to run no others
     */
    ValkeyOutcome run(String group, int port, String option, List<String> names) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("sh", "runtest", "--host", "127.0.0.1", "--port", Integer.toString(port),
                "--baseport", Integer.toString(Ports.free(PORTS).get(0) + PORTS), "--single", "unit/" + group,
                "--tags", "-needs:debug -needs:pfdebug -needs:repl -needs:config-maxmemory", "--singledb", "--ignore-encoding", "--durable",
                "--timeout", Integer.toString(MAX_TEST_SECONDS)));
        names.forEach(name -> command.addAll(List.of(option, name)));
        Path output = Files.createTempFile(copy, "group", ".log");
        ProcessBuilder builder = new ProcessBuilder(command).directory(copy.toFile()).redirectErrorStream(true).redirectOutput(output.toFile());
        // Otherwise the output has colours.
        builder.environment().put("TERM", "dumb");
        Process process = builder.start();
        try {
            process.waitFor(MAX_GROUP_SECONDS, TimeUnit.SECONDS);
            // Messages may show any bytes.
            return ValkeyOutcome.of(Files.readString(output, StandardCharsets.ISO_8859_1));
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }
}
