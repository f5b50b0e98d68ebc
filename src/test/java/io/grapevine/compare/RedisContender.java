package io.grapevine.compare;

import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Debian's redis-server, by default without persistence, measured with its own redis-benchmark. It uses another protocol, so it is a
 * reference point, not a competitor.
 */
final class RedisContender implements Contender {

    private static final Pattern PER_SECOND = Pattern.compile("\"[A-Z]+\",\"([0-9.]+)\"");

    private final int port;
    private final Process process;
    /** The last rate by pipeline depth. redis-benchmark takes a number of requests, not a duration. */
    private final Map<Integer, Double> perSecond = new HashMap<>();

    RedisContender(int port) {
        this(port, List.of("--appendonly", "no"));
    }

    private RedisContender(int port, List<String> persistence) {
        this.port = port;
        List<String> command = new ArrayList<>(List.of("redis-server", "--port", Integer.toString(port), "--bind", "127.0.0.1", "--save", "", "--daemonize", "no"));
        command.addAll(persistence);
        try {
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("redis-server cannot be started; is the package redis-server installed?", e);
        }
        Waiting.until("redis-server answers", () -> Shell.attempt("", "redis-cli", "-p", Integer.toString(port), "ping")
                .output().startsWith("PONG"));
    }

    /** Starts a server that syncs its append-only file before it answers a write. */
    static RedisContender syncingTo(Path directory, int port) {
        return new RedisContender(port, List.of("--appendonly", "yes", "--appendfsync", "always", "--dir", directory.toString()));
    }

    @Override
    public String name() {
        return "redis-server";
    }

    int port() {
        return port;
    }

    @Override
    public long pid() {
        return process.pid();
    }

    @Override
    public Wrk.Result load(HttpLoad load, int depth, int seconds) {
        long requests = (long) (perSecond.getOrDefault(depth, 50_000.0) * seconds);
        String command = load == HttpLoad.PUT ? "set" : "get";
        String output = Shell.run("redis-benchmark", "-p", Integer.toString(port), "-c", "64", "-P", Integer.toString(depth), "-n",
                Long.toString(requests), "-r", Integer.toString(HttpLoad.KEYS), "-d", Integer.toString(Entries.VALUE_BYTES), "-t",
                command, "--csv");
        Matcher matcher = PER_SECOND.matcher(output);
        if (!matcher.find()) {
            throw new IllegalStateException("redis-benchmark printed no result:\n" + output);
        }
        double rate = Double.parseDouble(matcher.group(1));
        perSecond.put(depth, rate);
        return new Wrk.Result(requests, (long) (requests / rate * 1e9));
    }

    @Override
    public void prepare(HttpLoad load) {
        Shell.run("redis-cli", "-p", Integer.toString(port), "flushall");
        if (load == HttpLoad.GET_HIT) {
            StringBuilder all = new StringBuilder();
            for (int i = 0; i < HttpLoad.KEYS; i++) {
                all.append(String.format(Locale.ROOT, "SET key:%012d %s\r\n", i, "v".repeat(Entries.VALUE_BYTES)));
            }
            pipe(all.toString());
        }
    }

    /** Runs commands, one per line. */
    void pipe(String commands) {
        pipe(port, commands);
    }

    static void pipe(int port, String commands) {
        Shell.feed(commands, "redis-cli", "-p", Integer.toString(port), "--pipe");
    }

    /** The memory that Redis reports ({@code used_memory} of INFO). */
    long usedBytes() {
        String info = Shell.run("redis-cli", "-p", Integer.toString(port), "info", "memory");
        return info.lines().filter(line -> line.startsWith("used_memory:"))
                .mapToLong(line -> Long.parseLong(line.substring("used_memory:".length()).strip()))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public long allocatedBytes() {
        return 0;
    }

    @Override
    public void close() {
        process.destroy();
        try {
            process.waitFor();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
