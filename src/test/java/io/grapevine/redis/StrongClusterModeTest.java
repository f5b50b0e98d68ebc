package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.HostAndPort;

/** Tests that nodes in cluster mode send clients to the leader. Without named voters, the nodes choose them by themselves. */
@Slow
final class StrongClusterModeTest {

    @AutoClose
    private static final Cluster CLUSTER = Cluster.of(3, config -> {
        config.withRedis().redis().put("cluster", true).putArray("oneWriter").add("bull:");
        return config;
    });

    @Test
    void sendsClientsToTheNodeThatWrites() throws IOException {
        int primary = -1;
        for (int i = 0; i < 3; i++) {
            try (RespClient client = new RespClient(CLUSTER.node(i).redis().port())) {
                await().atMost(Patience.TIME).until(() -> client.run("CLUSTER NODES").split("connected", -1).length == 4);
                await().atMost(Patience.TIME).until(() -> !client.run("TYPE bull:x").startsWith("-TRYAGAIN"));
                String answer = client.run("INCR bull:x");
                primary = answer.startsWith("-MOVED") ? primary : i;
            }
        }
        assertThat(primary).isNotNegative();
        for (int i = 0; i < 3; i++) {
            try (RespClient client = new RespClient(CLUSTER.node(i).redis().port())) {
                String expected = "-MOVED " + client.run("CLUSTER KEYSLOT bull:x").substring(1) + " 127.0.0.1:" + CLUSTER.node(primary).redis().port();
                if (i != primary) {
                    await().atMost(Patience.TIME).until(() -> client.run("INCR bull:x").equals(expected));
                }
                assertThat(client.run("SET other 1")).isEqualTo("+OK");
            }
        }
        int other = (primary + 1) % 3;
        try (var jedis = redis.clients.jedis.RedisClusterClient.create(new HostAndPort("127.0.0.1", CLUSTER.node(other).redis().port()))) {
            jedis.del("bull:jedis");
            assertThat(jedis.incr("bull:jedis")).isEqualTo(1);
            assertThat(jedis.incr("bull:jedis")).isEqualTo(2);
        }
        RedisClusterClient lettuce = RedisClusterClient.create("redis://127.0.0.1:" + CLUSTER.node(other).redis().port());
        try (StatefulRedisClusterConnection<String, String> connection = lettuce.connect()) {
            assertThat(connection.sync().incr("bull:lettuce")).isEqualTo(1);
            assertThat(connection.sync().incr("bull:lettuce")).isEqualTo(2);
        } finally {
            lettuce.shutdown(0, 1, TimeUnit.SECONDS);
        }
    }
}
