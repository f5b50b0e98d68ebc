package io.grapevine.redis;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.base.Origin;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.cache.WriteOptions;
import io.grapevine.redis.command.RedisSettings;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.grapevine.types.CounterValue;
import io.grapevine.types.Write;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests what the comparison with Redis cannot: how commands meet other interfaces, limits, and what Grapevine does not have. */
final class RedisCommandsTest {

    @AutoClose
    private static final ServedRedis NODE = ServedRedis.start();

    @AutoClose
    private final RespClient client = NODE.clientOfEmptyNode();

    private static CacheEntry entry(String key) {
        return Objects.requireNonNull(NODE.cache.get(key));
    }

    // ---- entries

    @Test
    void sharesItsEntriesWithAllOtherInterfaces() throws IOException {
        client.run("SET greeting hello EX 100");
        assertThat(entry("greeting").text()).isEqualTo("hello");
        assertThat(entry("greeting").contentType()).isEqualTo("application/octet-stream");
        assertThat(Objects.requireNonNull(entry("greeting").ttl()).toSeconds()).isBetween(90L, 100L);
        NODE.cache.put("page", "<p>".getBytes(UTF_8), WriteOptions.type("text/html"));
        assertThat(client.run("GET page")).isEqualTo("\"<p>\"");
        client.run("APPEND page </p>");
        client.run("EXPIRE page 100");
        client.run("RENAME page other");
        assertThat(entry("other").contentType()).isEqualTo("text/html");
        assertThat(entry("other").text()).isEqualTo("<p></p>");
        assertThat(entry("other").expires()).isTrue();
        assertThat(NODE.cache.get("page")).isNull();
    }

    @Test
    void refusesKeysThatAreTooLongOrTooMany() throws IOException {
        assertThat(client.ask("GET", "")).startsWith("-ERR the key has 0 bytes; allowed: 1 to 1024");
        assertThat(client.ask("MSET", "a", "1", "k".repeat(1_025), "2")).startsWith("-ERR the key has 1025 bytes");
        assertThat(client.run("EXISTS a")).isEqualTo(":0");
        assertThat(client.run("DEL" + " a".repeat(100_001))).isEqualTo("-ERR the command has 100001 keys; allowed: at most 100000 at once");
    }

    @Test
    void goesOnAfterAValueThatIsTooLong() throws IOException {
        String longest = "v".repeat(ServedRedis.MAX_VALUE_BYTES);
        assertThat(client.ask("SET", "a", longest)).isEqualTo("+OK");
        assertThat(client.run("GET a")).isEqualTo('"' + longest + '"');
        assertThat(client.ask("SET", "a", longest + "v")).startsWith("-ERR string exceeds maximum allowed size (cache.maxValueBytes is 200000 bytes)");
        assertThat(client.ask("APPEND", "a", "v")).startsWith("-ERR string exceeds");
        assertThat(client.ask("SET", "b", "v".repeat(17 << 20))).startsWith("-ERR the command has more than");
        assertThat(client.run("STRLEN a")).isEqualTo(":200000");
        assertThat(client.run("EXISTS b")).isEqualTo(":0");
    }

    @Test
    void tellsWhenAnEntryExpires() throws IOException {
        long at = System.currentTimeMillis() + 100_000;
        // A thread that has to wait in the middle of a command makes the deadline late.
        await().atMost(Patience.TIME).until(() -> client.run("SET k v PXAT " + at).equals("+OK") && client.run("PEXPIRETIME k").equals(":" + at));
        await().atMost(Patience.TIME).until(() -> client.run("PEXPIREAT k " + (at + 7)).equals(":1") && client.run("PEXPIRETIME k").equals(":" + (at + 7)));
        client.run("PSETEX k 20 v");
        await().atMost(Patience.TIME).until(() -> client.run("GET k").equals("null"));
        assertThat(client.run("TTL k")).isEqualTo(":-2");
    }

