package io.grapevine.redis;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.cache.Cache;
import io.grapevine.cache.CacheEntry;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestCertificate;
import io.grapevine.testkit.NodeClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Redis clients of three nodes see what a Redis server behind them has. */
@Slow
final class SourcesTest {

    private static final int READERS = 1_000;
    private static final long MAX_LAG_MILLIS = 300;
    private static final String SECRET = "a-secret-of-somebody-who-writes";

    @TempDir
    private static Path directory;
    private static RealRedis server;
    private static int tlsPort;
    /** Each has half of the slots. */
    private static List<RealRedis> shards;
    private static PlayedServer played;
    private static PlayedServer old;
    private static Cluster cluster;
    private static final AtomicInteger VALUES = new AtomicInteger();
    private static final AtomicInteger WRITES = new AtomicInteger();
    private static final CountDownLatch OVER = new CountDownLatch(1);

    @BeforeAll
    static void start() throws IOException {
        TestCertificate.authority("localhost").write(directory);
        tlsPort = Ports.free(1).get(0);
        server = RealRedis.start(directory, "--tls-port", Integer.toString(tlsPort), "--tls-auth-clients", "no", "--tls-cert-file", "tls.crt", "--tls-key-file", "tls.key",
                "--tls-ca-cert-file", "tls.crt");
        try (RespClient there = new RespClient(server.port)) {
            there.run("ACL SETUSER reader on >secret ~login:* +@all");
        }
        shards = List.of(RealRedis.start(Files.createDirectory(directory.resolve("a")), "--cluster-enabled", "yes"),
                RealRedis.start(Files.createDirectory(directory.resolve("b")), "--cluster-enabled", "yes"));
        try (RespClient first = new RespClient(shards.get(0).port); RespClient second = new RespClient(shards.get(1).port)) {
            first.run("CLUSTER ADDSLOTSRANGE 0 8191");
            second.run("CLUSTER ADDSLOTSRANGE 8192 16383");
            first.run("CLUSTER MEET 127.0.0.1 " + shards.get(1).port);
        }
        played = new PlayedServer(SourcesTest::play);
        old = new PlayedServer(SourcesTest::playOld);
        cluster = Cluster.of(3, SourcesTest::config);
        // Until then, they do not agree on who reads a key.
        soon().until(() -> cluster.nodes().stream()
                .allMatch(node -> node.driver().call((core, now) -> core.members().living().stream().allMatch(MemberRecord::ready))));
    }

    @AfterAll
    static void stop() throws IOException {
        OVER.countDown();
        // First the processes, because the nodes may not have started.
        server.close();
        shards.forEach(RealRedis::close);
        cluster.close();
        played.close();
        old.close();
    }

    private static ConfigText config(ConfigText given) {
        ConfigText config = given.withRedis();
        ArrayNode anonymous = config.access().putArray("anonymous").add("list").add("metrics");
        for (String prefix : List.of("user:", "login:", "shy:", "part:", "shard:", "played:", "silent:", "old:", "own", "other")) {
            anonymous.add("admin:" + prefix);
        }
        config.access().putArray("tokens").addObject().put("name", "writer").put("secret", SECRET).putArray("may").add("write:closed:");
        source(config, "closed:", server.port);
        source(config, "user:", server.port);
        source(config, "login:", tlsPort).put("username", "reader").put("password", "secret").putObject("tls").put("ca", directory.resolve("tls.crt").toString());
        source(config, "shy:", tlsPort).put("tls", true);
        source(config, "part:", shards.get(0).port);
        source(config, "shard:", shards.get(0).port).put("cluster", true);
        source(config, "played:", played.port());
        source(config, "silent:", played.port()).put("timeout", "300ms");
        source(config, "old:", old.port()).put("maxAge", "300ms");
        return config;
    }

    private static ObjectNode source(ConfigText config, String prefix, int port) {
        ObjectNode source = config.source(prefix).put("maxLag", MAX_LAG_MILLIS + "ms");
        source.putArray("redis").add("127.0.0.1:" + port);
        return source;
    }

