package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.roster.RosterSettings;
import io.grapevine.roster.Row;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When a cluster forgets a member, and what its roster costs. {@code MembershipScenario} covers majorities. */
final class RosterScenario {

    private static final long FORGET_AFTER = 180 * SECOND;

    private long forgetAfterNanos = FORGET_AFTER;
    private final SimulatedCluster cluster = new SimulatedCluster(
            1,
            given -> SimulatedCluster.withMaxBytes(given, 1 << 20)
                    .withRoster(new RosterSettings(forgetAfterNanos, false, false)));

    private List<Member> start(int count) {
        List<Member> members = new ArrayList<>(cluster.start(count));
        cluster.await("all ready", 30 * SECOND, cluster::allReady);
        cluster.run(10 * SECOND);
        return members;
    }

    private static List<String> absentAt(Member member) {
        return member.node().roster().absentNames();
    }

    @Test
    void onlyTheMajorityForgetsAndAForgottenNodeCanReturn() {
        List<Member> members = start(4);
        Member away = members.get(3);
        cluster.open = (from, to) -> from != away && to != away;
        cluster.run(FORGET_AFTER);
        assertThat(absentAt(members.get(1))).containsExactly(away.name);
        cluster.run(60 * SECOND);
        assertThat(absentAt(members.get(1))).isEmpty();
        assertThat(members.get(1).events)
                .filteredOn(event -> event.kind().equals("absence-ended"))
                .hasSize(1);
        assertThat(absentAt(away)).hasSize(3);

        cluster.open = (from, to) -> true;
        cluster.run(60 * SECOND);
        assertThat(away.node().roster().rows()).hasSize(4).allMatch(row -> row.votes() && row.mayHoldData());
    }

    @Test
    void restartsDoNotResetTheAgeOfAnAbsence() {
        List<Member> members = start(4);
        members.remove(3).crash();
        for (int round = 0; round < 3; round++) {
            cluster.run(3 * FORGET_AFTER / 4);
            members.replaceAll(member -> {
                member.crash();
                Member next = cluster.restart(member);
                cluster.await("ready", 30 * SECOND, next::ready);
                return next;
            });
            assertThat(absentAt(members.get(0))).hasSize(round == 0 ? 1 : 0);
        }
    }

    @Test
    void aDisconnectedMemberAndOneOfTheLastThreeStayAbsent() {
        List<Member> members = start(4);
        members.get(3).disconnect();
        cluster.run(60 * SECOND);
        members.get(2).crash();
        cluster.run(2 * FORGET_AFTER);
        assertThat(absentAt(members.get(0))).containsExactly(members.get(2).name, members.get(3).name);
    }

    @Test
    void forgettingCanBeTurnedOff() {
        forgetAfterNanos = RosterSettings.NEVER;
        List<Member> members = start(4);
        members.get(3).crash();
        cluster.run(2 * FORGET_AFTER);
        assertThat(absentAt(members.get(0))).hasSize(1);
        assertThat(members.get(0).node().roster().rows())
                .filteredOn(Row::isSeated)
                .hasSize(3);
    }

    @Test
    void aNodeThatCouldNotHandOverItsWritesKeepsItsVote() {
        List<Member> members = start(2);
        Member stopping = members.get(0);
        cluster.open = (from, to) -> false;
        stopping.put("only-here", "v");
        stopping.input(Node::drain);
        cluster.run(SECOND);
        cluster.open = (from, to) -> true;
        stopping.leave();
        cluster.run(5 * SECOND);
        assertThat(members.get(1).node().roster().reachesMajority()).isFalse();
    }

    @Test
    void onlyOneHalfOfAPartitionMayForgetWithoutForce() {
        List<Member> members = start(4);
        cluster.open = (from, to) -> members.indexOf(from) / 2 == members.indexOf(to) / 2;
        cluster.run(60 * SECOND);
        assertThat(members)
                .map(member -> RosterReport.of(member.node()).needsForce())
                .containsExactly(false, false, true, true);
    }

    /** Such a roster exceeds a datagram. */
    @Test
    void applicationsThatComeAndGoLeaveABoundedNumberOfRows() {
        List<Member> servers = start(3);
        for (int i = 0; i < 120; i++) {
            Member application = cluster.join("app-" + i, given -> given.withServices(MemberTraits.GENERATED_NAME));
            cluster.await("ready", 30 * SECOND, application::ready);
            cluster.run(500 * MILLI);
            application.leave();
            cluster.run(500 * MILLI);
            application.crash();
        }
        for (Member server : servers) {
            assertThat(server.node().roster().rows())
                    .hasSizeBetween(3 + 32, 3 + 64)
                    .isEqualTo(servers.get(0).node().roster().rows());
            assertThat(absentAt(server)).isEmpty();
        }
    }

    @Test
    void aFullMinorityEvictsNothingFromTheMajority() {
        List<Member> members = start(5);
        List<Member> minority = members.subList(3, 5);
        List<String> keys = IntStream.range(0, 100).mapToObj(i -> "old-" + i).toList();
        keys.forEach(key -> members.get(0).put(key, new byte[500], VersionedEntry.FOREVER));
        cluster.run(SECOND);
        cluster.open = (from, to) -> minority.contains(from) == minority.contains(to);
        cluster.run(40 * SECOND);
        for (int i = 0; i < 4_000; i++) {
            minority.get(i % 2).put("new-" + i, new byte[500], 40 * SECOND);
            cluster.run(5 * MILLI);
        }
        assertThat(minority).allMatch(Member::ready);
        long sentBytes = minority.get(0).sentBytes;
        cluster.run(10 * SECOND);
        assertThat(minority.get(0).sentBytes - sentBytes)
                .as("repair of shed entries")
                .isLessThan(1 << 20);
        cluster.run(40 * SECOND);
        cluster.open = (from, to) -> true;
        cluster.await("equal", 120 * SECOND, cluster::equal);
        assertThat(keys).allMatch(members.get(0)::shows);
    }
}
