package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.replication.Replication;
import io.grapevine.replication.ReplicationLag;
import io.grapevine.testkit.Slow;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How far a node reports its peers to be behind. */
final class LagScenario {

    private final SimulatedCluster cluster = new SimulatedCluster(31);

    private ReplicationLag lag(Member at, Member of) {
        for (Replication.Queue queue : at.node().view(cluster.now()).queues()) {
            if (queue.name().equals(of.name)) {
                return queue.lag();
            }
        }
        return new ReplicationLag(-1, -1);
    }

    private boolean nobodyIsBehind() {
        return cluster.members.stream().allMatch(at ->
                at.node().view(cluster.now()).queues().stream().allMatch(queue -> queue.lag().dots() == 0));
    }

    private void begin(int count) {
        cluster.start(count);
        cluster.await("all ready and equal", 60 * SECOND, () -> cluster.allReady() && cluster.equal());
        cluster.run(5 * SECOND);
    }

    @Test
    void partitionedPeerIsBehindUntilThePartitionHeals() {
        begin(3);
        Member a = cluster.members.get(0);
        Member c = cluster.members.get(2);
        assertThat(nobodyIsBehind()).isTrue();
        cluster.open = (from, to) -> from != c && to != c;
        for (int i = 0; i < 10; i++) {
            a.put("k" + i, "v");
        }
        cluster.run(2 * SECOND);
        assertThat(lag(a, c).dots()).isEqualTo(10);
        assertThat(lag(a, c).nanos()).isBetween(2 * SECOND, 2 * SECOND + 10 * MILLI);
        assertThat(lag(a, cluster.members.get(1))).isEqualTo(new ReplicationLag(0, 0));
        cluster.open = (from, to) -> true;
        cluster.await("it has caught up, and they know", 10 * SECOND, this::nobodyIsBehind);
        assertThat(cluster.equal()).isTrue();
    }

    /** Above 16 members, nobody sends to all others. */
    @Slow
    @Test
    void inALargeClusterOnlyAPausedNodeIsFarBehindUntilItCaughtUp() {
        begin(24);
        long longest = 0;
        for (int round = 0; round < 100; round++) {
            for (int i = 0; i < 5; i++) {
                cluster.members.get((7 * round + i) % 24).put("k" + round + "-" + i, "v");
            }
            // The first look comes while the writes are on their way, because later a lag is left only by chance.
            cluster.run(round == 0 ? MILLI / 10 : 100 * MILLI);
            for (Member at : cluster.members) {
                for (Replication.Queue queue : at.node().view(cluster.now()).queues()) {
                    longest = Math.max(longest, queue.lag().nanos());
                }
            }
        }
        assertThat(longest).isBetween(1L, 2 * SECOND);

        Member sleeper = cluster.members.get(7);
        sleeper.pause(3 * SECOND);
        for (int i = 0; i < 50; i++) {
            cluster.members.get(20).put("k" + i, "v");
        }
        cluster.run(3 * SECOND - MILLI);
        List<Member> others = cluster.members.stream().filter(member -> member != sleeper).toList();
        cluster.await("somebody hears how far it is behind", SECOND, () -> others.stream()
                .anyMatch(other -> lag(other, sleeper).dots() > 10 && lag(other, sleeper).nanos() > SECOND));
        // The views of all nodes are too expensive to build after each event.
        for (int tenths = 0; tenths < 2_400 && !nobodyIsBehind(); tenths++) {
            cluster.run(100 * MILLI);
        }
        assertThat(nobodyIsBehind()).as("it has caught up, and all know").isTrue();
    }
}
