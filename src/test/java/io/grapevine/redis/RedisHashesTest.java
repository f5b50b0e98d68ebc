package io.grapevine.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.WriteOptions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests what the comparison with Redis cannot: how counters and hashes meet other interfaces, events, scripts and limits. */
final class RedisHashesTest {

    @AutoClose
    private static final ServedRedis NODE = ServedRedis.start();

    private static final String WRONG_TYPE = "-WRONGTYPE Operation against a key holding the wrong kind of value";
    private static final Pattern FIELD = Pattern.compile("\"(f\\d+)\"");

    @AutoClose
    private final RespClient client = NODE.clientOfEmptyNode();

    private static CacheEntry entry(String key) {
        return Objects.requireNonNull(NODE.cache.get(key));
    }

    // ---- other interfaces

    @Test
    void showsValuesAsTextAndJson() throws IOException {
        client.run("INCRBY hits 41");
        client.run("INCRBYFLOAT hits 0.5");
        assertThat(entry("hits").text()).isEqualTo("41.5");
        assertThat(entry("hits").contentType()).isEqualTo("text/plain");
        client.run("HSET user name ada visits 3");
        client.run("HINCRBY user visits 2");
        assertThat(entry("user").text()).isEqualTo("{\"name\":\"ada\",\"visits\":\"5\"}");
        assertThat(entry("user").contentType()).isEqualTo("application/json");
    }

    @Test
    void addsToANumberThatHttpOrJavaWrote() throws IOException {
        NODE.cache.put("n", "41".getBytes(UTF_8), WriteOptions.type("text/plain"));
        assertThat(client.run("INCR n")).isEqualTo(":42");
        assertThat(client.run("APPEND n 0")).isEqualTo(":3");
        assertThat(client.run("DECR n")).isEqualTo(":419");
        NODE.cache.put("n", "{}".getBytes(UTF_8));
        assertThat(client.run("INCR n")).isEqualTo("-ERR value is not an integer or out of range");
        assertThat(client.run("HGET n f")).isEqualTo(WRONG_TYPE);
    }

    @Test
    void addsExactlyAndRefusesToOverflow() throws IOException {
        for (int i = 0; i < 10; i++) {
            client.run("INCRBYFLOAT tenths 0.1");
        }
        assertThat(client.run("GET tenths")).isEqualTo("\"1\"");
        assertThat(client.run("INCRBY n 9223372036854775800")).isEqualTo(":9223372036854775800");
        assertThat(client.run("INCRBY n 8")).isEqualTo("-ERR increment or decrement would overflow");
        assertThat(client.run("INCRBY n 7")).isEqualTo(":9223372036854775807");
        assertThat(client.run("DECRBY n -9223372036854775808")).isEqualTo("-ERR decrement would overflow");
        client.run("HSET h n -9223372036854775808");
        assertThat(client.run("HINCRBY h n -1")).isEqualTo("-ERR increment or decrement would overflow");
        assertThat(client.run("HINCRBYFLOAT h n 1e308")).startsWith("\"99999");
        assertThat(client.run("HINCRBYFLOAT h n 1e400")).startsWith("-ERR");
    }

    // ---- types

    @Test
    void knowsTheTypeOfEachKey() throws IOException {
        client.run("SET s v");
        client.run("INCR c");
        client.run("HSET h f v");
        assertThat(List.of(client.run("TYPE s"), client.run("TYPE c"), client.run("TYPE h"), client.run("TYPE x")))
                .containsExactly("+string", "+string", "+hash", "+none");
        assertThat(client.run("SCAN 0 COUNT 100 TYPE hash")).isEqualTo("[\"0\", [\"h\"]]");
        assertThat(client.run("SCAN 0 COUNT 100 TYPE string")).contains("\"s\"", "\"c\"").doesNotContain("\"h\"");
        assertThat(client.run("SCAN 0 COUNT 100")).contains("\"s\"", "\"c\"", "\"h\"");
        assertThat(client.run("OBJECT ENCODING c")).isEqualTo("\"int\"");
        assertThat(client.run("OBJECT ENCODING h")).isEqualTo("\"listpack\"");
        client.run("HSET h f " + "v".repeat(65));
        assertThat(client.run("OBJECT ENCODING h")).isEqualTo("\"hashtable\"");
        assertThat(client.run("MEMORY USAGE h SAMPLES 0")).matches(":\\d{3}");
        assertThat(client.run("MEMORY USAGE x")).isEqualTo("null");
        assertThat(client.run("MEMORY USAGE h SAMPLES")).startsWith("-ERR syntax error");
        assertThat(client.run("DBSIZE")).isEqualTo(":3");
        assertThat(client.run("RENAME h moved")).isEqualTo("+OK");
        assertThat(client.run("HLEN moved")).isEqualTo(":1");
        assertThat(client.run("COPY moved s REPLACE")).isEqualTo(":1");
        client.run("HSET s f other");
        assertThat(client.run("HGET moved f")).isEqualTo('"' + "v".repeat(65) + '"');
    }