    /** The comparison with Redis leaves these out, because their result can depend on a millisecond. */
    @Test
    void changesATtlOnlyIfItGrowsOrShrinks() throws IOException {
        client.run("SET k v EX 100");
        assertThat(client.run("EXPIRE k 50 GT")).isEqualTo(":0");
        assertThat(client.run("EXPIRE k 200 GT")).isEqualTo(":1");
        assertThat(client.run("EXPIRE k 300 LT")).isEqualTo(":0");
        assertThat(client.run("EXPIRE k 200 LT")).isEqualTo(":0");
        assertThat(client.run("EXPIRE k 70 LT XX")).isEqualTo(":1");
        assertThat(client.run("PERSIST k")).isEqualTo(":1");
        assertThat(client.run("EXPIRE k 50 GT")).as("no ttl is the longest one").isEqualTo(":0");
        assertThat(client.run("EXPIRE k 50 LT")).isEqualTo(":1");
    }

    // ---- all keys

    @Test
    void scansEachKeyOnceWhileOthersComeAndGo() throws IOException {
        Set<String> stay = IntStream.range(0, 3_000).mapToObj(i -> "stay-" + i).collect(Collectors.toCollection(TreeSet::new));
        stay.forEach(key -> NODE.cache.put(key, new byte[1]));
        List<String> found = new ArrayList<>();
        String cursor = "0";
        int round = 0;
        do {
            for (int i = 0; i < 50; i++) {
                NODE.cache.put("new-" + round + "-" + i, new byte[1]);
                NODE.cache.remove("new-" + (round - 3) + "-" + i);
            }
            round++;
            String reply = client.run("SCAN " + cursor + " MATCH stay-* COUNT 100");
            int comma = reply.indexOf(',');
            cursor = reply.substring(2, comma - 1);
            assertThat(Long.parseLong(cursor)).as("exact in JavaScript").isBetween(0L, (1L << 53) - 1);
            String keys = reply.substring(comma + 3, reply.length() - 2);
            found.addAll(keys.isEmpty() ? List.of() : List.of(keys.replace("\"", "").split(", ")));
        } while (!cursor.equals("0"));
        assertThat(found).doesNotHaveDuplicates().containsExactlyInAnyOrderElementsOf(stay);
        assertThat(client.run("SCAN 0 COUNT 1000000 MATCH stay-*")).startsWith("[\"0\", ").contains("stay-17\"");
        assertThat(client.run("SCAN 0 COUNT 1000000 TYPE list")).isEqualTo("[\"0\", []]");
    }

    @Test
    void answersTheNextCommandsOnlyAfterAScan() throws IOException {
        for (int i = 0; i < 30_000; i++) {
            NODE.cache.put("k" + i, new byte[1]);
        }
        client.send("SET x 1\r\nKEYS x\r\nSET y 2\r\nFLUSHALL\r\nDBSIZE\r\nSET z 3\r\nKEYS *\r\nGET z\r\n");
        assertThat(List.of(client.reply(), client.reply(), client.reply(), client.reply(), client.reply(), client.reply(), client.reply(), client.reply()))
                .containsExactly("+OK", "[\"x\"]", "+OK", "+OK", ":0", "+OK", "[\"z\"]", "\"3\"");
    }

    @Test
    void matchesAnyPatternQuickly() throws IOException {
        client.ask("SET", "a".repeat(1_000), "1");
        assertThat(client.ask("KEYS", "a*".repeat(500) + "b")).isEqualTo("[]");
        assertThat(client.ask("KEYS", "*?".repeat(50_000))).isEqualTo("[]");
        assertThat(client.ask("KEYS", "*a".repeat(500) + "*")).hasSize(1_004);
    }

    // ---- transactions

