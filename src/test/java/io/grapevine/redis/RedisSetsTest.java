package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests what the comparison with Redis cannot: chance, limits, other interfaces, and what Redis 7.0 lacks. */
final class RedisSetsTest {

    @AutoClose
    private static final ServedRedis NODE = ServedRedis.start();

    private static final Pattern ELEMENT = Pattern.compile("\"(e\\d+)\"");

    @AutoClose
    private final RespClient client = NODE.clientOfEmptyNode();

    // ---- chance

    @Test
    void takesEachElementOnce() throws IOException {
        client.run("SADD s a b c d e f");
        Set<String> first = new TreeSet<>();
        for (int i = 0; i < 200; i++) {
            first.add(client.run("SRANDMEMBER s"));
        }
        assertThat(first).hasSize(6);
        assertThat(client.run("SRANDMEMBER s -20").split(", ")).hasSize(20);
        assertThat(words(client.run("SRANDMEMBER s 4"))).hasSize(4);
        Set<String> taken = words(client.run("SPOP s 4"));
        taken.add(client.run("SPOP s"));
        taken.add(client.run("SPOP s"));
        assertThat(taken).isEqualTo(first);
        assertThat(client.run("SPOP s")).isEqualTo("null");
        assertThat(client.run("EXISTS s")).isEqualTo(":0");
    }

    private static Set<String> words(String reply) {
        return new TreeSet<>(List.of(reply.substring(1, reply.length() - 1).split(", ")));
    }

    // ---- scores

    @Test
    void writesScoresAsRedis72Does() throws IOException {
        client.run("ZADD z 3.1 a 1e20 b");
        assertThat(client.run("ZRANGE z 0 -1 WITHSCORES")).isEqualTo("[\"a\", \"3.1\", \"b\", \"1e+20\"]");
        assertThat(client.run("ZRANK z b WITHSCORE")).isEqualTo("[:1, \"1e+20\"]");
        assertThat(client.run("ZREVRANK z x WITHSCORE")).isEqualTo("null");
        assertThat(client.run("ZRANK z a SCORE")).isEqualTo("-ERR syntax error");
        for (int i = 0; i < 9; i++) {
            client.run("ZINCRBY z 0.1 c");
        }
        assertThat(client.run("ZINCRBY z 0.1 c")).as("added exactly").isEqualTo("\"1\"");
        assertThat(client.run("ZSCAN z 0 NOSCORES")).isEqualTo("[\"0\", [\"a\", \"b\", \"c\"]]");
        client.run("HELLO 3");
        assertThat(client.run("ZRANGE z 0 1 WITHSCORES")).isEqualTo("[[\"c\", ,1], [\"a\", ,3.1]]");
        assertThat(client.ask("EVAL", "redis.setresp(3) return redis.call('ZSCORE', KEYS[1], 'a')", "1", "z")).isEqualTo(",3.1");
    }

    // ---- other features of the port

    @Test
    void worksInTransactionsAndScripts() throws IOException {
        client.run("ZADD jobs 1 a 2 b");
        client.run("WATCH jobs");
        client.run("MULTI");
        client.run("ZPOPMIN jobs");
        client.run("SADD done a");
        client.run("SMEMBERS done");
        assertThat(client.run("EXEC")).isEqualTo("[[\"a\", \"1\"], :1, [\"a\"]]");
        client.run("WATCH done");
        try (RespClient other = NODE.client()) {
            other.run("SADD done b");
        }
        client.run("MULTI");
        client.run("SCARD done");
        assertThat(client.run("EXEC")).isEqualTo("null");
        assertThat(client.ask("EVAL", "redis.call('SADD', KEYS[1], 'x') return redis.call('SUNION', KEYS[1], KEYS[2])", "2", "new", "done"))
                .isEqualTo("[\"a\", \"b\", \"x\"]");
        assertThat(client.ask("EVAL", "return redis.pcall('SCARD', KEYS[1])", "1", "jobs")).startsWith("-WRONGTYPE");
    }