    @Test
    void keepsTheTtlOfAHash() throws IOException {
        client.run("HSET h f v");
        assertThat(client.run("TTL h")).isEqualTo(":-1");
        assertThat(client.run("EXPIRE h 100")).isEqualTo(":1");
        client.run("HINCRBY h n 1");
        assertThat(client.number("TTL h")).isBetween(50L, 100L);
        assertThat(client.run("HGETALL h")).isEqualTo("[\"f\", \"v\", \"n\", \"1\"]");
        assertThat(client.run("PERSIST h")).isEqualTo(":1");
        assertThat(client.run("TTL h")).isEqualTo(":-1");
        client.run("PEXPIRE h 1");
        client.run("HDEL h f n");
        assertThat(client.run("EXISTS h")).isEqualTo(":0");
    }

    // ---- transactions, scripts and events

    @Test
    void changesHashesInTransactionsAndScripts() throws IOException {
        client.run("HSET stock pens 5");
        client.run("WATCH stock");
        client.run("MULTI");
        client.run("HINCRBY stock pens -1");
        client.run("HGET stock name");
        client.run("GET stock");
        assertThat(client.run("EXEC")).isEqualTo("[:4, null, " + WRONG_TYPE + "]");
        client.run("WATCH stock");
        try (RespClient other = NODE.client()) {
            other.run("HSET stock pens 4");
        }
        client.run("MULTI");
        client.run("HDEL stock pens");
        assertThat(client.run("EXEC")).isEqualTo("null");
        assertThat(client.ask("EVAL", "redis.call('HINCRBY', KEYS[1], 'pens', 3) return redis.call('HGETALL', KEYS[1])", "1", "stock"))
                .isEqualTo("[\"pens\", \"7\"]");
        assertThat(client.ask("EVAL", "return redis.pcall('INCR', KEYS[1])", "1", "stock")).startsWith(WRONG_TYPE);
    }

    @Test
    void tellsSubscribersWhatHasChanged() throws IOException {
        assertThat(client.run("CONFIG SET notify-keyspace-events Kg$h")).isEqualTo("+OK");
        try (RespClient listener = NODE.client()) {
            listener.run("PSUBSCRIBE __key*__:*");
            client.run("HSET h f 1 g 2");
            client.run("HINCRBY h f 1");
            client.run("HDEL h f");
            client.run("HDEL h g");
            client.run("INCR c");
            client.run("EXPIRE c 100");
            client.run("SET c 1");
            List<String> events = new ArrayList<>();
            for (int i = 0; i < 7; i++) {
                String event = listener.reply();
                events.add(event.substring(event.indexOf("@0__:") + 5, event.length() - 2).replace("\", \"", " "));
            }
            assertThat(events).containsExactly("h hset", "h hincrby", "h hdel", "h del", "c incrby", "c expire", "c set");
        } finally {
            client.ask("CONFIG", "SET", "notify-keyspace-events", "");
        }
    }

    @Test
    void tellsClientsThatTheirCopyIsOutdated() throws IOException {
        client.run("HSET h f 1");
        try (RespClient reader = NODE.client()) {
            reader.run("HELLO 3");
            reader.run("CLIENT TRACKING ON");
            assertThat(reader.run("HGETALL h")).isEqualTo("{\"f\", \"1\"}");
            client.run("HINCRBY h f 1");
            assertThat(reader.reply()).isEqualTo(">[\"invalidate\", [\"h\"]]");
        }
    }