    /** Values of one step never mix with those of another one, though reads take no lock. */
    @Slow
    @Test
    void showsAllWritesOfAStepOrNone() throws Exception {
        client.run("MSET a 0 b 0 c 0");
        List<CompletableFuture<Void>> writers = new ArrayList<>();
        for (int w = 1; w <= 2; w++) {
            int writer = w;
            writers.add(CompletableFuture.runAsync(() -> {
                try (RespClient own = NODE.client()) {
                    for (int i = 0; i < 2_000; i++) {
                        String value = writer + "-" + i;
                        if (i % 2 == 0) {
                            own.ask("MSET", "a", value, "b", value, "c", value);
                        } else {
                            own.send("MULTI\r\nSET a " + value + "\r\nSET b " + value + "\r\nSET c " + value + "\r\nEXEC\r\n");
                            own.reply();
                            own.reply();
                            own.reply();
                            own.reply();
                            assertThat(own.reply()).isEqualTo("[+OK, +OK, +OK]");
                        }
                    }
                } catch (IOException e) {
                    throw new AssertionError(e);
                }
            }));
        }
        CompletableFuture<Void> all = CompletableFuture.allOf(writers.toArray(CompletableFuture[]::new));
        Set<String> seen = new TreeSet<>();
        while (!all.isDone()) {
            String reply = client.run("MGET a b c");
            seen.add(reply);
            String[] values = reply.substring(1, reply.length() - 1).split(", ");
            assertThat(values[1]).isEqualTo(values[0]);
            assertThat(values[2]).isEqualTo(values[0]);
        }
        all.get();
        assertThat(seen).hasSizeGreaterThan(10);
    }

    @Test
    void runsATransactionOnlyIfWatchedKeysAreUnchanged() throws IOException {
        client.run("SET stock 5");
        client.run("WATCH stock other");
        client.run("MULTI");
        client.run("SET stock 4");
        // By Java, which could as well be another node.
        NODE.cache.put("stock", "3".getBytes(UTF_8));
        assertThat(client.run("EXEC")).isEqualTo("null");
        assertThat(client.run("GET stock")).isEqualTo("\"3\"");
        client.run("WATCH stock");
        client.run("MULTI");
        client.run("GET stock");
        NODE.cache.touch("stock", WriteOptions.ttl(Duration.ofHours(1)));
        assertThat(client.run("EXEC")).as("another ttl is a change").isEqualTo("null");
        client.run("MULTI");
        client.run("KEYS *");
        assertThat(client.run("EXEC")).startsWith("-EXECABORT");
    }

    // ---- what there is not

    @Test
    void saysWhyACommandIsRefused() throws IOException {
        assertThat(client.run("XACK k g 1-1")).startsWith("-ERR 'XACK' works on streams with a strong key");
        assertThat(client.run("shutdown")).startsWith("-ERR 'shutdown' is not supported: ");
        assertThat(client.run("CLUSTER INFO")).isEqualTo("-ERR This instance has cluster support disabled");
        assertThat(client.run("CONFIG SET maxmemory 1")).contains("cache.maxBytes");
        assertThat(client.run("CONFIG SET hash-max-listpack-entries 7")).isEqualTo("+OK");
        assertThat(client.run("CONFIG GET hash-max-listpack-e*")).isEqualTo("[\"hash-max-listpack-entries\", \"7\"]");
        assertThat(client.ask("bad\r\n+OK")).isEqualTo("-ERR unknown command 'bad  +OK', with args beginning with: ");
    }

    /** Today's clients send these when they connect, and for each script. Operators look for a count that grows. */
    @Test
    void countsOnlyErrorsOfWhichSomebodyShouldKnow() throws IOException {
        long before = NODE.endpoint.counters().errors();
        assertThat(client.run("CLIENT CAPA redirect")).isEqualTo("+OK");
        assertThat(client.ask("CLIENT", "SETINFO", "LIB-NAME", "a b")).startsWith("-ERR lib-name cannot contain spaces");
        assertThat(client.run("HELLO 4")).startsWith("-NOPROTO");
        assertThat(client.run("CLUSTER NODES")).startsWith("-ERR This instance has cluster support disabled");
        assertThat(client.run("SENTINEL masters")).startsWith("-ERR unknown command");
        assertThat(client.run("EVALSHA " + "0".repeat(40) + " 0")).startsWith("-NOSCRIPT");
        assertThat(NODE.endpoint.counters().errors()).isEqualTo(before);
        client.run("XACK a b 1-1");
        client.run("SET a");
        assertThat(NODE.endpoint.counters().errors()).isEqualTo(before + 2);
    }

