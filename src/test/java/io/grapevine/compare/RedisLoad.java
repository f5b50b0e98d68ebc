package io.grapevine.compare;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** What clients ask of a Redis port that has many keys, or one with many elements. Each request is for a random one of them. */
enum RedisLoad {
    GET("string", HttpLoad.KEYS),
    SET("string", HttpLoad.KEYS),
    MIX("string", HttpLoad.KEYS),
    INCR("counter", HttpLoad.KEYS),
    HSET("hash", HttpLoad.KEYS),
    /** Into a list for each key. It has some elements by then. */
    LPUSH("list", HttpLoad.KEYS),
    /** Into one set. */
    SADD("set", 100_000),
    /** Into one hash. */
    HSET_LARGE("large-hash", 100_000),
    /** Into one sorted set. */
    ZADD("sorted-set", 100_000),
    /** The first 100 members. */
    ZRANGE("sorted-set", 100_000),
    /** 100 members from a random score on, with their scores. */
    ZRANGEBYSCORE("sorted-set", 100_000),
    HGETALL("read-hash", 1_000),
    /** Of two sets. One has half of the elements of the other. */
    SINTER("two-sets", 2_000);

    /** Clients of redis-benchmark. */
    private static final int CLIENTS = 64;
    private static final int PERCENT = 100;
    /** Of {@link #MIX}. */
    private static final int READ_PERCENT = 90;

    private final String kind;
    private final int count;

    /** @param count of the keys, or of the elements of the one key */
    RedisLoad(String kind, int count) {
        this.kind = kind;
        this.count = count;
    }

    int count() {
        return count;
    }

    /** Whether its replies have many elements. Pipelines make no difference then. */
    boolean readsMany() {
        return this == ZRANGE || this == ZRANGEBYSCORE || this == HGETALL || this == SINTER;
    }

    String label() {
        return this == MIX ? "90 % GET, 10 % SET" : name();
    }

    /** Whether both need the same entries. */
    boolean sharesEntriesWith(RedisLoad other) {
        return kind.equals(other.kind);
    }

    /** The command that creates an entry. */
    byte[] fill(long number) {
        String key = String.format(Locale.ROOT, "%012d", number);
        return encode(switch (this) {
            case GET, MIX -> SET.command(key);
            case ZRANGE, ZRANGEBYSCORE -> ZADD.command(key);
            case HGETALL -> List.of("hset", kind, key, "value:" + key);
            case SINTER -> number % 2 == 0 ? List.of("sadd", "all", key, key + "+") : List.of("sadd", "some", String.format(Locale.ROOT, "%012d", number - 1));
            default -> command(key);
        });
    }

    /** @param key the number of the key or element, or what redis-benchmark replaces by one */
    private List<String> command(String key) {
        String name = kind + ":" + key;
        return switch (this) {
            case GET -> List.of("get", name);
            case SET -> List.of("set", name, HttpLoad.VALUE);
            case INCR -> List.of("incr", name);
            case HSET -> List.of("hset", name, "field", HttpLoad.VALUE);
            case LPUSH -> List.of("lpush", name, "element-" + key);
            case SADD -> List.of("sadd", kind, key);
            case HSET_LARGE -> List.of("hset", kind, key, "value:" + key);
            case ZADD -> List.of("zadd", kind, key, "member:" + key);
            case ZRANGE -> List.of("zrange", kind, "0", "99");
            case ZRANGEBYSCORE -> List.of("zrangebyscore", kind, key, "+inf", "withscores", "limit", "0", "100");
            case HGETALL -> List.of("hgetall", kind);
            case SINTER -> List.of("sinter", "all", "some");
            case MIX -> throw new IllegalStateException("a mix has several commands");
        };
    }

    /** Programs that together send so many requests. They run at the same time. */
    List<Benchmark> programs(int port, int depth, long requests) {
        if (this != MIX) {
            return List.of(new Benchmark(port, CLIENTS, depth, requests, count, command("__rand_int__")));
        }
        // redis-benchmark sends one command only. So some of the clients write, and all others read.
        int readers = Math.round((float) CLIENTS * READ_PERCENT / PERCENT);
        long reads = requests * READ_PERCENT / PERCENT;
        return List.of(new Benchmark(port, readers, depth, reads, GET.command("__rand_int__")),
                new Benchmark(port, CLIENTS - readers, depth, requests - reads, SET.command("__rand_int__")));
    }

    private static byte[] encode(List<String> arguments) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes(ascii("*" + arguments.size() + "\r\n"));
        for (String argument : arguments) {
            bytes.writeBytes(ascii("$" + argument.length() + "\r\n" + argument + "\r\n"));
        }
        return bytes.toByteArray();
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