    /** The value changes on its way to whoever reads it. */
    private static String play(List<String> command) {
        return switch (command.get(0)) {
            case "HELLO" -> "%1\r\n+role\r\n+master\r\n";
            case "PTTL" -> ":-1\r\n";
            case "GET" -> command.get(1).startsWith("silent:") ? standStill() : ">2\r\n+invalidate\r\n*1\r\n$8\r\nplayed:1\r\n$1\r\n" + VALUES.incrementAndGet() + "\r\n";
            case "SET" -> {
                WRITES.incrementAndGet();
                yield standStill();
            }
            default -> "+OK\r\n";
        };
    }

    private static String standStill() {
        try {
            OVER.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return "";
    }

    /** A server that does not know RESP3, so it cannot tell of changes. */
    private static String playOld(List<String> command) {
        return switch (command.get(0)) {
            case "HELLO", "CLIENT" -> "-ERR unknown command\r\n";
            case "PTTL" -> ":-2\r\n";
            case "GET" -> "$-1\r\n";
            default -> "+OK\r\n";
        };
    }

    private static RespClient client(int node) throws IOException {
        return new RespClient(cluster.node(node).redis().port());
    }

    private interface Check {
        void run(RespClient node, RespClient there) throws IOException;
    }

    private static void onEachNode(Check check) throws IOException {
        for (int i = 0; i < cluster.nodes().size(); i++) {
            try (RespClient node = client(i); RespClient there = new RespClient(server.port)) {
                check.run(node, there);
            }
        }
    }

    @Test
    void valuesComeFromTheServerAndGoThere() throws IOException {
        int[] number = new int[1];
        onEachNode((node, there) -> {
            // Another node may show the value of before for as long as maxLag says.
            String key = "user:" + ++number[0];
            there.run("SET " + key + " ann");
            assertThat(node.run("GET " + key)).isEqualTo("\"ann\"");
            assertThat(node.run("GET user:none")).isEqualTo("null");
            assertThat(node.run("SET other mine")).isEqualTo("+OK");
            assertThat(node.run("MGET " + key + " user:none other")).isEqualTo("[\"ann\", null, \"mine\"]");
            assertThat(node.run("SET " + key + " bob")).isEqualTo("+OK");
            assertThat(node.run("GET " + key)).isEqualTo("\"bob\"");
            assertThat(there.run("GET " + key)).isEqualTo("\"bob\"");
            assertThat(node.run("DEL " + key)).isEqualTo(":1");
            assertThat(node.run("GET " + key)).isEqualTo("null");
            assertThat(there.run("EXISTS " + key + " other")).isEqualTo(":0");
        });
    }

    @Test
    void httpAndJavaUseTheSameValues() throws IOException {
        int[] number = new int[1];
        onEachNode((node, there) -> {
            NodeClient http = cluster.client(number[0]);
            Cache cache = cluster.node(number[0]).cache();
            String key = "user:http" + number[0]++;
            assertThat(http.put(key, "ann", "1h")).isEqualTo(204);
            assertThat(there.run("GET " + key)).isEqualTo("\"ann\"");
            assertThat(there.number("TTL " + key)).isBetween(3_500L, 3_600L);
            assertThat(http.get(key)).isEqualTo("ann");
            soon().until(() -> http.getEntry(key).header("Cache-Status").equals("grapevine; hit"));
            assertThat(http.call("PUT", "/v1/entries/" + key, new byte[1], "If-None-Match", "*").statusCode()).isEqualTo(400);
            cache.store(key, new byte[] {'b'}, null).toCompletableFuture().join();
            assertThat(node.run("GET " + key)).isEqualTo("\"b\"");
            assertThat(there.run("TTL " + key)).isEqualTo(":-1");
            assertThat(cache.load(key).toCompletableFuture().join()).extracting(CacheEntry::text).isEqualTo("b");
            assertThat(http.remove(key)).isEqualTo(204);
            assertThat(http.remove(key)).isEqualTo(404);
            assertThat(http.get(key)).isEqualTo("<404>");
            assertThat(cache.delete(key).toCompletableFuture().join()).isFalse();
            there.run("HSET " + key + " a 1");
            NodeClient.Answer hash = http.getEntry(key + "?a=1");
            assertThat(hash.statusCode()).isEqualTo(502);
            assertThat(new String(hash.body(), StandardCharsets.UTF_8)).contains("WRONGTYPE");
        });
    }

    @Test
    void otherCommandsOnOneKeyArePassedOn() throws IOException {
        onEachNode((node, there) -> {
            assertThat(node.run("DEL user:h")).startsWith(":");
            assertThat(node.run("HSET user:h name ann age 7")).isEqualTo(":2");
            assertThat(node.run("HGETALL user:h")).isEqualTo("[\"name\", \"ann\", \"age\", \"7\"]");
            assertThat(node.run("TYPE user:h")).isEqualTo("+hash");
            assertThat(node.run("GET user:h")).startsWith("-WRONGTYPE");
            assertThat(node.run("MGET user:h")).isEqualTo("[null]");
            assertThat(node.run("SET user:n 41 EX 100")).isEqualTo("+OK");
            assertThat(node.run("GET user:n")).isEqualTo("\"41\"");
            assertThat(node.run("INCR user:n")).isEqualTo(":42");
            assertThat(node.run("GET user:n")).isEqualTo("\"42\"");
            assertThat(node.number("TTL user:n")).isBetween(90L, 100L);
            assertThat(there.run("OBJECT ENCODING user:n")).isEqualTo(node.run("OBJECT ENCODING user:n"));
            assertThat(node.run("HELLO 3")).startsWith("{");
            assertThat(node.run("HGETALL user:h")).isEqualTo("{\"name\", \"ann\", \"age\", \"7\"}");
        });
    }

    @Test
    void refusesWhatTheServerCannotDoAlone() throws IOException {
        onEachNode((node, there) -> {
            for (String command : List.of("MSET user:1 a other b", "RENAME user:1 other", "BLPOP user:1 1", "EVAL return(1) 2 user:1 other", "WATCH user:1", "COPY user:1 user:2 DB 1",
                    "SORT user:1 BY weight_*", "SORT other STORE user:1", "XREAD BLOCK 10 STREAMS user:1 0", "MOVE user:1 2")) {
                assertThat(node.run(command)).as(command).startsWith("-ERR another server has the values of such keys (sources), so this is not possible");
            }
            assertThat(node.ask("EVAL", "return redis.call('GET', 'user:1')", "0")).startsWith("-ERR another server has the values");
            assertThat(node.ask("EVAL", "return redis.call('KEYS', 'user:*')", "0")).startsWith("-ERR another server has the values");
        });
    }

    /** A client that keeps copies itself would not hear of changes. */
    @Test
    void clientsThatKeepCopiesHearAtOnceThatTheyMayNot() throws IOException {
        onEachNode((node, there) -> {
            there.run("SET user:tracked x");
            node.run("HELLO 3");
            node.run("CLIENT TRACKING ON");
            assertThat(node.run("GET user:tracked")).isEqualTo("\"x\"");
            assertThat(node.reply()).isEqualTo(">[\"invalidate\", [\"user:tracked\"]]");
        });
    }

    @Test
    void aThousandReadersOfAColdKeyCostOneRead() throws IOException {
        List<RespClient> readers = new ArrayList<>();
        try (RespClient there = new RespClient(server.port)) {
            there.run("SET user:cold ice");
            for (int i = 0; i < READERS; i++) {
                readers.add(client(i % 3));
            }
            there.run("CONFIG RESETSTAT");
            long began = System.nanoTime();
            for (RespClient reader : readers) {
                reader.send(RespClient.command(List.of("GET", "user:cold")));
            }
            for (RespClient reader : readers) {
                assertThat(reader.reply()).isEqualTo("\"ice\"");
            }
            // Whoever asks later than maxLag needs a newer value. On a busy machine, the last readers may come so late.
            long lags = (System.nanoTime() - began) / (MAX_LAG_MILLIS * 1_000_000);
            Matcher reads = Pattern.compile("cmdstat_get:calls=([0-9]+),").matcher(there.run("INFO commandstats"));
            assertThat(reads.find()).isTrue();
            assertThat(Long.parseLong(reads.group(1))).isBetween(1L, 1 + lags);
        } finally {
            for (RespClient reader : readers) {
                reader.close();
            }
        }
    }

    @Test
    void readsThatAreSentTogetherAreAnsweredInTheirOrder() throws IOException {
        onEachNode((node, there) -> {
            StringBuilder commands = new StringBuilder();
            there.run("DEL user:list");
            there.run("RPUSH user:list x");
            node.run("SET own mine");
            for (int i = 0; i < 300; i++) {
                there.run("SET user:many" + i + " " + i);
                commands.append(RespClient.command(List.of("GET", "user:many" + i)));
                if (i == 150) {
                    commands.append(RespClient.command(List.of("GET", "own"))).append(RespClient.command(List.of("GET", "user:list")));
                }
            }
            node.send(commands.toString());
            for (int i = 0; i < 300; i++) {
                assertThat(node.reply()).isEqualTo("\"" + i + '"');
                if (i == 150) {
                    assertThat(node.reply()).isEqualTo("\"mine\"");
                    assertThat(node.reply()).startsWith("-WRONGTYPE");
                }
            }
        });
    }

    @Test
    void commandsThatAreSentTogetherRunInTheirOrder() throws IOException {
        onEachNode((node, there) -> {
            there.run("DEL user:sum");
            StringBuilder commands = new StringBuilder();
            for (int i = 1; i <= 600; i++) {
                commands.append(RespClient.command(List.of("INCR", "user:sum")));
                if (i % 100 == 0) {
                    commands.append(RespClient.command(List.of("GET", "user:sum"))).append(RespClient.command(List.of("LPUSH", "user:sum", "x")));
                }
            }
            node.send(commands.toString());
            for (int i = 1; i <= 600; i++) {
                assertThat(node.reply()).isEqualTo(":" + i);
                if (i % 100 == 0) {
                    assertThat(node.reply()).isEqualTo("\"" + i + '"');
                    assertThat(node.reply()).startsWith("-WRONGTYPE");
                }
            }
        });
    }

    @Test
    void aChangeAtTheServerIsSeenEverywhere() throws IOException {
        try (RespClient there = new RespClient(server.port)) {
            there.run("SET user:seen 1");
            onEachNode((node, same) -> assertThat(node.run("GET user:seen")).isEqualTo("\"1\""));
            onEachNode((node, same) -> assertThat(node.run("GET user:seen")).isEqualTo("\"1\""));
            there.run("SET user:seen 2");
            onEachNode((node, same) -> soon().until(() -> node.run("GET user:seen").equals("\"2\"")));
        }
    }

    @Test
    void aSilentServerStopsNobodyElse() throws IOException {
        onEachNode((node, there) -> {
            try (RespClient waiting = new RespClient(node.socket.getPort())) {
                waiting.send(RespClient.command(List.of("GET", "silent:1")));
                there.run("SET user:quick x");
                soon().until(() -> node.run("GET user:quick").equals("\"x\""));
                assertThat(waiting.socket.getInputStream().available()).isZero();
                assertThat(waiting.reply()).isEqualTo("-TRYAGAIN nothing was done: the server has not answered in 300 ms");
            }
        });
    }

    /** Nothing is read for somebody who may not have it. */
    @Test
    void rightsCountBeforeTheServerIsAsked() throws IOException {
        try (RespClient node = client(0); RespClient there = new RespClient(server.port)) {
            there.run("SET closed:1 x");
            assertThat(node.run("AUTH " + SECRET)).isEqualTo("+OK");
            there.run("CONFIG RESETSTAT");
            for (String command : List.of("GET closed:1", "MGET closed:1", "HGETALL closed:1", "GETDEL closed:1", "SET closed:1 y GET", "ZADD closed:1 INCR 1 x", "EVAL return(1) 1 closed:1")) {
                assertThat(node.run(command)).as(command).startsWith("-NOPERM");
            }
            assertThat(there.run("INFO commandstats")).doesNotContain("cmdstat_get", "cmdstat_set", "cmdstat_hgetall", "cmdstat_zadd");
            assertThat(node.run("SET closed:1 y")).isEqualTo("+OK");
        }
    }

    @Test
    void aWriteWithoutAnAnswerIsNotRepeated() throws IOException {
        try (RespClient node = client(0)) {
            assertThat(node.run("SET silent:2 x")).isEqualTo("-UNKNOWN the command may have been done or not: the server has not answered in 300 ms");
            assertThat(WRITES).hasValue(1);
        }
    }

    /** Nobody would hear of that change again. */
    @Test
    void aValueThatHasChangedOnItsWayIsNotKept() throws IOException {
        onEachNode((node, there) -> {
            int before = VALUES.get();
            assertThat(node.run("GET played:1")).isEqualTo("\"" + (before + 1) + '"');
            assertThat(node.run("GET played:1")).isEqualTo("\"" + (before + 2) + '"');
        });
    }

    @Test
    void keysOfAClusterAreFoundWhereverTheyAre() throws IOException {
        onEachNode((node, there) -> {
            for (int i = 0; i < 20; i++) {
                String key = "shard:" + i;
                // A cluster needs some seconds to begin.
                soon().until(() -> node.run("SET " + key + " x" + key).equals("+OK"));
                assertThat(node.run("GET " + key)).isEqualTo("\"x" + key + '"');
            }
            assertThat(node.run("MGET shard:1 shard:2 shard:3")).isEqualTo("[\"xshard:1\", \"xshard:2\", \"xshard:3\"]");
        });
    }

    @Test
    void changesInAClusterAreSeen() throws IOException {
        onEachNode((node, same) -> {
            soon().until(() -> node.run("SET shard:moved 1").equals("+OK"));
            assertThat(node.run("GET shard:moved")).isEqualTo("\"1\"");
            int written = 0;
            for (RealRedis shard : shards) {
                try (RespClient there = new RespClient(shard.port)) {
                    written += there.run("SET shard:moved 2").equals("+OK") ? 1 : 0;
                }
            }
            assertThat(written).isEqualTo(1);
            soon().until(() -> node.run("GET shard:moved").equals("\"2\""));
        });
    }

    @Test
    void signsInByTls() throws IOException {
        onEachNode((node, there) -> {
            there.run("SET login:1 in");
            soon().until(() -> node.run("GET login:1").equals("\"in\""));
            assertThat(node.run("TTL login:1")).isEqualTo(":-1");
        });
    }

    @Test
    void saysWhyAServerCannotBeUsed() throws IOException {
        onEachNode((node, there) -> {
            assertThat(node.run("GET shy:1")).startsWith("-TRYAGAIN nothing was done: 127.0.0.1:" + tlsPort).contains("certification path");
            assertThat(node.run("GET part:1")).isEqualTo("-TRYAGAIN nothing was done: 127.0.0.1:" + shards.get(0).port + ": it belongs to a cluster, so 'cluster' has to be true");
        });
    }

    /** The server may be late to remove it, and tells of that only then. */
    @Test
    void copiesEndWithTheTtl() throws IOException {
        onEachNode((node, there) -> {
            assertThat(node.run("SET user:short x PX 400")).isEqualTo("+OK");
            assertThat(node.run("GET user:short")).isEqualTo("\"x\"");
            soon().until(() -> node.run("GET user:short").equals("null"));
            assertThat(there.run("EXISTS user:short")).isEqualTo(":0");
        });
    }

    @Test
    void aServerThatTellsNoChangesHasCopiesThatAge() throws IOException {
        onEachNode((node, there) -> assertThat(node.run("GET old:1")).isEqualTo("null"));
    }
}
