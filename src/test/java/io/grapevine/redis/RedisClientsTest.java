package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grapevine.redis.command.RedisSettings;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Shell;
import io.grapevine.testkit.Slow;
import io.lettuce.core.KeyScanCursor;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.ScanArgs;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.csc.CacheConfig;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.ScanParams;
import redis.clients.jedis.params.SetParams;

/** Tests that the clients people use can connect, and work as with Redis. */
@Slow
final class RedisClientsTest {

    @AutoClose
    private static final ServedRedis NODE = ServedRedis.start();

    @Test
    void worksWithJedis() {
        for (RedisProtocol protocol : List.of(RedisProtocol.RESP2, RedisProtocol.RESP3)) {
            DefaultJedisClientConfig config = DefaultJedisClientConfig.builder().timeoutMillis(Patience.MILLIS).protocol(protocol).clientName("shop").build();
            try (Jedis jedis = new Jedis(new HostAndPort("127.0.0.1", NODE.port()), config)) {
                jedis.flushAll();
                assertThat(jedis.set("jedis:a", "1", SetParams.setParams().nx().ex(100))).isEqualTo("OK");
                assertThat(jedis.set("jedis:a", "2", SetParams.setParams().nx())).isNull();
                assertThat(jedis.ttl("jedis:a")).isBetween(90L, 100L);
                assertThat(jedis.mget("jedis:a", "jedis:b")).containsExactly("1", null);
                Pipeline pipeline = jedis.pipelined();
                List<Response<String>> answers = new ArrayList<>();
                for (int i = 0; i < 1_000; i++) {
                    pipeline.set("jedis:" + i, "v" + i);
                    answers.add(pipeline.get("jedis:" + i));
                }
                pipeline.sync();
                assertThat(answers.get(999).get()).isEqualTo("v999");
                AbstractTransaction transaction = jedis.multi();
                Response<Long> removed = transaction.del("jedis:1", "jedis:2");
                transaction.exec();
                assertThat(removed.get()).isEqualTo(2);
                assertThat(jedis.scan(ScanParams.SCAN_POINTER_START, new ScanParams().match("jedis:99?").count(100_000)).getResult()).hasSize(10);
                assertThat(jedis.clientGetname()).isEqualTo("shop");
                assertThat(jedis.info("server")).contains("redis_version:");
                assertThatThrownBy(() -> jedis.bgrewriteaof()).isInstanceOf(JedisDataException.class).hasMessageContaining("not supported");
            }
        }
    }

    /** It asks for the version of the server, and wants 7.4. */
    @Test
    void worksWithTheCopiesOfJedis() {
        DefaultJedisClientConfig config = DefaultJedisClientConfig.builder().timeoutMillis(Patience.MILLIS).protocol(RedisProtocol.RESP3).build();
        HostAndPort node = new HostAndPort("127.0.0.1", NODE.port());
        CacheConfig copies = CacheConfig.builder().maxSize(100).build();
        try (UnifiedJedis copying = redis.clients.jedis.RedisClient.builder().hostAndPort(node).clientConfig(config).cacheConfig(copies).build();
                Jedis writer = new Jedis(node.getHost(), node.getPort(), Patience.MILLIS)) {
            writer.set("copied", "1");
            assertThat(copying.get("copied")).isEqualTo("1");
            assertThat(copying.get("copied")).isEqualTo("1");
            assertThat(copying.getCache().getSize()).isEqualTo(1);
            writer.set("copied", "2");
            await().atMost(Patience.TIME).until(() -> copying.get("copied").equals("2"));
        }
    }

    @Test
    void worksWithLettuce() throws Exception {
        RedisClient client = RedisClient.create("redis://127.0.0.1:" + NODE.port());
        try (StatefulRedisConnection<String, String> connection = client.connect()) {
            RedisCommands<String, String> commands = connection.sync();
            assertThat(commands.set("lettuce:a", "1", SetArgs.Builder.px(100_000))).isEqualTo("OK");
            assertThat(commands.setGet("lettuce:a", "2")).isEqualTo("1");
            assertThat(commands.getdel("lettuce:a")).isEqualTo("2");
            commands.multi();
            commands.set("lettuce:b", "3");
            commands.get("lettuce:b");
            assertThat(commands.exec().<String>get(1)).isEqualTo("3");
            List<RedisFuture<String>> many = new ArrayList<>();
            for (int i = 0; i < 1_000; i++) {
                many.add(connection.async().set("lettuce:" + i, "v"));
            }
            for (RedisFuture<String> one : many) {
                assertThat(one.get(Patience.SECONDS, TimeUnit.SECONDS)).isEqualTo("OK");
            }
            int found = 0;
            KeyScanCursor<String> cursor = commands.scan(ScanArgs.Builder.matches("lettuce:*").limit(100));
            for (found += cursor.getKeys().size(); !cursor.isFinished(); found += cursor.getKeys().size()) {
                cursor = commands.scan(cursor, ScanArgs.Builder.matches("lettuce:*").limit(100));
            }
            assertThat(found).isEqualTo(1_001);
            assertThat(commands.commandCount()).isGreaterThan(50);
        } finally {
            client.shutdown(0, 1, TimeUnit.SECONDS);
        }
    }

