package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A restart does not turn a minority into a majority ("Write acknowledgements" in docs/CONSISTENCY.md). */
final class MajorityTest {

    private final SimulatedCluster cluster = new SimulatedCluster(1);

    private List<Member> start(int count) {
        List<Member> members = cluster.start(count);
        cluster.await("all ready", 30 * SECOND, cluster::allReady);
        cluster.run(5 * SECOND);
        return members;
    }

    private Member restart(Member member) {
        member.crash();
        Member next = cluster.restart(member);
        cluster.run(10 * SECOND);
        return next;
    }

    private int majority(Member member) {
        return 1 + member.node().roster().majority().missing(Set.of());
    }

    private static List<Address> addresses(List<Member> members) {
        return members.stream()
                .map(member -> member.node().members().self().gossip())
                .toList();
    }

    @Test
    void aMinorityThatRestartsInAPartitionStaysAMinority() {
        List<Member> members = start(5);
        List<Member> others = members.subList(2, 5);
        cluster.open = (from, to) -> others.contains(from) == others.contains(to);
        cluster.run(30 * SECOND);
        Member restarted = restart(members.get(1));
        restarted.input((node, now) -> node.onSeeds(now, addresses(members), 0));
        assertThat(restarted.node().members().count()).isEqualTo(2);
        assertThat(majority(restarted)).isEqualTo(3);
    }

    @Test
    void aDisconnectedSeedStillCountsAfterARollingRestart() {
        List<Member> members = start(3);
        members.get(0).disconnect();
        cluster.run(5 * SECOND);
        Member last = restart(members.get(1));
        restart(members.get(2)).leave();
        cluster.run(5 * SECOND);
        assertThat(last.node().members().count()).isEqualTo(1);
        assertThat(majority(last)).isEqualTo(2);
    }

    @Test
    void aNodeThatCannotResolveItsSeedsIsNoMajority() {
        Member first = start(3).get(0);
        cluster.open = (from, to) -> false;
        cluster.setNamesKnown(false);
        Member restarted = restart(first);
        assertThat(majority(restarted)).isEqualTo(2);
        restarted.input((node, now) -> node.onSeeds(now, List.of(), 1));
        assertThat(majority(restarted)).isEqualTo(2);
    }

    @Test
    void aMemberWithANewAddressCountsOnce() {
        List<Member> members = start(3);
        members.get(2).crash();
        cluster.run(30 * SECOND);
        List<Address> seeds = new ArrayList<>(addresses(members));
        seeds.set(2, new Address("10.9.9.1", 7946));
        members.get(0).input((node, now) -> node.onSeeds(now, seeds, 0));
        assertThat(majority(members.get(0))).isEqualTo(2);
    }

    @Test
    void seedsThatHaveStoppedGracefullyDoNotCount() {
        List<Member> members = start(3);
        members.subList(1, 3).forEach(Member::leave);
        cluster.run(5 * SECOND);
        assertThat(majority(members.get(0))).isEqualTo(1);
    }

    /** The seed is a member already when it is resolved, so it never has to answer as a seed. */
    @Test
    void aForgottenSeedDoesNotCount() {
        Member first = start(1).get(0);
        Member second = start(1).get(0);
        first.input((node, now) -> node.onSeeds(now, List.of(), 0));
        first.input((node, now) -> node.onSeeds(now, addresses(List.of(first, second)), 0));
        second.crash();
        cluster.run(15 * SECOND);
        assertThat(majority(first)).isEqualTo(2);
        first.input((node, now) -> node.forgetMember(now, second.name));
        assertThat(majority(first)).isEqualTo(1);
    }

    @Test
    void localSeedsAtWhichNothingRunsDoNotCount() {
        cluster.setOneMachine(true);
        List<Member> members = start(3);
        members.forEach(Member::crash);
        assertThat(majority(restart(members.get(0)))).isEqualTo(1);
    }
}
