package io.grapevine.redis;

import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A server of Redis itself, without files. */
public final class RealRedis implements AutoCloseable {

    static final String USUAL = "redis-server";
    private static final String PROPERTY = "grapevine.redis.required";

    private final Process process;
    public final int port;

    private RealRedis(Process process, int port) {
        this.process = process;
        this.port = port;
    }

    /** Skips the test if this machine lacks a program of Redis. */
    static void require(String program) {
        boolean missing = Shell.attempt("", program, "--version").status() != 0;
        Required.orSkip("answers beside those of Redis", PROPERTY, missing ? Optional.of("there is no " + program + "; install redis") : Optional.empty());
    }

    /** @param more of its options */
    public static RealRedis start(Path directory, String... more) throws IOException {
        return start(directory, Ports.free(1).get(0), more);
    }

    public static RealRedis start(Path directory, int port, String... more) throws IOException {
        return start(USUAL, directory, port, more);
    }

    static RealRedis startProgram(String program, Path directory) throws IOException {
        return start(program, directory, Ports.free(1).get(0));
    }

    private static RealRedis start(String program, Path directory, int port, String... more) throws IOException {
        require(program);
        List<String> command = new ArrayList<>(List.of(program, "--port", Integer.toString(port), "--bind", "127.0.0.1", "--save", "", "--appendonly", "no"));
        command.addAll(List.of(more));
        return start(directory, port, command);
    }

    /** @param settings its config file, which it changes */
    public static RealRedis startSentinel(Path directory, Path settings) throws IOException {
        require("redis-server");
        int port = Ports.free(1).get(0);
        return start(directory, port, List.of("redis-server", settings.toString(), "--sentinel", "--port", Integer.toString(port), "--bind", "127.0.0.1"));
    }

    private static RealRedis start(Path directory, int port, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command);
        // Scripts and SORT compare strings by the locale.
        builder.environment().put("LC_ALL", "C");
        Process process = builder
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("redis.log").toFile())
                .start();
        await().atMost(Patience.TIME).ignoreExceptions().until(() -> {
            try (RespClient client = new RespClient(port)) {
                return client.ask("PING").equals("+PONG");
            }
        });
        return new RealRedis(process, port);
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Ends it without a farewell. */
    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        process.destroy();
    }
}
