package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.protocol.MemberState;
import io.grapevine.roster.RosterSettings;
import io.grapevine.testkit.Slow;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that became ready without each other, and then meet. */
final class ReadinessScenario {

    private static final int MANY = 20_000;

    static NodeSettings mayBeginAlone(NodeSettings given) {
        return given.withBootstrapExpect(1);
    }

    @Test
    void aLoneNodeThatExpectsPeersWaitsAndNamesTheSetting() {
        SimulatedCluster cluster =
                new SimulatedCluster(1, given -> given.withRoster(new RosterSettings(RosterSettings.NEVER, true, false)));
        Member alone = cluster.start(1).get(0);
        cluster.run(9 * SECOND);
        assertThat(alone.ready()).isFalse();
        assertThat(readiness(cluster, alone).reason()).contains("up to 10 s", "strong.initialNodes", "INITIAL_NODES");
        cluster.await("ready", 3 * SECOND, alone::ready);
        assertThat(alone.events).filteredOn(event -> event.kind().equals("awaits-peers"))
                .map(NodeEvent::text).singleElement().asString().contains("INITIAL_NODES");
    }

    /** Starts two groups that cannot reach each other, and waits until all nodes are ready. */
    private static SimulatedCluster parted(long seed, int first, int second) {
        SimulatedCluster cluster = new SimulatedCluster(seed, ReadinessScenario::mayBeginAlone);
        cluster.open = (from, to) -> (cluster.members.indexOf(from) < first) == (cluster.members.indexOf(to) < first);
        cluster.start(first + second);
        cluster.await("all ready", 15 * SECOND, cluster::allReady);
        return cluster;
    }

    private static void meet(SimulatedCluster cluster) {
        cluster.open = (from, to) -> true;
    }

    private static void fill(SimulatedCluster cluster, List<Member> group, String prefix, int count) {
        for (int i = 0; i < count; i++) {
            group.get(i % group.size()).put(prefix + i, "value-" + i);
            if (i % 100 == 0) {
                cluster.run(MILLI);
            }
        }
        cluster.await("the group equal", 10 * SECOND,
                () -> group.stream().map(member -> member.node().map().digest()).distinct().count() == 1);
    }

    private static Readiness readiness(SimulatedCluster cluster, Member member) {
        return member.node().readiness(cluster.now());
    }

    /** Whether a node is ready without a remark. */
    private static boolean plainlyReady(SimulatedCluster cluster, Member member) {
        return readiness(cluster, member).equals(new Readiness(true, "ready"));
    }

    private static long aliveOthers(SimulatedCluster cluster, Member member) {
        return member.node().view(cluster.now()).members().stream()
                .filter(other -> other.state() == MemberState.ALIVE).count() - 1;
    }

    private static long readyCount(List<Member> members) {
        return members.stream().filter(Member::ready).count();
    }

