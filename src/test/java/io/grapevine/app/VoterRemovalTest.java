package io.grapevine.app;

import static io.grapevine.testkit.Patience.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Slow;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** {@code grapevine voters remove} against real nodes. */
@Slow
final class VoterRemovalTest {

    @Test
    void threeVotersWithDisksShrinkToOneOnlyByTheCommand(@TempDir Path directory) {
        try (OperatedCluster cluster = new OperatedCluster(directory, 3, config -> {
            OperatedCluster.strong(config);
            OperatedCluster.disk(config, directory);
        }).startAll(); Jedis redis = cluster.redis(1)) {
            cluster.awaitVoters();
            redis.incr("s:count");
            assertThat(cluster.run(1, "voters", "remove", "node-1", "node-2", "node-3")).startsWith("4 ").contains("would be left to vote");

            cluster.stop(3);
            cluster.stop(2);
            soon().untilAsserted(() -> assertThat(cluster.run(1, "cluster")).contains("missing: node-2, node-3", "grapevine recover"));
            assertThat(cluster.run(1, "doctor")).contains("missing: node-2, node-3.\n  Ask them first")
                    .containsOnlyOnce("grapevine recover");
            assertThat(new String(cluster.http(1).must("POST", "/v1/locks/report", new byte[0]).body(), UTF_8)).contains("grapevine recover", "loses");
            NodeClient.Answer pending = cluster.http(1).must("POST", "/v1/voters/remove?name=node-2&name=node-3&waitSeconds=1", new byte[0]);
            assertThat(pending.statusCode()).isEqualTo(503);
            assertThat(new String(pending.body(), UTF_8)).contains("not complete", "missing: node-2, node-3").doesNotContain("earlier release");

            cluster.startAll().awaitVoters();
            assertThat(cluster.run(2, "voters", "remove", "node-2", "node-3", "node-9")).isEqualTo("""
                    0 No member is named node-9.
                    These nodes have no vote, and can be stopped: node-2, node-3.
                    Voters: node-1
                    """);
            cluster.crash(2);
            cluster.crash(3);
            assertThat(redis.incr("s:count")).isEqualTo(2);
            assertThat(cluster.http(1).metric("grapevine_strong_generation")).isOne();
        }
    }

    @Test
    void succeedsWithoutALogAndRefusesBadArguments(@TempDir Path directory) {
        try (OperatedCluster cluster = new OperatedCluster(directory, 1, config -> {}).startAll()) {
            assertThat(cluster.run(1, "voters", "remove", "node-2")).isEqualTo("0 No member is named node-2.\n");
            assertThat(cluster.run(1, "voters", "remove")).startsWith("2 ").contains("at least one NODE");
            assertThat(cluster.run(1, "voters", "recover", "node-1")).startsWith("2 ").contains("takes no NODE");
            assertThat(cluster.run(1, "voters", "choose", "--confirm")).startsWith("2 ").contains("one NODE");
            assertThat(cluster.run(1, "voters", "choose")).startsWith("4 ").contains("no strong keys");
            for (String bad : new String[] {"remove", "remove?name=", "remove?name=a&waitSeconds=0", "choose?confirm=true", "choose?name=a&name=b"}) {
                assertThat(cluster.http(1).must("POST", "/v1/voters/" + bad, new byte[0]).statusCode()).as(bad).isEqualTo(400);
            }
        }
    }
}