    /** Those of an earlier release refused more after 4,096 starts of nodes. */
    @Slow
    @Test
    void countersTakeAnyNumberOfRuns() throws IOException {
        byte[] key = "hits".getBytes(UTF_8);
        long pause = TimeUnit.DAYS.toMillis(1) / 150 << 16;
        ByteKeyCache.of(NODE.cache).values().change(key, CounterValue.ZERO, (empty, last) -> {
            CounterValue full = empty;
            for (int i = 4_096; i > 0; i--) {
                full = full.add(new Write(new Origin(1, i), last.timestamp() - i * pause, true), 1);
            }
            return full;
        });
        assertThat(client.run("INCR hits")).isEqualTo(":4097");
        for (int i = 0; i < 904; i++) {
            Origin run = new Origin(2, i);
            ByteKeyCache.of(NODE.cache).values().change(key, CounterValue.ZERO, (counter, write) -> counter.add(new Write(run, write.timestamp(), true, write.addsUp()), 1));
        }
        assertThat(client.run("INCR hits")).isEqualTo(":5002");
        assertThat(client.run("GET hits")).isEqualTo("\"5002\"");
    }

    @Test
    void showsWhatBecameOfCommands() throws IOException {
        try (ServedRedis node = ServedRedis.start(); RespClient one = node.client(); RespClient other = node.client()) {
            one.run("SET a 1");
            other.run("SET b 1");
            other.run("HGET a f");
            other.run("SET a");
            other.run("FT.SEARCH secret");
            other.ask("secret value", "x");
            other.ask("EVAL", "redis.pcall('migrate', 'a', 'b', '1-1')", "0");
            assertThat(one.run("INFO commandstats").replaceAll("usec=\\d+,usec_per_call=(?!0\\.00)[\\d.]+", "timed")).contains(
                    "cmdstat_set:calls=2,timed,rejected_calls=1,failed_calls=0\r\n",
                    "cmdstat_hget:calls=1,timed,rejected_calls=0,failed_calls=1\r\n",
                    "cmdstat_ft.search:calls=0,usec=0,usec_per_call=0.00,rejected_calls=1,failed_calls=0\r\n",
                    "cmdstat_migrate:calls=0,usec=0,usec_per_call=0.00,rejected_calls=1,failed_calls=0\r\n").doesNotContain("secret");
            other.ask("EVAL", "return redis.error_reply('MINE is wrong')", "0");
            assertThat(one.run("INFO errorstats")).contains("errorstat_ERR:count=3\r\n", "errorstat_MINE:count=1\r\n", "errorstat_WRONGTYPE:count=1\r\n");
            assertThat(one.run("INFO")).contains("total_error_replies:5\r\n", "# Errorstats").doesNotContain("cmdstat_");
            assertThat(one.run("CONFIG RESETSTAT")).isEqualTo("+OK");
            other.run("SET c 1");
            assertThat(one.run("INFO commandstats")).contains("cmdstat_set:calls=1,").doesNotContain("hget", "migrate");
        }
    }

    @Test
    void logsCommandsFromTheThresholdOn() throws IOException {
        assertThat(client.run("CONFIG SET slowlog-log-slower-than 0 slowlog-max-len 2")).isEqualTo("+OK");
        client.run("CLIENT SETNAME slow");
        client.run("AUTH default secret");
        client.ask("SET", "a", "v".repeat(200));
        client.run("CONFIG SET slowlog-log-slower-than -1");
        assertThat(client.run("SLOWLOG GET -1"))
                .matches("\\[\\[:\\d+, :\\d+, :\\d+, \\[\"SET\", \"a\", \"v{128}... \\(72 more bytes\\)\"], \"127.0.0.1:\\d+\", \"slow\"], \\[:\\d+, .*\"SETNAME\".*");
        assertThat(client.run("SLOWLOG LEN")).isEqualTo(":2");
        assertThat(client.run("SLOWLOG RESET")).isEqualTo("+OK");
        assertThat(client.run("SLOWLOG LEN")).isEqualTo(":0");
    }

    // ---- a node that has just started