    private static void awaitEqualAndReady(SimulatedCluster cluster) {
        cluster.await("equal and ready", 60 * SECOND, () -> cluster.equal() && cluster.allReady());
        cluster.run(3 * SECOND);
        assertThat(cluster.members).allMatch(member -> plainlyReady(cluster, member));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(ints = {0, 100, 12_000})
    void nodeThatMeetsItsSeedsLateIsNotReadyUntilItCaughtUp(int own) {
        SimulatedCluster cluster = parted(51, 2, 1);
        List<Member> seeds = List.copyOf(cluster.members.subList(0, 2));
        Member lone = cluster.members.get(2);
        fill(cluster, seeds, "seeds-", MANY);
        fill(cluster, List.of(lone), "own-", own);
        cluster.afterEvent = () -> {
            assertThat(readyCount(seeds)).isPositive();
            if (aliveOthers(cluster, lone) > 0 && lone.node().map().counts().entries() < MANY + own) {
                assertThat(plainlyReady(cluster, lone)).as("ready with " + lone.node().map().counts().entries()).isFalse();
            }
        };
        meet(cluster);
        cluster.await("the seeds are found", 40 * SECOND, () -> aliveOthers(cluster, lone) > 0);
        assertThat(cluster.await("not ready", SECOND, () -> !lone.ready())).isLessThan(50 * MILLI);
        assertThat(readiness(cluster, lone).reason()).startsWith("behind");
        awaitEqualAndReady(cluster);
    }

    /** The lone node has seen more writes than the others, but of one key only, so it holds next to nothing. */
    @Test
    void missingEntriesCountNotTheNumberOfWrites() {
        SimulatedCluster cluster = parted(52, 2, 1);
        Member lone = cluster.members.get(2);
        fill(cluster, cluster.members.subList(0, 2), "seeds-", 5_000);
        for (int i = 0; i < 8_000; i++) {
            lone.put("counter", "value-" + i);
        }
        cluster.afterEvent = () -> assertThat(cluster.members.subList(0, 2)).allMatch(Member::ready);
        meet(cluster);
        cluster.await("not ready", 40 * SECOND, () -> !lone.ready());
        awaitEqualAndReady(cluster);
    }

    /**
     * A seed that has just connected is not ready before it has compared its entries. Until then the other node stays
     * ready, and does not claim to have everything.
     */
    @Test
    void lastReadyNodeStaysReadyUntilAnotherIsReady() {
        SimulatedCluster cluster = new SimulatedCluster(53, ReadinessScenario::mayBeginAlone);
        Member seed = cluster.start(1).get(0);
        seed.disconnect();
        fill(cluster, List.of(seed), "seed-", MANY);
        Member lone = cluster.join("lone");
        cluster.await("ready alone", 15 * SECOND, lone::ready);
        cluster.afterEvent = () -> {
            assertThat(seed.ready() || lone.ready()).as("one of the two is ready").isTrue();
            if (aliveOthers(cluster, lone) > 0 && lone.node().map().counts().entries() < MANY) {
                assertThat(plainlyReady(cluster, lone)).as("ready with " + lone.node().map().counts().entries()).isFalse();
            }
        };
        seed.connect();
        cluster.await("the seed ready, and the other not", 10 * SECOND, () -> seed.ready() && !lone.ready());
        awaitEqualAndReady(cluster);
    }

    /** When the only node with all entries dies, the others answer with what they have. */
    @Test
    void nodeIsReadyAgainWhenItsSourceDies() {
        SimulatedCluster cluster = parted(54, 1, 1);
        Member full = cluster.members.get(0);
        Member lone = cluster.members.get(1);
        fill(cluster, List.of(full), "k", MANY);
        meet(cluster);
        cluster.await("not ready", 40 * SECOND, () -> !lone.ready());
        full.crash();
        assertThat(cluster.await("ready again", 10 * SECOND, lone::ready)).isLessThan(4 * SECOND);
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"61, 1, 1, 6000, 6000", "62, 1, 1, 9000, 6000", "63, 2, 2, 6000, 6000", "64, 2, 2, 6000, 9000", "65, 1, 3, 9000, 6000",
            "66, 3, 1, 2000, 9000", "67, 2, 4, 5000, 5300"})
    void meetingHalvesAreNeverBothUnready(long seed, int first, int second, int ofFirst,
            int ofSecond) {
        SimulatedCluster cluster = parted(seed, first, second);
        fill(cluster, List.copyOf(cluster.members.subList(0, first)), "a", ofFirst);
        fill(cluster, List.copyOf(cluster.members.subList(first, first + second)), "b", ofSecond);
        Map<Member, Boolean> ready = new LinkedHashMap<>();
        Map<Member, Integer> times = new LinkedHashMap<>();
        cluster.afterEvent = () -> {
            assertThat(readyCount(cluster.members)).isPositive();
            for (Member member : cluster.members) {
                if (Boolean.TRUE.equals(ready.put(member, member.ready())) && !member.ready()) {
                    times.merge(member, 1, Integer::sum);
                }
            }
        };
        meet(cluster);
        cluster.await("somebody not ready", 40 * SECOND, () -> !cluster.allReady());
        awaitEqualAndReady(cluster);
        assertThat(times.values()).allMatch(count -> count <= 2);
    }

    @Test
    void halfOfTheNodesStayReadyAfterAPartition() {
        SimulatedCluster cluster = new SimulatedCluster(55);
        cluster.start(6);
        cluster.await("all ready", 15 * SECOND, cluster::allReady);
        fill(cluster, List.copyOf(cluster.members), "k", 3_000);
        cluster.open = (from, to) -> (cluster.members.indexOf(from) < 5) == (cluster.members.indexOf(to) < 5);
        cluster.run(20 * SECOND);
        assertThat(cluster.allReady()).isTrue();
        fill(cluster, List.copyOf(cluster.members.subList(0, 5)), "many-", 5_000);
        fill(cluster, List.copyOf(cluster.members.subList(5, 6)), "more-", 6_000);
        cluster.afterEvent = () -> assertThat(readyCount(cluster.members)).isGreaterThanOrEqualTo(3);
        meet(cluster);
        awaitEqualAndReady(cluster);
    }

    /**
     * One node was away while the others removed nearly everything. It holds more entries than they do, but they lack
     * none.
     */
    @Test
    void removedEntriesOfAReturningNodeDoNotCount() {
        SimulatedCluster cluster = new SimulatedCluster(56);
        cluster.start(3);
        cluster.await("all ready", 15 * SECOND, cluster::allReady);
        fill(cluster, List.copyOf(cluster.members), "k", 5_000);
        cluster.open = (from, to) -> (cluster.members.indexOf(from) < 2) == (cluster.members.indexOf(to) < 2);
        cluster.run(20 * SECOND);
        for (int i = 0; i < 4_900; i++) {
            cluster.members.get(i % 2).remove("k" + i);
        }
        cluster.afterEvent = () -> assertThat(cluster.members.subList(0, 2)).allMatch(Member::ready);
        meet(cluster);
        awaitEqualAndReady(cluster);
    }

    @Test
    void loneNodeStaysReadyWhenAnEmptyOneJoins() {
        SimulatedCluster cluster = new SimulatedCluster(57);
        Member first = cluster.start(1).get(0);
        fill(cluster, List.of(first), "k", MANY);
        cluster.afterEvent = () -> assertThat(plainlyReady(cluster, first)).isTrue();
        Member fresh = cluster.join("fresh");
        cluster.await("ready", 10 * SECOND, fresh::ready);
        assertThat(fresh.node().map().counts().entries()).isEqualTo(MANY);
        cluster.run(5 * SECOND);
    }
}
