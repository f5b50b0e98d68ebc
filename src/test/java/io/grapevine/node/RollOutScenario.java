package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that start while names cannot be looked up, or the network is cut. None takes itself for the first node of a cluster that is there. */
final class RollOutScenario {

    private static final int ENTRIES = 500;
    private static final long PATIENCE = 300 * SECOND;

    private UnaryOperator<NodeSettings> settings = given -> given;
    private final SimulatedCluster cluster = new SimulatedCluster(71, given -> settings.apply(given));

    private void start(int count) {
        cluster.start(count);
        cluster.await("all ready", 15 * SECOND, cluster::allReady);
        for (int i = 0; i < ENTRIES; i++) {
            cluster.members.get(i % count).put("k" + i, "v" + i);
        }
        cluster.await("equal", 10 * SECOND, cluster::equal);
    }

    private Member replace(Member old, boolean move) {
        old.leave();
        cluster.run(SECOND);
        old.crash();
        if (move) {
            old.move();
        }
        return cluster.restart(old);
    }

    /** Replaces one node after the other, as long as each becomes ready, and returns the one at which that ended; null if it did not. */
    private @Nullable Member rollOut(boolean move) {
        for (Member old : List.of(cluster.members.get(2), cluster.members.get(1), cluster.members.get(0))) {
            Member fresh = replace(old, move);
            for (long waited = 0; !fresh.ready(); waited += SECOND) {
                if (waited == PATIENCE) {
                    return fresh;
                }
                cluster.run(SECOND);
            }
        }
        return null;
    }

    private void assertAllKept() {
        cluster.await("ready and equal again", 60 * SECOND, () -> cluster.allReady() && cluster.equal());
        assertThat(cluster.members).allSatisfy(member -> assertThat(member.shown()).hasSize(ENTRIES));
        assertThat(rollOut(true)).isNull();
        assertThat(cluster.members).allSatisfy(member -> assertThat(member.shown()).hasSize(ENTRIES));
    }

    private String reason(Member member) {
        return member.node().readiness(cluster.now()).reason();
    }

    @Test
    void aRollOutWithoutNamesStopsAtTheFirstNode() {
        start(3);
        cluster.setNamesKnown(false);
        Member stuck = rollOut(true);
        assertThat(stuck).isNotNull();
        assertThat(stuck.name).isEqualTo("n2");
        assertThat(reason(stuck)).startsWith("starting: no ready node found; seeds without an address: 3").endsWith("set gossip.bootstrapExpect to 1");
        assertThat(stuck.events).extracting(NodeEvent::kind).containsOnlyOnce("awaits-seeds");
        assertThat(cluster.members).filteredOn(Member::ready).hasSize(2);
        cluster.setNamesKnown(true);
        assertAllKept();
    }

    /** The others know where it was, and go on looking there. */
    @Test
    void aNodeThatCrashesAndRestartsInItsPlaceIsFoundWithoutNames() {
        start(3);
        cluster.setNamesKnown(false);
        Member crashed = cluster.members.get(2);
        crashed.crash();
        Member fresh = cluster.restart(crashed);
        cluster.await("ready", 60 * SECOND, fresh::ready);
        assertThat(fresh.shown()).hasSize(ENTRIES);
    }

    /** When the cut ends, those that hold nothing may find each other a moment before they find the third. */
    @Test
    void nodesThatHoldNothingWaitForAllWhenACutEnds() {
        for (long seed = 1; seed <= 3; seed++) {
            aCutEnds(seed);
        }
    }

