package io.grapevine.redis;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.cache.SourceKeyException;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Libraries clear caches and write several keys at once. With a Redis server behind the keys, that has to happen there, or to fail. */
@Slow
final class SourceKeyspaceTest {

    private static final String REFUSAL = "-ERR another server has the values of such keys (sources), so this is not possible ";

    @TempDir
    private static Path directory;
    private static RealRedis server;
    private static RealRedis special;
    private static List<RealRedis> shards;
    /** Some keys are at servers. */
    private static Cluster mixed;
    /** All keys are at a server. */
    private static Cluster whole;
    private static RealRedis behindAll;

    @BeforeAll
    static void start() throws IOException {
        server = redis("server");
        special = redis("special");
        behindAll = redis("all");
        shards = List.of(redis("a", "--cluster-enabled", "yes"), redis("b", "--cluster-enabled", "yes"));
        try (RespClient first = new RespClient(shards.get(0).port); RespClient second = new RespClient(shards.get(1).port)) {
            first.run("CLUSTER ADDSLOTSRANGE 0 8191");
            second.run("CLUSTER ADDSLOTSRANGE 8192 16383");
            first.run("CLUSTER MEET 127.0.0.1 " + shards.get(1).port);
            soon().until(() -> first.run("CLUSTER INFO").contains("cluster_state:ok") && second.run("CLUSTER INFO").contains("cluster_state:ok"));
        }
        mixed = Cluster.of(2, given -> {
            ConfigText config = given.withRedis();
            source(config, "user:", server);
            source(config, "user:vip:", special);
            config.source("shard:").put("cluster", true).putArray("redis").add("127.0.0.1:" + shards.get(0).port);
            config.source("rates/").put("http", "http://127.0.0.1:" + server.port + "/{key}");
            return config;
        });
        whole = Cluster.of(1, given -> {
            ConfigText config = given.withRedis();
            source(config, "", behindAll);
            return config;
        });
    }

    private static RealRedis redis(String name, String... more) throws IOException {
        return RealRedis.start(Files.createDirectory(directory.resolve(name)), more);
    }

    private static void source(ConfigText config, String prefix, RealRedis at) {
        config.source(prefix).put("maxLag", "300ms").putArray("redis").add("127.0.0.1:" + at.port);
    }

    @AfterAll
    static void stop() throws IOException {
        mixed.close();
        whole.close();
        List.of(server, special, behindAll).forEach(RealRedis::close);
        shards.forEach(RealRedis::close);
    }

    @BeforeEach
    void empty() throws IOException {
        for (RealRedis one : List.of(server, special, behindAll, shards.get(0), shards.get(1))) {
            assertThat(run(one, "FLUSHALL")).isEqualTo("+OK");
        }
    }

    private static String run(RealRedis at, String command) throws IOException {
        try (RespClient client = new RespClient(at.port)) {
            return client.run(command);
        }
    }

    private static RespClient client(Cluster of) throws IOException {
        return new RespClient(of.node(0).redis().port());
    }

    private static TreeSet<String> list(String reply) {
        assertThat(reply).startsWith("[");
        return new TreeSet<>(reply.length() == 2 ? List.of() : List.of(reply.substring(1, reply.length() - 1).replace("\"", "").split(", ")));
    }

    /** As clients do it that go through all keys. */
    private static List<String> scan(RespClient client, String options) throws IOException {
        List<String> found = new ArrayList<>();
        String cursor = "0";
        do {
            String reply = client.run("SCAN " + cursor + options);
            assertThat(reply).startsWith("[\"");
            cursor = reply.substring(2, reply.indexOf('"', 2));
            assertThat(Long.parseLong(cursor)).as("a number that JavaScript can hold").isLessThan(1L << 53);
            found.addAll(list(reply.substring(reply.indexOf('[', 1), reply.length() - 1)));
        } while (!cursor.equals("0"));
        return found;
    }

    @Test
    void severalKeysOfOneServerAreWrittenAndRemovedThere() throws IOException {
        try (RespClient node = client(mixed)) {
            assertThat(node.run("MSET user:1 a user:2 b user:3 c")).isEqualTo("+OK");
            assertThat(run(server, "MGET user:1 user:2 user:3")).isEqualTo("[\"a\", \"b\", \"c\"]");
            assertThat(node.run("MGET user:1 user:2")).isEqualTo("[\"a\", \"b\"]");
            assertThat(node.run("EXISTS user:1 user:2 user:9")).isEqualTo(":2");
            assertThat(node.run("RENAME user:3 user:4")).isEqualTo("+OK");
            assertThat(node.run("GET user:4")).isEqualTo("\"c\"");
            assertThat(node.run("DEL user:1 user:2 user:9")).isEqualTo(":2");
            assertThat(node.run("MGET user:1 user:2 user:3 user:4")).isEqualTo("[null, null, null, \"c\"]");
            assertThat(run(server, "KEYS *")).isEqualTo("[\"user:4\"]");
        }
    }

