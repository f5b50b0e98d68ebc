package io.grapevine.redis.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Patience;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A program in a process of its own, with what it has printed. */
final class ClientProgram implements AutoCloseable {

    private static final Pattern STARTED = Pattern.compile("started on port (\\d+)");

    private final String command;
    private final Process process;
    private final Path output;

    private ClientProgram(String command, Process process, Path output) {
        this.command = command;
        this.process = process;
        this.output = output;
    }

    static ClientProgram start(Path directory, Map<String, String> environment, List<String> command) {
        try {
            Path output = Files.createTempFile(directory, "client", ".log");
            ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
            builder.environment().putAll(environment);
            return new ClientProgram(String.join(" ", command), builder.start(), output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a program to its end. Fails unless its exit code is 0. */
    static String run(Path directory, Map<String, String> environment, List<String> command) {
        try (ClientProgram program = start(directory, environment, command)) {
            return program.awaitEnd();
        }
    }

    /** Returns all that the program has printed. Fails unless its exit code is 0. */
    String awaitEnd() {
        try {
            boolean ended = process.waitFor(Patience.SECONDS, TimeUnit.SECONDS);
            assertThat(ended ? process.exitValue() : -1).as(this::toString).isZero();
            return output();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the program listens, and returns the address of its HTTP port. */
    String awaitAddress() {
        Matcher[] started = new Matcher[1];
        await().atMost(Patience.TIME).pollInterval(Duration.ofMillis(50)).until(() -> {
            assertThat(process.isAlive()).as(this::toString).isTrue();
            started[0] = STARTED.matcher(output());
            return started[0].find();
        });
        return "http://127.0.0.1:" + started[0].group(1);
    }

    @Override
    public String toString() {
        return command + "\n" + output();
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        process.onExit().join();
    }
}
