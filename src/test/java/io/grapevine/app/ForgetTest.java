package io.grapevine.app;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.strong.StrongKeys;
import io.grapevine.protocol.MemberState;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Slow;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** {@code grapevine forget} against real nodes. */
@Slow
final class ForgetTest {

    private static OperatedCluster cluster(Path directory, int size, Consumer<ConfigText> change) {
        return new OperatedCluster(directory, size, change.andThen(OperatedCluster::impatient)).startAll();
    }

    /** Repeats the command, because a busy machine can make nodes suspect each other for a moment. */
    private static void expect(OperatedCluster cluster, String start, String... arguments) {
        soon().untilAsserted(() -> assertThat(cluster.run(1, arguments)).startsWith(start));
    }

    /** A starting node waits only for seeds at other addresses than its own. */
    private static void withThirdNodeAtAnotherAddress(ConfigText config) {
        ArrayNode seeds = config.gossip().withArrayProperty("seeds");
        seeds.set(2, seeds.get(2).asText().replace("127.0.0.1", "127.0.0.3"));
        if (config.name().equals("node-3")) {
            config.gossip().put("host", "127.0.0.3");
        }
    }

    private static List<String> voters(OperatedCluster cluster, int number) {
        return Objects.requireNonNull(StrongKeys.of(ByteKeyCache.of(cluster.node(number).cache())).view()).voters();
    }

    @Test
    void allMembersForgetADeadNodeWhichCanComeBackWithoutRevivingKeys(@TempDir Path directory) {
        Consumer<ConfigText> apart = ForgetTest::withThirdNodeAtAnotherAddress;
        try (OperatedCluster cluster = cluster(directory, 3, apart.andThen(config -> OperatedCluster.disk(config, directory)));
                Jedis redis = cluster.redis(1)) {
            assertThat(cluster.run(1, "forget", "node-9")).startsWith("3 grapevine: no member is named node-9");
            expect(cluster, "4 grapevine: node-3 is alive", "forget", "node-3");
            expect(cluster, "4 grapevine: node-1 is alive", "forget", "node-1", "--force");
            try (Jedis third = cluster.redis(3)) {
                third.set("deleted", "old");
                third.save();
            }
            soon().until(() -> redis.exists("deleted"));
            cluster.crash(3);
            cluster.awaitState(3, MemberState.DEAD);

            assertThat(cluster.run(1, "forget", "node-3")).isEqualTo("""
                    0 node-3 was forgotten by node-1, node-2.
                    Entries that have expired since it was lost stay expired, even if node-3 has renewed them. \
                    Remove the address of node-3 from gossip.seeds before the next restart.
                    """);
            cluster.awaitState(3, null);
            redis.del("deleted");
            redis.set("added", "new");

            try (Jedis third = cluster.startAll().redis(3)) {
                soon().untilAsserted(() -> assertThat(third.mget("deleted", "added")).containsExactly(null, "new"));
                assertThat(redis.exists("deleted")).isFalse();
            }
        }
    }

    @Test
    void aChosenVoterLosesItsVoteAndGetsItBackWhenItReturns(@TempDir Path directory) {
        Consumer<ConfigText> strong = OperatedCluster::strong;
        try (OperatedCluster cluster = cluster(directory, 3, strong.andThen(config -> OperatedCluster.disk(config, directory)));
                Jedis redis = cluster.redis(1)) {
            cluster.awaitVoters();
            redis.incr("s:count");
            cluster.crash(3);
            cluster.awaitState(3, MemberState.DEAD);
            soon().until(() -> cluster.http(1).metric("grapevine_strong_leader_known") == 1);

            assertThat(cluster.run(1, "forget", "node-3")).startsWith("0 ").contains("The voters are now node-1, node-2.", "add a third node");
            assertThat(redis.incr("s:count")).isEqualTo(2);
            assertThat(cluster.run(1, "doctor")).contains("voter-short: Strong keys have fewer than three voters").doesNotContain("node-3", "granted twice");

            try (Jedis third = cluster.startAll().redis(3)) {
                cluster.awaitVoters();
                assertThat(voters(cluster, 1)).containsExactly("node-1", "node-2", "node-3");
                assertThat(third.incr("s:count")).isEqualTo(3);
                assertThat(cluster.http(3).metric("grapevine_strong_generation")).isOne();
            }
        }
    }

    @Test
    void aNamedVoterStays(@TempDir Path directory) {
        try (OperatedCluster cluster = cluster(directory, 3, config -> config.voters("node-1", "node-2", "node-3"))) {
            soon().until(() -> cluster.http(1).call("PUT", "/v1/atomic/key", new byte[1]).statusCode() < 300);
            cluster.awaitVoters();
            cluster.crash(3);
            soon().untilAsserted(() -> assertThat(cluster.run(1, "doctor"))
                    .contains("member-down", "voter-short", "start a new node named node-3").doesNotContain("forget"));
            expect(cluster, "4 grapevine: node-3 is listed in strong.voters", "forget", "node-3", "--force");
        }
    }

    @Test
    void nothingIsForgottenWhileStrongKeysHaveNoLeader(@TempDir Path directory) {
        try (OperatedCluster cluster = cluster(directory, 3, OperatedCluster::strong)) {
            cluster.awaitVoters();
            cluster.crash(2);
            cluster.crash(3);
            cluster.awaitState(3, MemberState.DEAD);
            soon().until(() -> cluster.http(1).metric("grapevine_strong_leader_known") == 0);

            assertThat(cluster.run(1, "forget", "node-3", "--force")).startsWith("4 ").contains("no leader", "grapevine recover");
            assertThat(cluster.run(1, "doctor")).startsWith("8 no-majority (node-1): ")
                    .contains("no-leader (node-1): Strong keys have no leader: ");
        }
    }

    @Test
    void aMinorityForgetsOnlyWhenItIsForced(@TempDir Path directory) {
        try (OperatedCluster cluster = cluster(directory, 3, config -> {})) {
            cluster.crash(2);
            cluster.crash(3);
            cluster.awaitState(2, MemberState.DEAD);
            cluster.awaitState(3, MemberState.DEAD);

            assertThat(cluster.run(1, "doctor")).contains("Or node-1 is the isolated one", "First run 'grapevine doctor'");
            assertThat(cluster.run(1, "forget", "node-3")).startsWith("4 ").contains("only 1 of 3 members", "--force");
            assertThat(cluster.run(1, "forget", "node-3", "--force")).startsWith("0 node-3 was forgotten by node-1.");
            assertThat(cluster.run(1, "forget", "node-2")).startsWith("0 ");
            assertThat(cluster.run(1, "doctor")).startsWith("0 Checked 1 node, and found no problems.\n");
        }
    }
}