    @Test
    void keysOfSeveralServersAreRemovedAtEach() throws IOException {
        try (RespClient node = client(mixed)) {
            List<String> keys = new ArrayList<>(List.of("user:1", "user:vip:1", "own"));
            for (int i = 0; i < 20; i++) {
                keys.add("shard:" + i);
            }
            for (String key : keys) {
                assertThat(node.run("SET " + key + " x")).isEqualTo("+OK");
            }
            String all = " " + String.join(" ", keys);
            assertThat(node.run("EXISTS" + all + " none")).isEqualTo(":" + keys.size());
            assertThat(node.run("UNLINK" + all + " none")).isEqualTo(":" + keys.size());
            assertThat(node.run("EXISTS" + all)).isEqualTo(":0");
            for (RealRedis one : List.of(server, special, shards.get(0), shards.get(1))) {
                assertThat(run(one, "DBSIZE")).isEqualTo(":0");
            }
        }
    }

    @Test
    void transactionsRunAtTheServer() throws IOException {
        try (RespClient node = client(mixed)) {
            assertThat(node.run("SET user:n 1")).isEqualTo("+OK");
            assertThat(node.run("GET user:n")).isEqualTo("\"1\"");
            assertThat(node.run("MULTI")).isEqualTo("+OK");
            for (String command : List.of("INCR user:n", "MSET user:a 1 user:b 2", "GET user:n", "LPUSH user:n x", "EXPIRE user:a 100")) {
                assertThat(node.run(command)).isEqualTo("+QUEUED");
            }
            assertThat(run(server, "GET user:n")).isEqualTo("\"1\"");
            assertThat(node.run("EXEC")).matches("\\[:2, \\+OK, \"2\", -WRONGTYPE.*, :1]");
            assertThat(node.run("GET user:n")).isEqualTo("\"2\"");
            assertThat(run(server, "MGET user:n user:a user:b")).isEqualTo("[\"2\", \"1\", \"2\"]");
            node.run("MULTI");
            node.run("SET user:n 3");
            assertThat(node.run("DISCARD")).isEqualTo("+OK");
            assertThat(node.run("GET user:n")).isEqualTo("\"2\"");
        }
    }

    /** Lock libraries take a lock by SET, and give it back by a script. */
    @Test
    void scriptsRunAtTheServerThatHasTheirKeys() throws IOException {
        String text = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.call('DEL', KEYS[1]) end return 0";
        try (RespClient node = client(mixed)) {
            assertThat(node.run("SET user:lock ada NX PX 30000")).isEqualTo("+OK");
            assertThat(node.run("GET user:lock")).isEqualTo("\"ada\"");
            assertThat(node.ask("EVAL", text, "1", "user:lock", "bob")).isEqualTo(":0");
            String hash = node.ask("SCRIPT", "LOAD", text).replace("\"", "");
            assertThat(run(server, "SCRIPT FLUSH")).isEqualTo("+OK");
            assertThat(node.ask("EVALSHA", hash, "1", "user:lock", "ada")).isEqualTo(":1");
            assertThat(node.run("GET user:lock")).isEqualTo("null");
            node.run("MULTI");
            node.run("SET user:lock ada");
            assertThat(node.ask("EVALSHA", hash, "1", "user:lock", "ada")).isEqualTo("+QUEUED");
            assertThat(node.run("EXEC")).isEqualTo("[+OK, :1]");
            assertThat(run(server, "DBSIZE")).isEqualTo(":0");
        }
    }

    @Test
    void transactionsInAClusterGoWhereTheirKeysAre() throws IOException {
        try (RespClient node = client(mixed)) {
            for (int i = 0; i < 10; i++) {
                node.run("MULTI");
                node.run("SET shard:{" + i + "}a 1");
                node.run("SET shard:{" + i + "}b 2");
                assertThat(node.run("EXEC")).isEqualTo("[+OK, +OK]");
                assertThat(node.run("MGET shard:{" + i + "}a shard:{" + i + "}b")).isEqualTo("[\"1\", \"2\"]");
            }
            node.run("MULTI");
            node.run("SET shard:{1}a 3");
            node.run("SET shard:{2}a 3");
            assertThat(node.run("EXEC")).startsWith("-EXECABORT nothing was done: another server has the values of some keys (sources), so this is not possible with keys in several slots");
            assertThat(node.run("GET shard:{1}a")).isEqualTo("\"1\"");
        }
    }