    /** Otherwise clients would take what it has still to fetch for missing. */
    @Test
    void tellsClientsToWaitUntilItHasAllEntries() throws IOException {
        try (ServedRedis node = ServedRedis.startLoading("bull:"); RespClient early = node.client()) {
            for (String command : List.of("GET a", "SET a 1", "INCR a", "HGETALL a", "SCAN 0", "DBSIZE", "FLUSHALL", "EVAL return(1) 0", "WATCH a", "TYPE a", "GET bull:a", "INCR bull:a")) {
                assertThat(early.run(command)).as(command).startsWith("-LOADING ");
            }
            for (String command : List.of("PING", "HELLO 2", "AUTH x", "INFO", "SELECT 1", "SELECT 0", "CLIENT ID", "CONFIG GET maxmemory", "COMMAND COUNT",
                    "PUBLISH a b", "NOSUCH", "CLIENT SETNAME a")) {
                assertThat(early.run(command)).as(command).doesNotStartWith("-LOADING ");
            }
            assertThat(early.run("INFO persistence")).contains("loading:1\r\n");
            early.run("MULTI");
            assertThat(early.run("SET a 1")).startsWith("-LOADING ");
            assertThat(early.run("EXEC")).startsWith("-EXECABORT ");
            assertThat(node.endpoint.counters().errors()).as("clients retry by themselves").isLessThan(5);
            node.endLoading();
            assertThat(early.run("SET a 1")).isEqualTo("+OK");
            assertThat(early.run("INFO persistence")).contains("loading:0\r\n");
        }
    }

    @Test
    void swapsOnlySoManyEntriesThatOthersDoNotWaitForLong() throws IOException {
        List<String> many = new ArrayList<>(List.of("MSET"));
        IntStream.range(0, 20_000).forEach(i -> many.addAll(List.of("k" + i, "v")));
        client.run("SELECT 1");
        assertThat(client.ask(many.toArray(String[]::new))).isEqualTo("+OK");
        assertThat(client.run("SWAPDB 1 0")).isEqualTo("+OK");
        assertThat(client.run("DBSIZE")).isEqualTo(":0");
        client.run("SET more 1");
        assertThat(client.run("SWAPDB 1 0")).isEqualTo("-ERR the databases have 20001 entries together; allowed: at most 20000, because all others wait while they are moved");
        client.run("SELECT 0");
        assertThat(client.run("DBSIZE")).isEqualTo(":20000");
        client.run("FLUSHALL");
        client.run("SELECT 1");
        client.ask("HSET", "h".repeat(1_024), "f", "v");
        assertThat(client.run("SWAPDB 1 0")).startsWith("-ERR a key has more than 1010 bytes, which only strings may have in database 0");
        assertThat(client.run("DBSIZE")).isEqualTo(":1");
        assertThat(client.run("SWAPDB 1 2")).isEqualTo("+OK");
    }

    // ---- connections

    @Test
    void cutsBrowsersOff() throws IOException {
        for (String request : List.of("POST / HTTP/1.1\r\n", "GET /k HTTP/1.1\r\n", "Host: localhost\r\n", "host: x\r\n")) {
            try (RespClient browser = NODE.client()) {
                browser.send(request + "Content-Length: 9\r\n\r\nSET evil 1\r\n");
                assertThat(browser.isClosed()).as(request).isTrue();
            }
        }
        assertThat(client.run("EXISTS evil")).isEqualTo(":0");
    }

    @Test
    void answersEverythingBeforeTheConnectionEnds() throws IOException {
        client.send("SET k v\r\nGET k\r\n*1\r\nfoo\r\nGET k\r\n");
        assertThat(client.reply()).isEqualTo("+OK");
        assertThat(client.reply()).isEqualTo("\"v\"");
        assertThat(client.reply()).isEqualTo("-ERR Protocol error: expected '$', got 'f'");
        assertThat(client.isClosed()).isTrue();
        try (RespClient half = NODE.client()) {
            half.send("KEYS *\r\nSET k w\r\nGET k\r\n");
            half.socket.shutdownOutput();
            assertThat(List.of(half.reply(), half.reply(), half.reply())).containsExactly("[\"k\"]", "+OK", "\"w\"");
            assertThat(half.isClosed()).isTrue();
        }
        try (RespClient leaving = NODE.client()) {
            leaving.send("QUIT\r\nSET k x\r\n");
            assertThat(leaving.reply()).isEqualTo("+OK");
            assertThat(leaving.isClosed()).isTrue();
        }
        try (RespClient later = NODE.client()) {
            assertThat(later.run("GET k")).isEqualTo("\"w\"");
        }
    }