    @Test
    void tellsClientsOfAClusterTheAdvertisedAddress() throws IOException {
        RedisSettings settings = new RedisSettings("127.0.0.1", 0).withCluster(true);
        try (ServedRedis node = ServedRedis.start(settings.withAdvertised("redis.example", 30_001)); RespClient client = node.client()) {
            for (String command : List.of("CLUSTER SLOTS", "CLUSTER SHARDS", "CLUSTER NODES")) {
                assertThat(client.run(command)).contains("redis.example").contains("30001").doesNotContain("127.0.0.1");
            }
        }
        try (ServedRedis node = ServedRedis.start(settings.withAdvertised("10.0.0.7", 0)); RespClient client = node.client()) {
            assertThat(client.run("CLUSTER NODES")).contains(" 10.0.0.7:" + node.port() + "@");
        }
    }

    /** A node answers as a cluster of one shard, if its config says so. Keys of one command need not belong together. */
    @Test
    void worksWithClientsOfAClusterOfRedis() throws IOException {
        try (ServedRedis node = ServedRedis.start(new RedisSettings("127.0.0.1", 0).withCluster(true))) {
            try (var jedis = redis.clients.jedis.RedisClusterClient.create(new HostAndPort("127.0.0.1", node.port()))) {
                assertThat(jedis.set("jedis", "1")).isEqualTo("OK");
                assertThat(jedis.mget("{a}jedis", "{a}other")).containsExactly(null, null);
                assertThat(jedis.get("jedis")).isEqualTo("1");
            }
            RedisClusterClient lettuce = RedisClusterClient.create("redis://127.0.0.1:" + node.port());
            try (StatefulRedisClusterConnection<String, String> connection = lettuce.connect()) {
                assertThat(connection.sync().mset(Map.of("a", "1", "b", "2", "c", "3"))).isEqualTo("OK");
                assertThat(connection.sync().del("a", "b", "c")).isEqualTo(3);
                assertThat(connection.getPartitions()).hasSize(1);
            } finally {
                lettuce.shutdown(0, 1, TimeUnit.SECONDS);
            }
            try (RespClient client = node.client()) {
                assertThat(client.run("CLUSTER KEYSLOT {user1000}.following")).isEqualTo(client.run("CLUSTER KEYSLOT user1000")).isEqualTo(":3443");
                assertThat(client.run("CLUSTER KEYSLOT 123456789")).isEqualTo(":12739");
                client.run("MSET {x}a 1 {x}b 2 y 3");
                String slot = client.run("CLUSTER KEYSLOT x").substring(1);
                assertThat(client.run("CLUSTER COUNTKEYSINSLOT " + slot)).isEqualTo(":2");
                assertThat(client.run("CLUSTER GETKEYSINSLOT " + slot + " 1")).matches("\\[\"\\{x}[ab]\"]");
                assertThat(client.run("CLUSTER GETKEYSINSLOT 16384 1")).isEqualTo("-ERR Invalid slot or number of keys");
                assertThat(client.run("CLUSTER SHARDS")).contains("\"master\"");
                assertThat(client.run("WAITAOF 0 0 0")).as("Redisson's locks").isEqualTo("[:0, :0]");
                assertThat(client.run("WAITAOF 1 0 0")).startsWith("-ERR WAITAOF cannot be used");
                assertThat(client.run("INFO cluster")).contains("cluster_enabled:1");
                assertThat(List.of(client.run("READONLY"), client.run("ASKING"), client.run("SELECT 1"))).containsOnly("+OK");
            }
        }
    }

    private static String cli(String input, String... arguments) {
        List<String> command = new ArrayList<>(List.of("redis-cli", "-p", Integer.toString(NODE.port())));
        command.addAll(List.of(arguments));
        return Shell.feed(input, command.toArray(String[]::new));
    }

    @Test
    void worksWithTheCommandLineOfRedis() {
        RealRedis.require("redis-cli");
        assertThat(cli("", "set", "cli:a", "hello")).isEqualTo("OK\n");
        assertThat(cli("", "-3", "get", "cli:a")).isEqualTo("hello\n");
        assertThat(cli("multi\nset cli:b 1\nget cli:b\nexec\n")).isEqualTo("OK\nQUEUED\nQUEUED\nOK\n1\n");
        assertThat(cli("", "--scan", "--pattern", "cli:*").lines()).containsExactlyInAnyOrder("cli:a", "cli:b");
        assertThat(cli("SET cli:pipe 1\r\n".repeat(1_000), "--pipe")).contains("errors: 0, replies: 1000");
        assertThat(cli("", "--bigkeys")).contains("Biggest string found");
    }

    @Test
    void worksWithTheBenchmarkOfRedis() {
        RealRedis.require("redis-benchmark");
        String report = Shell.run("redis-benchmark", "-p", Integer.toString(NODE.port()), "-n", "5000", "-P", "16", "--csv", "-t", "ping,set,get,mset");
        assertThat(report).contains("\"SET\",", "\"GET\",", "\"MSET (10 keys)\",");
    }
}
