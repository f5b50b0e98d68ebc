package io.grapevine.tools.transfer;

import io.grapevine.testkit.Patience;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Response;
import redis.clients.jedis.commands.ProtocolCommand;

/** Writes keys of all types, and reads them with another client and other commands than a transfer uses. Each character stands for one byte. */
final class Keyspace implements AutoCloseable {

    static final int TYPES = 7;

    private final Jedis redis;

    Keyspace(int port) {
        this.redis = new Jedis("127.0.0.1", port, Patience.MILLIS);
    }

    /** Splits a command at its spaces. */
    String run(String line) {
        return call(line.split(" ", -1));
    }

    String call(String... words) {
        return text(redis.sendCommand(command(words), arguments(words)));
    }

    private static ProtocolCommand command(String[] words) {
        return () -> words[0].getBytes(StandardCharsets.ISO_8859_1);
    }

    private static byte[][] arguments(String[] words) {
        return Arrays.stream(words).skip(1).map(word -> word.getBytes(StandardCharsets.ISO_8859_1)).toArray(byte[][]::new);
    }

    private List<Response<Object>> pipeline(List<String[]> commands) {
        try (Pipeline pipeline = redis.pipelined()) {
            return commands.stream().map(words -> pipeline.sendCommand(command(words), arguments(words))).toList();
        }
    }

    private static String text(@Nullable Object reply) {
        return reply instanceof byte[] bytes ? new String(bytes, StandardCharsets.ISO_8859_1)
                : reply instanceof List<?> list ? list.stream().map(Keyspace::text).toList().toString() : String.valueOf(reply);
    }

    /** A command that writes the key with this number. The number tells its type. */
    static String[] write(int number, SplittableRandom random) {
        String key = "key:" + number;
        String value = random.nextBoolean() ? Integer.toString(random.nextInt()) : "v\u00ff".repeat(random.nextInt(40)) + random.nextInt(9);
        return switch (number % TYPES) {
            case 0 -> new String[] {"SET", key, value};
            case 1 -> new String[] {"SET", key, value, "EX", "9000"};
            case 2 -> new String[] {"HSET", key, "f" + random.nextInt(5), value};
            case 3 -> new String[] {"RPUSH", key, value, ""};
            case 4 -> new String[] {"SADD", key, value};
            case 5 -> new String[] {"ZADD", key, Double.toString(random.nextInt(1_000) / 8.0), value};
            default -> new String[] {"XADD", key, "*", "field", value};
        };
    }

    void fill(int database, int count) {
        run("SELECT " + database);
        SplittableRandom random = new SplittableRandom(database);
        repeat(count, number -> write(number, random));
    }

    /** Runs commands that are separated by semicolons. */
    void runAll(String lines) {
        Arrays.stream(lines.split("; ", -1)).forEach(this::run);
    }

    void repeat(int count, IntFunction<String[]> command) {
        for (int from = 0; from < count; from += 10_000) {
            pipeline(IntStream.range(from, Math.min(count, from + 10_000)).mapToObj(command).toList()).forEach(Response::get);
        }
    }

    /** Values with unusual encodings and parts. */
    void addAwkwardKeys() {
        run("SELECT 0");
        call("SET", "bin\0\u00ff\r\n key", "\0\u00fe");
        call("SET", "empty", "");
        call("SET", "long", "abc".repeat(100_000));
        run("ZADD extremes inf top -inf bottom 0.1 tenth 1e300 huge");
        run("SADD numbers 1 2 70000");
        run("PFADD visitors a b c");
        // Redis keeps the result in the value.
        run("PFCOUNT visitors");
        run("SETBIT bits 1000 1");
        pipeline(IntStream.range(0, 1_500).boxed().flatMap(i -> List.of("HSET big:hash f" + i + " " + i, "SADD big:set m" + i, "ZADD big:zset " + i + " m" + i,
                "RPUSH big:list e" + i % 7, "XADD big:stream " + (i + 1) + "-1 n " + i).stream()).map(line -> line.split(" ", -1)).toList());
        run("XGROUP CREATE big:stream workers 0");
        run("XREADGROUP GROUP workers ada COUNT 700 STREAMS big:stream >");
        run("XACK big:stream workers 1-1");
        // These remove pending entries too.
        run("XDEL big:stream 1500-1 20-1");
        run("XTRIM big:stream MINID 10");
        run("XGROUP CREATE unused idle $ MKSTREAM");
        run("SET distant v EX 9999999999");
        run("SET farthest v PXAT " + Long.MAX_VALUE);
        run("XADD drained MAXLEN 0 5-5 a b");
    }

    /** The type, the value and whether there is a ttl, of each key in the first four databases. */
    Map<String, String> contents() {
        Map<String, String> all = new TreeMap<>();
        for (int database = 0; database < 4; database++) {
            run("SELECT " + database);
            addContents(database, all);
        }
        return all;
    }

    void addContents(int database, Map<String, String> all) {
        List<String> keys = redis.keys(new byte[] {'*'}).stream().map(Keyspace::text).toList();
        List<String> types = pipeline(keys.stream().map(key -> new String[] {"TYPE", key}).toList()).stream().map(reply -> text(reply.get())).toList();
        List<Response<Object>> ttls = pipeline(keys.stream().map(key -> new String[] {"TTL", key}).toList());
        List<Response<Object>> values = pipeline(IntStream.range(0, keys.size()).mapToObj(i -> read(keys.get(i), types.get(i))).toList());
        for (int i = 0; i < keys.size(); i++) {
            all.put(database + " " + keys.get(i), types.get(i) + (text(ttls.get(i).get()).equals("-1") ? " " : " expiring ") + canonical(types.get(i), values.get(i).get()));
        }
    }

    private static String[] read(String key, String type) {
        return switch (type) {
            case "hash" -> new String[] {"HGETALL", key};
            case "list" -> new String[] {"LRANGE", key, "0", "-1"};
            case "set" -> new String[] {"SMEMBERS", key};
            case "zset" -> new String[] {"ZRANGE", key, "0", "-1", "WITHSCORES"};
            case "stream" -> new String[] {"XRANGE", key, "-", "+"};
            case "ReJSON-RL" -> new String[] {"JSON.GET", key};
            default -> new String[] {"GET", key};
        };
    }

    private static String canonical(String type, @Nullable Object reply) {
        if (!(reply instanceof List<?> items) || type.equals("list") || type.equals("stream")) {
            return text(reply);
        }
        List<String> elements = new ArrayList<>();
        for (int i = 0; i < items.size(); i += type.equals("set") ? 1 : 2) {
            String second = type.equals("set") ? "" : text(items.get(i + 1));
            elements.add(text(items.get(i)) + "=" + (type.equals("zset") && !second.endsWith("inf") ? Double.toString(Double.parseDouble(second)) : second));
        }
        return elements.stream().sorted().toList().toString();
    }

    @Override
    public void close() {
        redis.close();
    }
}