    /** As most libraries do it. */
    @Test
    void readsAWholePipelineBeforeTheClientReadsItsReplies() throws Exception {
        String value = "v".repeat(100_000);
        client.ask("SET", "k", value);
        int count = 200;
        for (int i = 0; i < count; i++) {
            client.send("GET k\r\n" + RespClient.command(List.of("SET", "other", value)));
        }
        for (int i = 0; i < count; i++) {
            assertThat(client.reply()).hasSize(value.length() + 2);
            assertThat(client.reply()).isEqualTo("+OK");
        }
    }

    /** The node stops reading from a client that does not read, and goes on when it does. */
    @Test
    void waitsForClientsThatReadSlowly() throws Exception {
        String value = "v".repeat(100_000);
        client.ask("SET", "k", value);
        int count = 2_000;
        CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> {
            try {
                for (int i = 0; i < count; i++) {
                    client.send("GET k\r\n");
                }
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        });
        try (RespClient other = NODE.client()) {
            await().atMost(Patience.TIME).until(() -> other.run("INFO stats").contains("total_commands_processed"));
        }
        for (int i = 0; i < count; i++) {
            assertThat(client.reply()).hasSize(value.length() + 2);
        }
        sending.get();
        assertThat(client.run("PING")).isEqualTo("+PONG");
    }

    @Test
    void listsAndKillsClients() throws IOException {
        try (RespClient other = NODE.client()) {
            other.run("CLIENT SETNAME worker");
            other.run("CLIENT SETINFO LIB-NAME mylib");
            String id = other.run("CLIENT ID").substring(1);
            assertThat(client.run("CLIENT LIST")).contains("id=" + id + " ", " name=worker ", " lib-name=mylib ");
            assertThat(client.run("CLIENT KILL ID " + id)).isEqualTo(":1");
            assertThat(other.isClosed()).isTrue();
            await().atMost(Patience.TIME).until(() -> !client.run("CLIENT LIST").contains("name=worker"));
        }
        assertThat(client.run("CLIENT SETNAME a\tb")).startsWith("-ERR Client names cannot contain");
    }

    @Test
    void refusesClientsAboveItsLimitAndClosesSlowOnes() throws IOException {
        try (ServedRedis small = ServedRedis.start(new RedisSettings("127.0.0.1", 0, 2, 100, 5_000));
                RespClient first = small.client();
                RespClient slow = small.client()) {
            // Connections are counted on their event loops: without these replies the third may be counted before the second.
            assertThat(first.run("PING")).isEqualTo("+PONG");
            assertThat(slow.run("PING")).isEqualTo("+PONG");
            slow.send("*2\r\n$3\r\nGET\r\n$1");
            try (RespClient third = small.client()) {
                assertThat(third.reply()).isEqualTo("-ERR max number of clients reached");
                assertThat(third.isClosed()).isTrue();
            }
            assertThat(slow.isClosed()).isTrue();
            assertThat(first.run("PING")).as("an idle client stays").isEqualTo("+PONG");
            assertThat(small.endpoint.counters().refused()).isEqualTo(1);
        }
    }

    /** A stopping node answers clients that go on sending, and closes those that are quiet. */
    @Slow
    @Test
    void answersUntilClientsAreQuiet() throws Exception {
        ServedRedis node = ServedRedis.start();
        try (RespClient busy = node.client(); RespClient quiet = node.client()) {
            assertThat(quiet.run("PING")).isEqualTo("+PONG");
            assertThat(busy.run("PING")).isEqualTo("+PONG");
            CompletableFuture<Void> closing = CompletableFuture.runAsync(node::close);
            int answered = 0;
            for (long end = System.nanoTime() + 1_500_000_000L; System.nanoTime() < end; answered++) {
                assertThat(busy.run("SET k " + answered)).isEqualTo("+OK");
            }
            assertThat(answered).isPositive();
            assertThat(quiet.isClosed()).isTrue();
            assertThat(busy.isClosed()).isTrue();
            closing.get(Patience.SECONDS, TimeUnit.SECONDS);
        }
    }
}
