package io.grapevine.node;

import static io.grapevine.tools.sim.SimulatedCluster.MILLI;
import static io.grapevine.tools.sim.SimulatedCluster.SECOND;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.TestSize;
import io.grapevine.tools.sim.SimulatedCluster;
import io.grapevine.tools.sim.SimulatedCluster.Member;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A node that lacks writes after a cut or a pause says that it is stale, and the nodes of the majority do not. */
final class StalenessLaws {

    private static final long STEP = 50 * MILLI;

    private SimulatedCluster cluster = new SimulatedCluster(1);
    private final List<String> written = new ArrayList<>();

    static LongStream seeds() {
        return Arrays.stream(TestSize.seeds(0, TestSize.of(8, 300))).asLongStream();
    }

    private List<Member> start(long seed, int size) {
        cluster = new SimulatedCluster(seed);
        List<Member> members = cluster.start(size);
        cluster.await("all ready", 30 * SECOND, cluster::allReady);
        cluster.run(5 * SECOND + new Random(seed).nextLong(SECOND));
        assertThat(members).noneMatch(this::isStale);
        return members;
    }

    private boolean isStale(Member member) {
        return member.node().staleness().judge(cluster.now()).isStale();
    }

    /** Writes at the healthy nodes in turn. They must stay fresh, and a fresh victim must have all earlier writes. */
    private void write(long nanos, List<Member> healthy, List<Member> victims) {
        for (long end = cluster.nanos() + nanos; cluster.nanos() < end; ) {
            String key = "key-" + written.size();
            healthy.get(written.size() % healthy.size()).put(key, "v");
            written.add(key);
            cluster.run(STEP);
            assertThat(healthy).as("the majority").noneMatch(this::isStale);
            for (Member victim : victims) {
                if (!victim.isPaused() && !isStale(victim)) {
                    assertThat(written).as("at the fresh " + victim.name).allMatch(victim::shows);
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aNodeThatIsCutOffIsStaleAfterOneAndAHalfSecondsAndUntilItHasAllWrites(long seed) {
        List<Member> members = start(seed, seed % 2 == 0 ? 3 : 5);
        Member victim = members.get(0);
        List<Member> healthy = members.subList(1, members.size());
        cluster.open = (from, to) -> from != victim && to != victim;
        write(1_500 * MILLI, healthy, List.of());
        write(new Random(seed).nextLong(15 * SECOND), healthy, List.of(victim));
        assertThat(isStale(victim)).isTrue();
        assertThat(victim.ready()).isTrue();
        cluster.open = (from, to) -> true;
        write(10 * SECOND, healthy, List.of(victim));
        cluster.await("fresh again", 60 * SECOND, () -> !isStale(victim));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aNodeThatWasPausedIsStaleUntilItHasAllWrites(long seed) {
        List<Member> members = start(seed, 3);
        Member victim = members.get(0);
        long nanos = 1_200 * MILLI + new Random(seed).nextLong(15 * SECOND);
        victim.pause(nanos);
        write(nanos + 8 * SECOND, members.subList(1, 3), List.of(victim));
        assertThat(isStale(victim)).isFalse();
    }

    /** The peers still work off their queues when the node's first comparison ends, and do not wait for it yet. */
    @ParameterizedTest
    @MethodSource("seeds")
    void aNodeThatWasPausedIsStaleUntilWritesWaitForItAgain(long seed) {
        List<Member> members = start(seed, 3);
        Member victim = members.get(0);
        Random random = new Random(seed);
        long nanos = 1_500 * MILLI + random.nextLong(2 * SECOND);
        victim.pause(nanos);
        for (long end = cluster.nanos() + nanos + 5 * SECOND; cluster.nanos() < end; ) {
            // With an odd seed, one peer has nothing more to send after the pause.
            Member writer = members.get(seed % 2 == 0 || victim.isPaused() ? 1 + random.nextInt(2) : 1);
            String key = "key-" + random.nextInt(200);
            String value = cluster.nanos() + "x".repeat(random.nextInt(3_000));
            cluster.await("a reply", 2 * SECOND, writer.requestPut(key, value.getBytes(UTF_8))::isDone);
            if (!victim.isPaused() && !isStale(victim)) {
                assertThat(value.equals(victim.value(key)))
                        .as("the fresh node has the last write")
                        .isTrue();
            }
            cluster.run(random.nextLong(10 * MILLI));
        }
        assertThat(isStale(victim)).isFalse();
    }

    @Test
    void aNodeWhosePeersHaveDisconnectedIsAMinority() {
        List<Member> members = start(1, 3);
        Member last = members.get(0);
        members.get(1).disconnect();
        write(3 * SECOND, List.of(last, members.get(2)), List.of());
        members.get(2).disconnect();
        cluster.run(3 * SECOND);
        assertThat(members).allMatch(member -> member.node().members().count() == 3);
        assertThat(members).allMatch(this::isStale);

        last.put("only-here", "v");
        last.input(Node::drain);
        cluster.run(SECOND);
        assertThat(last.node().isDrained(cluster.now())).isFalse();
        members.get(1).connect();
        cluster.await("the handover", 10 * SECOND, () -> last.node().isDrained(cluster.now()));
        assertThat(members.get(1).shows("only-here")).isTrue();
    }

    @Test
    void aDisconnectedMemberCountsUntilItIsForgottenOrConnectsAndStops() {
        List<Member> members = start(1, 3);
        Member last = members.get(0);
        members.get(1).disconnect();
        members.get(2).disconnect();
        cluster.run(3 * SECOND);
        members.get(1).connect();
        cluster.run(5 * SECOND);
        members.get(1).leave();
        cluster.run(5 * SECOND);
        assertThat(last.node().members().count()).isEqualTo(2);
        last.input((node, now) -> node.forgetMember(now, members.get(2).name));
        assertThat(last.node().members().count()).isEqualTo(1);
        assertThat(isStale(last)).isFalse();
    }

    @Test
    void bothNodesOfAMinorityAreStale() {
        List<Member> members = start(1, 5);
        List<Member> minority = members.subList(0, 2);
        cluster.open = (from, to) -> minority.contains(from) == minority.contains(to);
        cluster.await("stale", 20 * SECOND, () -> minority.stream().allMatch(this::isStale));
        write(10 * SECOND, members.subList(2, 5), minority);
    }

    @Test
    void theLastSurvivorIsStaleAndReadyUntilTheOthersAreForgotten() {
        List<Member> members = start(1, 3);
        members.get(1).crash();
        write(15 * SECOND, List.of(members.get(0), members.get(2)), List.of());
        members.get(2).crash();
        cluster.run(60 * SECOND);
        Member last = members.get(0);
        assertThat(last.node().staleness().judge(cluster.now())).isEqualTo(Staleness.ISOLATED);
        assertThat(last.ready()).isTrue();
        members.subList(1, 3).forEach(gone -> last.input((node, now) -> node.forgetMember(now, gone.name)));
        assertThat(isStale(last)).isFalse();
    }

    @Test
    void aClusterThatIsScaledDownInOrderIsNeverStaleNorIsASingleNodeAfterAPause() {
        List<Member> members = start(1, 3);
        for (int size = 2; size > 0; size--) {
            members.get(size).leave();
            write(5 * SECOND, members.subList(0, size), List.of());
        }
        members.get(0).pause(5 * SECOND);
        cluster.run(5 * SECOND + STEP);
        assertThat(isStale(members.get(0))).isFalse();
    }
}
