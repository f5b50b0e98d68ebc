package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.grapevine.cache.LockHolder;
import io.grapevine.cache.LockResult;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests how programs and operators find the leader of the strong keys. */
@Slow
final class StrongLeaderViewTest {

    private static final String LOCK = "/v1/locks/redis.oneWriter%2Fq:";

    private static ConfigText strong(ConfigText given) {
        ConfigText config = given.withRedis();
        config.redis().putArray("strong").add("q:").add("r:");
        return config;
    }

    private static LockResult lock(Cluster cluster, int node, String prefix) {
        return cluster.node(node).cache().locks().get("redis.oneWriter/" + prefix).toCompletableFuture().join();
    }

    private static void write(Cluster cluster, int node) throws IOException {
        try (RespClient client = new RespClient(cluster.node(node).redis().port())) {
            Patience.soon().until(() -> client.run("SET q:a 1").equals("+OK"));
        }
    }

    @Test
    void showsEachLeaderAsTheHolderOfALockWithAHigherToken() throws IOException {
        try (Cluster cluster = Cluster.of(3, config -> strong(config).voters("node-1", "node-2", "node-3"))) {
            write(cluster, 0);
            LockHolder first = lock(cluster, 0, "q:").held();
            int leader = first.holder().charAt("node-".length()) - '1';
            NodeClient http = cluster.client(0);
            assertThat(first.holder()).isEqualTo(cluster.node(leader).name() + " " + cluster.client(leader).origin());
            assertThat(http.json(LOCK).get("holder").asText()).isEqualTo(first.holder());
            assertThat(http.json(LOCK).get("ttl").asDouble()).isPositive();
            assertThat(lock(cluster, 0, "other:").status()).isEqualTo(LockResult.Status.NOT_HELD);
            assertThat(http.json("/v1/locks").findValuesAsText("name")).containsExactly("redis.oneWriter/q:", "redis.oneWriter/r:");
            assertThat(http.json("/v1/locks?limit=1").get("next").asText()).isEqualTo("redis.oneWriter/q:");
            assertThat(http.json("/v1/locks?after=redis.oneWriter%2Fq:").findValuesAsText("name")).containsExactly("redis.oneWriter/r:");
            assertThat(http.json("/v1/locks?prefix=x").get("locks")).isEmpty();

            JsonNode strong = http.cluster().get("strong");
            assertThat(strong.get("prefixes")).hasToString("[\"q:\",\"r:\"]");
            assertThat(strong.get("voters")).hasToString("[\"node-1\",\"node-2\",\"node-3\"]");
            assertThat(strong.get("leader").asText()).isEqualTo(cluster.node(leader).name());
            assertThat(strong.get("generation").asLong()).isEqualTo(1);
            assertThat(strong.get("term").asLong()).isPositive();
            assertThat(strong.get("appliedIndex").asLong()).isPositive();

            int survivor = (leader + 1) % 3;
            Cluster.result(cluster.node(leader).close());
            write(cluster, survivor);
            LockHolder second = lock(cluster, survivor, "q:").held();
            assertThat(second.holder()).isNotEqualTo(first.holder());
            assertThat(second.token()).isGreaterThan(first.token());

            Cluster.result(cluster.node((leader + 2) % 3).close());
            Patience.soon().until(() -> lock(cluster, survivor, "q:").status() == LockResult.Status.NOT_HELD);
            assertThat(cluster.client(survivor).must("GET", LOCK, new byte[0]).statusCode()).isEqualTo(404);
            assertThat(cluster.client(survivor).cluster().at("/strong/leader").isNull()).isTrue();
        }
    }

    @Test
    void showsTheLeaderWithoutNamedVoters() throws IOException {
        try (Cluster cluster = Cluster.of(1, StrongLeaderViewTest::strong)) {
            write(cluster, 0);
            assertThat(cluster.client(0).json(LOCK).get("holder").asText()).startsWith("node-1 ");
            assertThat(cluster.client(0).must("GET", "/v1/locks/other", new byte[0]).statusCode()).isEqualTo(404);
        }
    }

    @Test
    void showsNothingWithoutStrongKeys() {
        try (Cluster cluster = Cluster.of(1, config -> config)) {
            assertThat(cluster.client(0).cluster().has("strong")).isFalse();
        }
    }
}
