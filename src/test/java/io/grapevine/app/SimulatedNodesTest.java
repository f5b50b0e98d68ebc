package io.grapevine.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.base.Deadlines;
import io.grapevine.cache.CacheSettings;
import io.grapevine.cache.WriteOptions;
import io.grapevine.config.NodeConfig;
import io.grapevine.node.Node;
import io.grapevine.node.NodeSettings;
import io.grapevine.node.Staleness;
import io.grapevine.testkit.InMemoryCluster;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import io.grapevine.tools.sim.SimulatedNodes;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Checks that simulated nodes are configured as real ones are. */
final class SimulatedNodesTest {

    @Test
    void theirSettingsAreThoseOfTheDefaultConfig() {
        // With a fixed port, a founder would first listen for its former peers. MembershipOperatorLaws covers that.
        NodeConfig config = NodeConfig.builder("node")
                .cluster(SimulatedNodes.CLUSTER)
                .gossip("10.0.0.1", 0)
                .build();
        Address address = new Address("10.0.0.1", 7946);
        NodeSettings simulated =
                SimulatedNodes.settings("node", address, config.cache().maxBytes());

        assertThat(simulated)
                .usingRecursiveComparison()
                .isEqualTo(PartSettings.node(config, address, simulated.http(), 0));
    }

    @Test
    void aNodeWithoutADriverHoldsRepliesAndKeepsALease() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        Member writer = cluster.start(3).get(0);
        cluster.run(20 * SimulatedCluster.SECOND);

        writer.put("key", "value");
        assertThat(holdsReply(writer.node())).isTrue();

        cluster.run(10 * SimulatedCluster.SECOND);
        assertThat(holdsReply(writer.node())).isFalse();
        assertThat(writer.node().staleness().forAnswers(cluster.now())).isEqualTo(Staleness.FRESH);
    }

    @Test
    void aNodeWithADriverHoldsRepliesAndLosesItsLeaseWhenCutOff() {
        InMemoryCluster cluster = new InMemoryCluster(1, 3, 1 << 20, new CacheSettings(1_024, WriteOptions.FOREVER));
        cluster.run(Duration.ofSeconds(20));

        cluster.cache(0).put(new byte[] {'k'}, new byte[1], WriteOptions.DEFAULT);
        cluster.driver(0).run((node, now) -> assertThat(holdsReply(node)).isTrue());

        cluster.run(Duration.ofSeconds(10));
        cluster.driver(0).run((node, now) -> assertThat(holdsReply(node)).isFalse());
        assertThat(staleness(cluster)).isEqualTo(Staleness.FRESH);

        cluster.isolate(0);
        cluster.run(Duration.ofSeconds(1));
        assertThat(staleness(cluster).isStale()).isTrue();
    }

    private static boolean holdsReply(Node node) {
        return node.replication().replies().oldestNanos() != Deadlines.NEVER;
    }

    private static Staleness staleness(InMemoryCluster cluster) {
        return cluster.driver(0).staleness().at(cluster.driver(0).nanos());
    }
}
