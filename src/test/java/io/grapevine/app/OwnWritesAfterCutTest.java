package io.grapevine.app;

import static io.grapevine.testkit.Patience.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.CacheEntry;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.DistantNodes;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Slow;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/** A node without a leader refuses to read a strong key whose write it has acknowledged, but not applied. */
@Slow
final class OwnWritesAfterCutTest {

    /** It makes replies so long that they do not share a connection with the log. */
    private static final String PADDING = "x".repeat(40_000);

    private static final String OLD = "{\"state\":\"old\",\"padding\":\"" + PADDING + "\"}";
    private static final int CONGESTED_BYTES = 300_000;

    @Test
    void refusesOnlyTheKeysWhoseWritesItLacks() {
        List<Integer> ports = Ports.free(6);
        List<Integer> advertised = ports.subList(3, 6);
        try (DistantNodes network = new DistantNodes(ports.subList(0, 3), advertised, 0);
                Cluster cluster = Cluster.empty(3)) {
            for (int index : List.of(0, 1, 2)) {
                cluster.start(config -> {
                    config.gossip().put("advertise", "127.0.0.1:" + advertised.get(index));
                    config.strong().putArray("keys").add("s:");
                    return config.withRedis().gossipPort(ports.get(index)).seeds(advertised);
                });
            }
            cluster.awaitReady();
            soon().until(() -> cluster.client(0).metric("grapevine_strong_failure_tolerance") == 1);
            int index =
                    cluster.client(0).cluster().at("/strong/leader").asText().equals("node-1") ? 1 : 0;
            NodeClient follower = cluster.client(index);
            for (String key : List.of("s:http", "s:redis", "s:other")) {
                follower.must("PUT", "/v1/entries/" + key, OLD.getBytes(UTF_8), "Content-Type", "application/json");
            }
            soon().until(() -> cluster.node(index).cache().get("s:other") != null);

            network.congest(index, CONGESTED_BYTES);
            cluster.client(2).put("s:large", "x".repeat(2 * CONGESTED_BYTES));
            NodeClient.Answer patched = follower.must(
                    "PATCH",
                    "/v1/entries/s:http",
                    "{\"state\":\"new\"}".getBytes(UTF_8),
                    "Content-Type",
                    "application/merge-patch+json");
            assertThat(patched.statusCode()).isEqualTo(204);
            try (Jedis redis =
                    new Jedis("127.0.0.1", cluster.node(index).redis().port(), Patience.MILLIS)) {
                assertThat(redis.setGet("s:redis", "new")).contains(PADDING);
            }
            cutOffFromLeader(network, index, follower);

            for (String path : List.of("/v1/entries/s:http", "/v1/entries/s:redis", "/cache/s:http")) {
                assertThat(follower.must("GET", path, new byte[0]).statusCode())
                        .as(path)
                        .isEqualTo(503);
            }
            assertThat(follower.getEntry("s:other").header("Grapevine-Stale")).isEqualTo("true");
            assertThat(follower.getEntry("s:other").statusCode()).isEqualTo(200);
            byte[] batch = "{\"entries\":[{\"key\":\"s:http\"},{\"key\":\"s:other\"}]}".getBytes(UTF_8);
            assertThat(new String(follower.must("POST", "/v1/batch/get", batch).body(), UTF_8))
                    .containsSubsequence("s:http", "\"status\":503", "s:other", "\"status\":200");

            network.heal();
            soon().untilAsserted(() -> assertThat(cluster.node(index).cache().get("s:redis"))
                    .extracting(CacheEntry::text)
                    .isEqualTo("new"));
            cutOffFromLeader(network, index, follower);
            assertThat(follower.get("s:redis")).as("it has the write now").isEqualTo("new");

            network.heal();
            soon().until(() -> follower.getEntry("s:other").header("Grapevine-Stale") == null);
            network.congest(index, CONGESTED_BYTES);
            cluster.client(2).put("s:large", "y".repeat(2 * CONGESTED_BYTES));
            try (Jedis redis =
                    new Jedis("127.0.0.1", cluster.node(index).redis().port(), Patience.MILLIS)) {
                assertThat(redis.eval("return redis.call('GETDEL', 's:other')")).isEqualTo(OLD);
            }
            cutOffFromLeader(network, index, follower);
            assertThat(follower.getEntry("s:other").statusCode())
                    .as("after a script without KEYS")
                    .isEqualTo(503);
            byte[] mixed = "{\"entries\":[{\"key\":\"s:other\"},{\"key\":\"merged\"}]}".getBytes(UTF_8);
            assertThat(new String(follower.must("POST", "/v1/batch/get", mixed).body(), UTF_8))
                    .containsSubsequence("s:other", "\"status\":503", "merged", "\"status\":404");
        }
    }

    private static void cutOffFromLeader(DistantNodes network, int index, NodeClient follower) {
        network.cut((from, to) -> false, node -> node == index);
        soon().until(() -> !follower.cluster().at("/strong/leader").isTextual());
    }
}