    // ---- large ones

    @Test
    void refusesWhatIsTooLong() throws IOException {
        String half = "v".repeat(ServedRedis.MAX_VALUE_BYTES / 2);
        assertThat(client.ask("HSET", "h", "a", half)).isEqualTo(":1");
        assertThat(client.run("HSET " + "k".repeat(1_011) + " f v")).startsWith("-ERR the key has 1011 bytes of UTF-8; allowed for counters, hashes, sets, sorted sets and lists: 1 to 1010");
        assertThat(client.run("HDEL h" + " f".repeat(100_001))).isEqualTo("-ERR the command has 100001 fields; allowed: at most 100000 at once");
        assertThat(client.run("HRANDFIELD h -1000001")).startsWith("-ERR the count is -1000001; allowed: at least -1000000");
        assertThat(client.run("HRANDFIELD h -1000 WITHVALUES")).startsWith("-ERR the fields have more than 67108864 bytes together");
        assertThat(client.run("HMGET h" + " a".repeat(1_000))).startsWith("-ERR the values have 100000000 bytes together");
        assertThat(client.run("HSCAN h 0 MATCH " + "a".repeat(1_025))).isEqualTo("-ERR the pattern has 1025 bytes; allowed: at most 1024");
    }

    @Test
    void scansEachFieldOnceWhileOthersComeAndGo() throws IOException {
        int count = 2_000;
        StringBuilder fields = new StringBuilder("HSET h");
        IntStream.range(0, count).forEach(i -> fields.append(" f").append(i).append(' ').append(i));
        client.run(fields.toString());
        Set<String> found = new TreeSet<>();
        String cursor = "0";
        int calls = 0;
        do {
            client.run("HSET h new" + calls + " 1 other" + calls + " 2");
            client.run("HDEL h new" + (calls - 1));
            String reply = client.run("HSCAN h " + cursor + " MATCH f*");
            cursor = reply.substring(2, reply.indexOf('"', 2));
            Matcher names = FIELD.matcher(reply);
            while (names.find()) {
                assertThat(found.add(names.group(1))).isTrue();
            }
            calls++;
        } while (!cursor.equals("0"));
        assertThat(found).hasSize(count);
        assertThat(client.run("HSCAN h 0 COUNT 10000 NOVALUES MATCH f1")).isEqualTo("[\"0\", [\"f1\"]]");
        assertThat(calls).isBetween(count / 10, count / 10 + 2);
    }

    @Test
    void scansAFewLongFieldsInPages() throws IOException {
        StringBuilder fields = new StringBuilder("HSET h");
        IntStream.range(0, 72).forEach(i -> fields.append(' ').append("f".repeat(70)).append(i).append(" v"));
        client.run(fields.toString());
        String first = client.run("HSCAN h 0 COUNT 50");
        String second = client.run("HSCAN h " + first.substring(2, first.indexOf('"', 2)) + " COUNT 50");
        assertThat(first.split("\"v\"", -1)).hasSize(51);
        assertThat(second.split("\"v\"", -1)).hasSize(23);
        assertThat(second).startsWith("[\"0\"");
    }

    @Test
    void choosesFieldsAtRandom() throws IOException {
        client.run("HSET h a 1 b 2 c 3 d 4");
        Set<String> single = new TreeSet<>();
        Set<String> pairs = new TreeSet<>();
        for (int i = 0; i < 300; i++) {
            single.add(client.run("HRANDFIELD h"));
            pairs.add(client.run("HRANDFIELD h 2"));
        }
        assertThat(single).containsExactly("\"a\"", "\"b\"", "\"c\"", "\"d\"");
        assertThat(pairs).hasSize(12).doesNotContain("[\"a\", \"a\"]");
        assertThat(client.run("HRANDFIELD h -9").split(", ")).hasSize(9);
        client.run("HELLO 3");
        assertThat(client.run("HRANDFIELD h 4 WITHVALUES")).isEqualTo("[[\"a\", \"1\"], [\"b\", \"2\"], [\"c\", \"3\"], [\"d\", \"4\"]]");
    }
}