    private static void aCutEnds(long seed) {
        SimulatedCluster cut = new SimulatedCluster(seed);
        Member full = cut.start(3).get(0);
        cut.await("all ready", 15 * SECOND, cut::allReady);
        full.put("k", "v");
        cut.run(SECOND);
        cut.open = (from, to) -> from.name.equals(to.name);
        List.copyOf(cut.members).stream().filter(member -> member != full).forEach(member -> {
            member.crash();
            cut.restart(member);
        });
        cut.run(60 * SECOND);
        cut.afterEvent = () -> assertThat(cut.members).allMatch(member -> !member.ready() || member.shows("k"));
        cut.open = (from, to) -> from != full && to != full;
        cut.await("the two have met", 60 * SECOND, () -> cut.members.stream().anyMatch(member -> member != full && member.node().members().count() == 2));
        cut.run(SECOND);
        cut.open = (from, to) -> true;
        cut.await("all ready", 60 * SECOND, cut::allReady);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void aRollOutStopsAtTheFirstNodeThatDoesNotReachTheOthers(boolean onlyOne, boolean move) {
        start(3);
        String cutOff = "n2";
        cluster.open = (from, to) -> onlyOne ? from.name.equals(cutOff) == to.name.equals(cutOff) : from.name.equals(to.name);
        Member stuck = rollOut(move);
        assertThat(stuck).isNotNull();
        assertThat(stuck.name).isEqualTo(cutOff);
        assertThat(reason(stuck)).startsWith("starting: no ready node found; no answer from 10.0.0.");
        cluster.open = (from, to) -> true;
        assertAllKept();
    }

    /** It has met the others, and was to fetch their entries. */
    @Test
    void aNodeThatIsCutOffWhileItStartsIsNotReady() {
        start(3);
        Member fresh = replace(cluster.members.get(2), true);
        cluster.await("met", SECOND, () -> fresh.node().members().count() == 3);
        assertThat(fresh.ready()).isFalse();
        cluster.open = (from, to) -> from != fresh && to != fresh;
        cluster.run(PATIENCE);
        assertThat(fresh.ready()).isFalse();
        cluster.open = (from, to) -> true;
        assertAllKept();
    }

    @Test
    void nodesThatStartWithoutNamesWaitForEachOther() {
        cluster.setNamesKnown(false);
        cluster.start(3);
        cluster.run(PATIENCE);
        assertThat(cluster.members).noneMatch(Member::ready);
        cluster.setNamesKnown(true);
        cluster.await("all ready", 15 * SECOND, cluster::allReady);
        assertThat(cluster.members).allSatisfy(member -> assertThat(member.node().members().count()).isEqualTo(3));
    }

    /** Their entries are lost, whatever they do. They must not be three clusters. */
    @Test
    void nodesThatAllRestartAtOnceWithoutNamesWaitForEachOther() {
        start(3);
        cluster.setNamesKnown(false);
        List<Member> old = List.copyOf(cluster.members);
        old.forEach(Member::crash);
        old.forEach(Member::move);
        old.forEach(cluster::restart);
        cluster.run(PATIENCE);
        assertThat(cluster.members).noneMatch(Member::ready);
        cluster.members.get(0).put("new", "entry");
        cluster.setNamesKnown(true);
        cluster.await("all ready", 15 * SECOND, cluster::allReady);
        assertThat(cluster.members).allSatisfy(member -> assertThat(member.shown()).containsOnlyKeys("new"));
    }

    @Test
    void theLastOfThreeGoesOn() {
        start(3);
        cluster.members.get(0).crash();
        cluster.members.get(2).crash();
        Member last = cluster.members.get(1);
        cluster.afterEvent = () -> assertThat(last.ready()).isTrue();
        cluster.run(PATIENCE);
        assertThat(last.shown()).hasSize(ENTRIES);
        cluster.afterEvent = () -> {};
        last.disconnect();
        last.connect();
        assertThat(cluster.await("ready again", 15 * SECOND, last::ready)).isGreaterThan(SECOND);
        cluster.restart(cluster.members.get(0));
        cluster.restart(cluster.members.get(1));
        assertAllKept();
    }

    @Test
    void twoOfThreeBeginWithoutTheThird() {
        cluster.start(3).get(0).crash();
        assertThat(cluster.await("ready", 15 * SECOND, cluster::allReady)).isGreaterThan(9 * SECOND);
    }

    /** As a headless Service says it of a single pod. */
    @Test
    void aNodeThatIsItsOnlySeedIsReadyAtOnce() {
        cluster.setNamesKnown(false);
        Member only = cluster.join("only");
        cluster.run(20 * SECOND);
        assertThat(only.ready()).isFalse();
        only.input((node, now) -> node.onSeeds(now, List.of(node.view(now).self().gossip()), 0));
        assertThat(only.ready()).isTrue();
        Member second = cluster.join("second");
        Member third = cluster.join("third");
        cluster.run(PATIENCE);
        assertThat(List.of(second, third)).noneMatch(Member::ready);
        cluster.setNamesKnown(true);
        cluster.await("all ready", 15 * SECOND, cluster::allReady);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void asManyNodesAsExpectedBeginAlone(int expected) {
        settings = given -> given.withBootstrapExpect(expected);
        cluster.setNamesKnown(false);
        Member first = cluster.join("first");
        cluster.run(20 * SECOND);
        assertThat(first.ready()).isEqualTo(expected == 1);
        cluster.setNamesKnown(true);
        cluster.join("second");
        cluster.run(20 * SECOND);
        assertThat(cluster.members).allMatch(member -> member.ready() == (expected == 1));
        cluster.join("third");
        cluster.await("all ready", 15 * SECOND, cluster::allReady);
    }
}
