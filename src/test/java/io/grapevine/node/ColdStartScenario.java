package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which starting nodes wait for a warm-up. */
final class ColdStartScenario {

    private static Member withWarmUp(Member member) {
        member.node().lifecycle().coldStart().enable();
        return member;
    }

    private static SimulatedCluster runningCluster() {
        SimulatedCluster cluster = new SimulatedCluster(1);
        cluster.start(2);
        cluster.await("all ready", 15 * SECOND, cluster::allReady);
        return cluster;
    }

    @Test
    void aNodeThatJoinsAClusterInUseIsReadyOnlyAfterItsWarmUp() {
        SimulatedCluster cluster = runningCluster();
        cluster.members.get(0).put("k", "v");
        cluster.await("both have it", SECOND, cluster::equal);
        Member late = withWarmUp(cluster.join("late"));
        cluster.await("the warm-up is due", 15 * SECOND, () -> late.ready() || late.node().lifecycle().coldStart().phase() == ColdStart.Phase.WARMING_UP);
        cluster.run(5 * SECOND);
        assertThat(late.value("k")).isEqualTo("v");
        assertThat(late.node().readiness(cluster.now())).isEqualTo(new Readiness(false, ColdStart.REASON));
        late.node().lifecycle().coldStart().end();
        assertThat(late.ready()).isTrue();
    }

    @Test
    void aNodeThatJoinsAnEmptyClusterNeverWaits() {
        SimulatedCluster cluster = runningCluster();
        Member late = withWarmUp(cluster.join("late"));
        cluster.await("ready", 15 * SECOND, late::ready);
        late.put("k", "v");
        assertThat(late.ready()).isTrue();
    }

    /** As after a restart from snapshots. Nobody asks for readiness until all have heard that the others hold the entries. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void nodesThatStartTogetherWithEntriesDoNotWait(long seed) {
        SimulatedCluster cluster = new SimulatedCluster(seed);
        cluster.start(3).forEach(member -> withWarmUp(member).put(member.name, "v"));
        cluster.run(15 * SECOND);
        assertThat(cluster.members).allMatch(Member::ready);
    }
}
