package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.protocol.MemberTraits;
import io.grapevine.roster.RosterSettings;
import io.grapevine.roster.Row;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Applications with generated names regain a lost majority by themselves. */
final class ReformationScenario {

    private boolean isAllowed = true;
    private String fixedName = "";
    private final SimulatedCluster cluster = new SimulatedCluster(1, this::settings);

    private NodeSettings settings(NodeSettings given) {
        return given.withServices(given.name().equals(fixedName) ? 0 : MemberTraits.GENERATED_NAME)
                .withRoster(new RosterSettings(RosterSettings.DEFAULT.forgetAfterNanos(), false, false, isAllowed));
    }

    private List<Member> start(int count) {
        List<Member> members = List.copyOf(cluster.start(count));
        cluster.await("all ready", 30 * SECOND, cluster::allReady);
        cluster.run(10 * SECOND);
        return members;
    }

    private static boolean hasMajority(Member member) {
        return member.node().roster().reachesMajority();
    }

    private static List<String> votersAt(Member member) {
        return member.node().roster().rows().stream()
                .filter(Row::votes)
                .map(Row::name)
                .toList();
    }

    @Test
    void twoInstancesOutliveCrashesInTurn() {
        List<Member> members = start(2);
        Member survivor = members.get(0);
        Member victim = members.get(1);
        survivor.put("key", "value");
        cluster.await("equal", SECOND, cluster::equal);

        victim.crash();
        Member next = cluster.join("next");
        cluster.run(25 * SECOND);
        assertThat(hasMajority(survivor)).isFalse();
        assertThat(RosterReport.of(survivor.node()).outage())
                .contains(victim.name, "No command is needed")
                .doesNotContain("grapevine recover");
        cluster.run(20 * SECOND);
        assertThat(votersAt(next)).containsExactlyInAnyOrder(survivor.name, "next");
        assertThat(List.of(survivor, next))
                .allMatch(ReformationScenario::hasMajority)
                .anyMatch(member ->
                        member.events.stream().anyMatch(event -> event.kind().equals("majority-reformed")));

        survivor.crash();
        cluster.run(45 * SECOND);
        assertThat(votersAt(next)).containsExactly("next");
        assertThat(next.value("key")).isEqualTo("value");
    }

    @Test
    void membersWithoutASeatTakeOverWhenAllSeatsAreLost() {
        List<Member> members = start(2);
        members.get(1).crash();
        cluster.run(10 * SECOND);
        Member next = cluster.join("next");
        cluster.await("ready", 15 * SECOND, next::ready);
        members.get(0).crash();
        cluster.run(50 * SECOND);
        assertThat(votersAt(next)).containsExactly("next");
    }

    /** Both sides are a majority meanwhile, which is the named limit. */
    @Test
    void theSidesOfAPartitionBecomeOneClusterAgain() {
        List<Member> members = start(3);
        Member away = members.get(2);
        away.put("removed", "old");
        cluster.await("equal", SECOND, cluster::equal);
        cluster.open = (from, to) -> from != away && to != away;
        cluster.run(60 * SECOND);
        assertThat(members).allMatch(ReformationScenario::hasMajority);
        away.put("kept", "new");
        members.get(0).remove("removed");

        cluster.open = (from, to) -> true;
        cluster.run(60 * SECOND);
        for (Member member : members) {
            assertThat(votersAt(member)).hasSize(3);
            assertThat(member.shown()).containsOnlyKeys("kept");
        }
    }

    @ParameterizedTest
    @CsvSource({"false, ''", "true, n0", "true, n1"})
    void aNodeWaitsIfItRefusesStaleAnswersOrAnyNameIsFixed(boolean allows, String fixed) {
        isAllowed = allows;
        fixedName = fixed;
        List<Member> members = start(2);
        members.get(1).crash();
        cluster.run(120 * SECOND);
        assertThat(hasMajority(members.get(0))).isFalse();
        assertThat(RosterReport.of(members.get(0).node()).outage()).contains("grapevine recover");
    }

    @Test
    void aMemberThatHasDisconnectedKeepsItsSeat() {
        List<Member> members = start(2);
        members.get(1).disconnect();
        cluster.run(120 * SECOND);
        assertThat(members).allMatch(member -> votersAt(member).size() == 2);
    }
}
