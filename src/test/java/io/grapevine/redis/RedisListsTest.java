package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests what the comparison with Redis cannot: limits, other interfaces, and what Redis 7.0 lacks. */
final class RedisListsTest {

    @AutoClose
    private static final ServedRedis NODE = ServedRedis.start();

    @AutoClose
    private final RespClient client = NODE.clientOfEmptyNode();

    @Test
    void tellsSubscribersWhatHasChanged() throws IOException {
        assertThat(client.run("CONFIG SET notify-keyspace-events Kgl")).isEqualTo("+OK");
        try (RespClient listener = NODE.client()) {
            listener.run("PSUBSCRIBE __key*__:*");
            List<String> events = new ArrayList<>();
            for (String command : List.of("LPUSH l a", "RPUSH m a", "RPUSH l b c d e f", "LPUSH l x y", "LINSERT l BEFORE c z", "LSET l 0 b", "LPOP l", "RPOP l 2",
                    "LREM l 1 z", "LTRIM l 1 1", "LTRIM l 1 0")) {
                client.run(command);
                String event = listener.reply();
                events.add(event.substring(event.lastIndexOf("__:") + 3, event.length() - 2).replace("\", \"", " "));
            }
            assertThat(events).containsExactly("l lpush", "m rpush", "l rpush", "l lpush", "l linsert", "l lset", "l lpop", "l rpop", "l lrem", "l ltrim", "l del");
        } finally {
            client.ask("CONFIG", "SET", "notify-keyspace-events", "");
        }
    }

    @Test
    void worksWhereHashesDo() throws IOException {
        client.run("RPUSH l a b");
        assertThat(client.run("TYPE l")).isEqualTo("+list");
        assertThat(client.run("OBJECT ENCODING l")).isEqualTo("\"listpack\"");
        assertThat(client.run("SCAN 0 TYPE list")).isEqualTo("[\"0\", [\"l\"]]");
        assertThat(client.run("SCAN 0 TYPE hash")).isEqualTo("[\"0\", []]");
        assertThat(client.run("COPY l m")).isEqualTo(":1");
        assertThat(client.run("RPUSH m c")).isEqualTo(":3");
        assertThat(client.run("RENAME m n")).isEqualTo("+OK");
        assertThat(client.run("MOVE n 3")).isEqualTo(":1");
        client.run("SELECT 3");
        assertThat(client.run("LRANGE n 0 -1")).isEqualTo("[\"a\", \"b\", \"c\"]");
        assertThat(client.run("EXPIRE n 1000")).isEqualTo(":1");
        assertThat(client.run("LPUSH n 0")).isEqualTo(":4");
        assertThat(client.run("PERSIST n")).isEqualTo(":1");
        assertThat(client.ask("EVAL", "redis.call('RPUSH', KEYS[1], 'x') return redis.call('LRANGE', KEYS[1], -2, -1)", "1", "n")).isEqualTo("[\"c\", \"x\"]");
        assertThat(client.run("COMMAND INFO lmove")).startsWith("[[\"lmove\", :5, [+write], :1, :2, :1, [+@write, +@list]");
        client.run("LPUSH n " + "x".repeat(9_000));
        assertThat(client.run("OBJECT ENCODING n")).isEqualTo("\"quicklist\"");
    }

    @Test
    void tellsReadersThatACopyIsOutdated() throws IOException {
        client.run("RPUSH l a b");
        try (RespClient reader = NODE.client()) {
            reader.run("HELLO 3");
            reader.run("CLIENT TRACKING ON");
            assertThat(reader.run("LINDEX l 0")).isEqualTo("\"a\"");
            client.run("LSET l 1 c");
            assertThat(reader.reply()).isEqualTo(">[\"invalidate\", [\"l\"]]");
        }
    }

    @Test
    void refusesWhatIsTooMuch() throws IOException {
        assertThat(client.run("RPUSH l" + " x".repeat(100_001))).isEqualTo("-ERR the command has 100001 elements; allowed: at most 100000 at once");
    }
}