    @Test
    void transactionsOfSeveralServersDoNothing() throws IOException {
        try (RespClient node = client(mixed)) {
            for (String other : List.of("SET own 1", "SET user:vip:1 1", "SELECT 1", "PUBLISH a b")) {
                node.run("MULTI");
                assertThat(node.run("SET user:1 1")).isEqualTo("+QUEUED");
                node.run(other);
                assertThat(node.run("EXEC")).as(other).startsWith("-EXECABORT nothing was done: another server has the values");
                assertThat(node.run("EXISTS user:1 user:vip:1 own")).isEqualTo(":0");
            }
            node.run("SELECT 1");
            node.run("MULTI");
            node.run("SELECT 0");
            node.run("SET user:1 1");
            assertThat(node.run("EXEC")).startsWith("[+OK, " + REFUSAL);
        }
    }

    /** Spring removes what KEYS returns, Symfony and Rails what SCAN returns. */
    @Test
    void keysAreListedWhereverTheyAre() throws IOException {
        try (RespClient node = client(mixed)) {
            TreeSet<String> keys = new TreeSet<>();
            for (int i = 0; i < 50; i++) {
                for (String prefix : List.of("user:", "user:vip:", "shard:", "own:", "use")) {
                    assertThat(node.run("SET " + prefix + i + " x")).isEqualTo("+OK");
                    keys.add(prefix + i);
                }
            }
            run(server, "SET hidden x");
            run(server, "SET user:vip:hidden x");
            for (String prefix : List.of("", "u", "user:", "user:1", "user:vip:", "shard:", "own:", "none")) {
                TreeSet<String> wanted = new TreeSet<>(keys.stream().filter(key -> key.startsWith(prefix)).toList());
                assertThat(list(node.run("KEYS " + prefix + "*"))).as(prefix).isEqualTo(wanted);
                for (String options : List.of("", " COUNT 1000")) {
                    assertThat(scan(node, " MATCH " + prefix + "*" + options)).as(prefix).containsExactlyInAnyOrderElementsOf(wanted);
                }
            }
            assertThat(scan(node, "")).containsExactlyInAnyOrderElementsOf(keys);
            assertThat(scan(node, " TYPE hash")).isEmpty();
            assertThat(list(node.run("KEYS *:1"))).containsExactly("own:1", "shard:1", "user:1", "user:vip:1");
            assertThat(node.run("KEYS rates/*")).startsWith(REFUSAL + "with 'keys': an HTTP service");
            assertThat(node.run("DEL " + String.join(" ", list(node.run("KEYS *"))))).isEqualTo(":" + keys.size());
            assertThat(node.run("KEYS *")).isEqualTo("[]");
            assertThat(run(server, "DBSIZE")).isEqualTo(":2");
        }
    }

    @Test
    void aDatabaseIsOnlyEmptiedIfThatRemovesWhatItShows() throws IOException {
        try (RespClient node = client(mixed)) {
            node.run("SET user:1 x");
            node.run("SET own x");
            for (String command : List.of("FLUSHDB", "FLUSHALL", "FLUSHDB ASYNC", "SWAPDB 0 1")) {
                assertThat(node.run(command)).as(command).startsWith(REFUSAL);
            }
            assertThat(mixed.client(0).call("DELETE", "/v1/entries?prefix=user:", new byte[0]).statusCode()).isEqualTo(409);
            assertThatThrownBy(() -> mixed.node(0).cache().removeAll("user:1")).isInstanceOf(SourceKeyException.class).hasMessageContaining("nothing was removed");
            assertThat(node.run("EXISTS user:1 own")).isEqualTo(":2");
            node.run("SELECT 1");
            node.run("SET own x");
            assertThat(node.run("FLUSHDB")).isEqualTo("+OK");
            assertThat(node.run("DBSIZE")).isEqualTo(":0");
            node.run("SELECT 0");
            assertThat(node.run("DEL user:1 own")).isEqualTo(":2");
        }
    }

    @Test
    void aServerBehindAllKeysIsEmptied() throws IOException {
        try (RespClient node = client(whole)) {
            for (String command : List.of("FLUSHDB", "FLUSHALL", "FLUSHDB ASYNC")) {
                assertThat(node.run("MSET a 1 b 2")).isEqualTo("+OK");
                assertThat(node.run("GET a")).isEqualTo("\"1\"");
                assertThat(node.run("DBSIZE")).isEqualTo(":2");
                assertThat(node.run("RANDOMKEY")).matches("\"[ab]\"");
                assertThat(node.run("FLUSHDB WRONG")).startsWith("-ERR syntax");
                assertThat(node.run("DBSIZE")).isEqualTo(":2");
                assertThat(node.run(command)).isEqualTo("+OK");
                assertThat(node.run("GET a")).isEqualTo("null");
                assertThat(run(behindAll, "DBSIZE")).isEqualTo(":0");
            }
        }
    }
}
