package io.grapevine.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/** A node in a process of its own, started from the jar like a user does. {@link #output()} has what it printed. */
public final class NodeProcess implements AutoCloseable {

    private static final String JAR = Path.of("target", "grapevine.jar").toAbsolutePath().toString();

    /** The arguments of java that run this version. */
    public static final List<String> THIS_VERSION = List.of("-jar", JAR);

    private final Process process;
    private final Path outputFile;
    private final NodeClient client;

    private NodeProcess(Process process, Path outputFile, NodeClient client) {
        this.process = process;
        this.outputFile = outputFile;
        this.client = client;
    }

    /** Returns the arguments of java that run this version with a main class of the tests. */
    public static List<String> with(Class<?> main) {
        return List.of("-cp", JAR + File.pathSeparator + Path.of("target", "test-classes").toAbsolutePath(), main.getName());
    }

    /**
     * Starts the jar.
     *
     * @param directory the directory for the output
     * @param httpPort the HTTP port of its config
     */
    public static NodeProcess start(
            Path directory, int httpPort, Map<String, String> environment, String... arguments) {
        return start(directory, List.of(), new NodeClient("http://127.0.0.1:" + httpPort), environment, arguments);
    }

    /**
     * Starts the jar in another place than on loopback.
     *
     * @param prefix the first part of the command: a program that runs the rest
     * @param client the client for its HTTP port
     */
    public static NodeProcess start(
            Path directory,
            List<String> prefix,
            NodeClient client,
            Map<String, String> environment,
            String... arguments) {
        return start(directory, prefix, THIS_VERSION, client, environment, arguments);
    }

    /** Starts another version. */
    public static NodeProcess start(
            Path directory,
            List<String> prefix,
            List<String> version,
            NodeClient client,
            Map<String, String> environment,
            String... arguments) {
        List<String> command = new ArrayList<>(Interrupts.commandPrefix());
        command.addAll(prefix);
        command.addAll(NodeJvm.command(version));
        command.addAll(version);
        command.addAll(List.of(arguments));
        return start(directory, command, client, environment);
    }

    /** Starts a whole command. */
    public static NodeProcess start(Path directory, List<String> command, NodeClient client, Map<String, String> environment) {
        try {
            Path output = Files.createTempFile(directory, "node", ".log");
            ProcessBuilder builder =
                    new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
            // A warm-up would add seconds of CPU time to every restart in a test.
            builder.environment().put("GRAPEVINE_WARM_UP", "off");
            builder.environment().putAll(environment);
            return new NodeProcess(builder.start(), output, client);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public NodeClient client() {
        return client;
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public long pid() {
        return process.pid();
    }

    /** Returns everything that it has printed so far. */
    public String output() {
        long deadlineNanos = System.nanoTime() + Patience.TIME.toNanos();
        while (isWritingOutput() && deadlineNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(1_000_000);
        }
        try {
            return Files.readString(outputFile, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A node queues its lines for a thread, which is runnable or waits for the disk until it has written them. */
    private boolean isWritingOutput() {
        File[] threads = new File("/proc/" + pid() + "/task").listFiles();
        for (File thread : threads == null ? new File[0] : threads) {
            try {
                String stat = Files.readString(thread.toPath().resolve("stat"));
                if (stat.contains("(output-writer) ")) {
                    return stat.contains(") R ") || stat.contains(") D ");
                }
            } catch (IOException e) {
                // That thread has ended.
            }
        }
        return false;
    }

    /** Returns what it has printed, without the warnings of Vert.x that a thread was blocked: a busy machine causes them, and they have stack traces. */
    public String outputOfItsOwn() {
        return output().lines().filter(line -> !line.contains(" BlockedThreadChecker: ") && !line.contains("\"logger\":\"BlockedThreadChecker\"")).collect(Collectors.joining("\n"));
    }

    /** Waits until it has printed all of this. A running node logs an event a moment after HTTP shows its effect. */
    public void awaitOutput(String... texts) {
        await().atMost(Patience.TIME).untilAsserted(() -> assertThat(output()).contains(texts));
    }

    public void awaitReady() {
        await().atMost(Patience.TIME).pollInterval(Duration.ofMillis(20)).until(() -> {
            assertThat(process.isAlive()).as(() -> "the process ended:\n" + output()).isTrue();
            return client.ready() == 200;
        });
    }

    /** Waits until the process ends, and returns its exit code. */
    public int awaitExit() {
        try {
            boolean ended = process.waitFor(Patience.SECONDS, TimeUnit.SECONDS);
            assertThat(ended).as(() -> "the process goes on:\n" + output()).isTrue();
            return process.exitValue();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns whether the process ends within a time. */
    public boolean endsWithin(Duration time) {
        try {
            return process.waitFor(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Sends a signal, such as {@code STOP}, {@code CONT}, {@code TERM} or {@code KILL}. */
    public void signal(String name) {
        try {
            Process kill = new ProcessBuilder("kill", "-" + name, Long.toString(pid())).inheritIO().start();
            assertThat(kill.waitFor()).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
        if (name.equals("STOP")) {
            // On a busy machine, some threads run on for a while.
            Patience.soon().until(this::isStopped);
        }
    }

    private boolean isStopped() throws IOException {
        Path threads = Path.of("/proc", Long.toString(pid()), "task");
        if (!Files.exists(threads)) {
            return true;
        }
        try (DirectoryStream<Path> all = Files.newDirectoryStream(threads)) {
            for (Path thread : all) {
                String stat = Files.readString(thread.resolve("stat"), StandardCharsets.ISO_8859_1);
                if (stat.charAt(stat.lastIndexOf(')') + 2) != 'T') {
                    return false;
                }
            }
        } catch (NoSuchFileException e) {
            // A thread has ended meanwhile.
            return false;
        }
        return true;
    }

    /** Kills the process, even if it is stopped. */
    @Override
    public void close() {
        process.destroyForcibly();
        awaitExit();
    }
}
