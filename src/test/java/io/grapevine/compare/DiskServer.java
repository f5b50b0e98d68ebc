package io.grapevine.compare;

import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** A node with its default settings for a disk, or Redis with {@code appendfsync everysec}, on a Redis port. */
final class DiskServer implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(10);

    final int port;
    private final boolean isRedis;
    private final Path directory;
    private final NodeClient http;
    private final List<String> command = new ArrayList<>();
    private @Nullable NodeProcess process;

    /** @param jar null for Redis */
    DiskServer(@Nullable Path jar, Path parent, boolean hasDisk) throws IOException {
        List<Integer> ports = Ports.free(3);
        port = ports.get(0);
        isRedis = jar == null;
        directory = Files.createTempDirectory(parent, "server");
        http = new NodeClient("http://127.0.0.1:" + ports.get(1));
        if (jar == null) {
            command.addAll(List.of("redis-server", "--port", Integer.toString(port), "--bind", "127.0.0.1"));
            command.addAll(List.of("--dir", directory.toString(), "--save", "", "--appendfsync", "everysec"));
            command.addAll(List.of("--appendonly", hasDisk ? "yes" : "no", "--auto-aof-rewrite-min-size", "1mb"));
        } else {
            ConfigText config = new ConfigText("node")
                    .httpPort(ports.get(1))
                    .gossipPort(ports.get(2))
                    .seeds(List.of())
                    .maxBytes(600 << 20);
            config.redis().put("port", port);
            if (hasDisk) {
                config.disk().put("directory", directory.resolve("disk").toString());
            }
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            command.addAll(List.of(
                    "-Xmx1g",
                    "-jar",
                    jar.toString(),
                    "run",
                    config.in(directory).toString()));
        }
    }

    /** Returns the seconds until the server has loaded its files. */
    double start() {
        long begunNanos = System.nanoTime();
        NodeProcess started = NodeProcess.start(directory, command, http, Map.of());
        process = started;
        await(() -> {
            if (!started.isAlive()) {
                throw new IllegalStateException("the server has ended:\n" + started.output());
            }
            return hasLoaded();
        });
        return (System.nanoTime() - begunNanos) / 1e9;
    }

    private boolean hasLoaded() {
        try {
            return isRedis ? info("loading") == 0 : http.ready() == 200;
        } catch (JedisException e) {
            return false;
        }
    }

    Jedis connect() {
        return new Jedis(
                "127.0.0.1",
                port,
                DefaultJedisClientConfig.builder()
                        .timeoutMillis(Patience.MILLIS)
                        .autoNegotiateProtocol(false)
                        .build());
    }

    /** Makes the server write all its data anew, and waits for that. */
    void rewrite() {
        await(() -> !isRewriting());
        try (Jedis redis = connect()) {
            if (isRedis) {
                redis.bgrewriteaof();
            } else {
                redis.bgsave();
            }
        }
        await(() -> !isRewriting());
    }

    boolean isRewriting() {
        return info(isRedis ? "aof_rewrite_in_progress" : "rdb_bgsave_in_progress") != 0;
    }

    /** How many rewrites or snapshots are complete. */
    long rewriteCount() {
        if (!isRedis) {
            return info("rdb_saves");
        }
        // Redis counts a rewrite when it begins.
        long begun = info("aof_rewrites");
        return isRewriting() ? begun - 1 : begun;
    }

    /** The bytes that the process and its ended children have sent to the disk, in whole pages. */
    long writtenBytes() throws IOException {
        Path file = Path.of("/proc/" + Objects.requireNonNull(process).pid() + "/io");
        return field(Files.readString(file), "write_bytes");
    }

    private long info(String name) {
        try (Jedis redis = connect()) {
            return field(redis.info("persistence"), name);
        }
    }

    private static long field(String text, String name) {
        return text.lines()
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(
                        line -> Long.parseLong(line.substring(name.length() + 1).strip()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the server does not tell " + name));
    }

    private static void await(BooleanSupplier condition) {
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(50)).until(condition::getAsBoolean);
    }

    /** Ends the process with SIGKILL. */
    @Override
    public void close() {
        if (process != null) {
            process.close();
            process = null;
        }
    }
}
