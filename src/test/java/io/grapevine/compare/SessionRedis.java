package io.grapevine.compare;

import io.grapevine.testkit.Namespaces;
import io.grapevine.testkit.Patience;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.exceptions.JedisException;

/** A Redis primary, which takes all calls, and two replicas. A write waits for no replica. */
final class SessionRedis extends SessionServers {

    private static final int PORT = 6379;
    private static final int PRIMARY = 0;
    private static final String SNAPSHOT = "dump.rdb";

    // The opcodes of an RDB file.
    private static final int STRING = 0;
    private static final int DEADLINE_MILLIS = 0xFC;
    private static final int END = 0xFF;
    /** Marks a length of 14 bits. */
    private static final int SHORT_LENGTH = 0x4000;

    private final String program;

    SessionRedis(Namespaces namespaces, String program) throws IOException {
        super(namespaces, PORT);
        this.program = program;
    }

    /** Only the primary gets a snapshot, and the replicas load its copy. */
    @Override
    void prepare(Sessions sessions) throws IOException {
        for (int server = 0; server < COUNT; server++) {
            createDisk(server);
        }
        try (DataOutputStream out = new DataOutputStream(
                new BufferedOutputStream(Files.newOutputStream(disk(PRIMARY).resolve(SNAPSHOT))))) {
            out.writeBytes("REDIS0009");
            for (int number : sessions.inOrderOfLogin()) {
                out.write(DEADLINE_MILLIS);
                out.writeLong(Long.reverseBytes(sessions.deadlineMillis(number)));
                out.write(STRING);
                for (String text : List.of(Sessions.key(number), Sessions.VALUE)) {
                    out.writeShort(SHORT_LENGTH | text.length());
                    out.writeBytes(text);
                }
            }
            out.write(END);
            // Redis does not verify a checksum of 0.
            out.writeLong(0);
        }
    }

    @Override
    void start(int server) {
        List<String> command = new ArrayList<>(List.of(program, "--bind", host(server), "--protected-mode", "no"));
        // With a save point, Redis writes a snapshot when it stops.
        command.addAll(List.of("--dir", disk(server).toString(), "--save", "3600 1"));
        command.addAll(List.of("--repl-diskless-sync-delay", "0", "--maxmemory-policy", "allkeys-lru"));
        // A replica that falls behind must not be dropped, or it would skip its share of the work.
        command.addAll(List.of("--client-output-buffer-limit", "replica", "0", "0", "0"));
        if (server != PRIMARY) {
            command.addAll(List.of("--replicaof", host(PRIMARY), Integer.toString(PORT)));
        }
        startProcess(server, command, Map.of());
    }

    @Override
    boolean isFresh(int server) {
        try {
            long offset = number(PRIMARY, "master_repl_offset");
            return server == PRIMARY
                    ? number(PRIMARY, "loading") == 0
                    : field(server, "master_link_status").equals("up") && number(server, "slave_repl_offset") >= offset;
        } catch (JedisException e) {
            return false;
        }
    }

    @Override
    boolean hasLostLast() {
        return true;
    }

    @Override
    int writableCount() {
        return 1;
    }

    @Override
    long entryCount(int server) {
        return ask(server, Jedis::dbSize);
    }

    @Override
    long receivedBytes(int server) {
        return number(server, "total_net_repl_input_bytes");
    }

    @Override
    long snapshotBytes(int server) throws IOException {
        return Files.size(disk(server).resolve(SNAPSHOT));
    }

    @Override
    long ttlSeconds(int server, String key) {
        return ask(server, redis -> redis.ttl(key));
    }

    @Override
    void limitMemory() {
        String usedBytes = field(PRIMARY, "used_memory");
        ask(PRIMARY, redis -> redis.configSet("maxmemory", usedBytes));
    }

    @Override
    long evictedCount() {
        return number(PRIMARY, "evicted_keys");
    }

    private long number(int server, String name) {
        return Long.parseLong(field(server, name));
    }

    private String field(int server, String name) {
        return ask(server, Jedis::info)
                .lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("INFO has no " + name + "; use Redis 7 or later"));
    }

    private <T> T ask(int server, Function<Jedis, T> command) {
        JedisClientConfig config = DefaultJedisClientConfig.builder()
                .timeoutMillis(Patience.MILLIS)
                .autoNegotiateProtocol(false)
                .build();
        try (Jedis redis = new Jedis(host(server), PORT, config)) {
            return command.apply(redis);
        }
    }

    @Override
    String read(String key) {
        return command("GET", key);
    }

    @Override
    String renew(String key, Duration ttl) {
        return command("GETEX", key, "EX", Long.toString(ttl.toSeconds()));
    }

    @Override
    String put(String key, Duration ttl) {
        return command("SET", key, Sessions.VALUE, "EX", Long.toString(ttl.toSeconds()));
    }

    @Override
    String remove(String key) {
        return command("DEL", key);
    }

    private static String command(String... words) {
        StringBuilder text = new StringBuilder("*").append(words.length).append("\r\n");
        for (String word : words) {
            text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
        }
        return text.toString();
    }
}