    @Test
    void tellsReadersOfEachKeyThatItHasChanged() throws IOException {
        client.run("ZADD one 1 a");
        client.run("ZADD two 1 a");
        try (RespClient reader = NODE.client()) {
            reader.run("HELLO 3");
            reader.run("CLIENT TRACKING ON");
            assertThat(reader.run("ZINTERCARD 2 one two")).isEqualTo(":1");
            client.run("ZREM two a");
            assertThat(reader.reply()).isEqualTo(">[\"invalidate\", [\"two\"]]");
        }
    }

    @Test
    void tellsSubscribersWhatHasChanged() throws IOException {
        assertThat(client.run("CONFIG SET notify-keyspace-events Kgsz")).isEqualTo("+OK");
        try (RespClient listener = NODE.client()) {
            listener.run("PSUBSCRIBE __key*__:*");
            for (String command : List.of("SADD s a b", "SREM s a", "SPOP s", "ZADD z 1 a 2 b", "ZINCRBY z 1 a", "ZPOPMIN z", "SUNIONSTORE t z x", "DEL z")) {
                client.run(command);
            }
            List<String> events = new ArrayList<>();
            for (int i = 0; i < 7; i++) {
                String event = listener.reply();
                events.add(event.substring(event.lastIndexOf("__:") + 3, event.length() - 2).replace("\", \"", " "));
            }
            assertThat(events).containsExactly("s sadd", "s srem", "s del", "z zadd", "z zincr", "z zrem", "z del");
        } finally {
            client.ask("CONFIG", "SET", "notify-keyspace-events", "");
        }
    }

    @Test
    void namesTheKeysOfItsCommands() throws IOException {
        assertThat(client.run("COMMAND GETKEYS ZUNIONSTORE to 2 a b WEIGHTS 1 2")).isEqualTo("[\"to\", \"a\", \"b\"]");
        assertThat(client.run("COMMAND GETKEYS SINTERCARD 1 a LIMIT 1")).isEqualTo("[\"a\"]");
        assertThat(client.run("COMMAND GETKEYS SINTERCARD 7 a")).isEqualTo("-ERR Invalid arguments specified for command");
        assertThat(client.run("COMMAND INFO zinter")).startsWith("[[\"zinter\", :-3, [+readonly, +movablekeys], :0, :0, :0, ");
    }

    // ---- large ones

    @Test
    void refusesWhatIsTooMuch() throws IOException {
        String half = "e".repeat(ServedRedis.MAX_VALUE_BYTES / 2);
        assertThat(client.ask("SADD", "s", half)).isEqualTo(":1");
        assertThat(client.run("SRANDMEMBER s -1000")).startsWith("-ERR the elements have 100000000 bytes together; allowed: 67108864");
        assertThat(client.run("SRANDMEMBER s -1000001")).startsWith("-ERR the count is -1000001");
        assertThat(client.run("SUNION" + " s".repeat(1_000))).startsWith("-ERR the sets take more than 64 MiB together");
        assertThat(client.run("ZUNION 1000" + " s".repeat(1_000))).startsWith("-ERR the sets take more than 64 MiB together");
        assertThat(client.run("SADD s" + " x".repeat(100_001))).isEqualTo("-ERR the command has 100001 elements; allowed: at most 100000 at once");
    }

    @Test
    void scansEachElementOnce() throws IOException {
        int count = 2_000;
        String elements = IntStream.range(0, count).mapToObj(i -> "e" + i).collect(Collectors.joining(" "));
        String members = IntStream.range(0, count).mapToObj(i -> i % 7 + " e" + i).collect(Collectors.joining(" "));
        client.run("SADD set " + elements);
        client.run("ZADD sorted " + members);
        for (String command : List.of("SSCAN set ", "ZSCAN sorted ")) {
            List<String> found = new ArrayList<>();
            String cursor = "0";
            do {
                client.run(command.startsWith("S") ? "SREM set x" : "ZADD sorted 1 new" + found.size());
                String reply = client.run(command + cursor + " MATCH e* COUNT 300");
                cursor = reply.substring(2, reply.indexOf('"', 2));
                Matcher names = ELEMENT.matcher(reply);
                while (names.find()) {
                    found.add(names.group(1));
                }
            } while (!cursor.equals("0"));
            assertThat(found).as(command).hasSize(count).doesNotHaveDuplicates();
        }
    }
}
