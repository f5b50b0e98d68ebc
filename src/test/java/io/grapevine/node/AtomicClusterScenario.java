package io.grapevine.node;

import static io.grapevine.sim.SimulatedCluster.MILLI;
import static io.grapevine.sim.SimulatedCluster.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.atomic.AtomicEntry;
import io.grapevine.atomic.Bytes;
import io.grapevine.atomic.Call;
import io.grapevine.atomic.Condition;
import io.grapevine.atomic.LockEntry;
import io.grapevine.atomic.Operation;
import io.grapevine.atomic.Operation.Acquire;
import io.grapevine.atomic.Operation.Add;
import io.grapevine.atomic.Operation.Get;
import io.grapevine.atomic.Operation.Put;
import io.grapevine.atomic.Outcome;
import io.grapevine.atomic.Outcome.Status;
import io.grapevine.base.Deadlines;
import io.grapevine.protocol.MessageKind;
import io.grapevine.sim.RegionLinks;
import io.grapevine.sim.SimulatedCluster;
import io.grapevine.sim.SimulatedCluster.Member;
import io.grapevine.testkit.Slow;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Atomic keys in whole clusters: the real nodes on a simulated network. The first three of them vote. */
@Slow
final class AtomicClusterScenario {

    private static final List<String> VOTERS = List.of("n0", "n1", "n2");
    private static final Bytes KEY = Bytes.of("k");

    private static NodeSettings withVoters(NodeSettings given) {
        return given.withVoters(VOTERS);
    }

    private static SimulatedCluster ready(long seed, int count) {
        SimulatedCluster cluster = new SimulatedCluster(seed, AtomicClusterScenario::withVoters);
        cluster.start(count);
        awaitVoters(cluster);
        return cluster;
    }

    private static void awaitVoters(SimulatedCluster cluster) {
        cluster.await("all ready and able to decide", 30 * SECOND, () -> cluster.allReady()
                && cluster.members.stream().allMatch(member -> member.node().atomicView().available())
                && cluster.members.stream().filter(member -> member.node().atomicView().votes()).count() == VOTERS.size());
    }

    private static Call begin(Member member, Operation operation) {
        List<Call> calls = new ArrayList<>();
        member.input((node, now) -> calls.add(node.submit(now, operation, Deadlines.after(now.nanos(), 5 * SECOND), () -> {})));
        return calls.get(0);
    }

    private static Outcome run(SimulatedCluster cluster, Member member, Operation operation) {
        Call call = begin(member, operation);
        cluster.await("an outcome", 6 * SECOND, () -> call.outcome() != null);
        Outcome outcome = call.outcome();
        assertThat(outcome).isNotNull();
        return outcome;
    }

    private static void write(SimulatedCluster cluster, String key, String value) {
        assertThat(run(cluster, cluster.members.get(0), new Put(Bytes.of(key), Bytes.of(value), Condition.ANY)).status()).isEqualTo(Status.DONE);
    }

    private static String read(SimulatedCluster cluster, Member member, String key) {
        AtomicEntry entry = run(cluster, member, new Get(Bytes.of(key))).entry();
        return entry == null ? "" : entry.value().toString();
    }

    private static boolean hasEvent(Member member, String kind) {
        return member.events.stream().anyMatch(event -> event.kind().equals(kind));
    }

    @Test
    void oneOfManyNodesCreatesAKey() {
        SimulatedCluster cluster = ready(1, 5);
        for (int i = 0; i < 20; i++) {
            Bytes key = Bytes.of("key" + i);
            List<Call> calls = cluster.members.stream().map(member -> begin(member, new Put(key, Bytes.of(member.name), Condition.ABSENT))).toList();
            cluster.await("all answered", 5 * SECOND, () -> calls.stream().allMatch(call -> call.outcome() != null));
            assertThat(calls.stream().map(Call::outcome).map(Outcome::status)).containsOnlyOnce(Status.DONE)
                    .filteredOn(Status.CONDITION_FAILED::equals).hasSize(4);
        }
    }

    @Test
    void aRollingRestartLosesNothing() {
        SimulatedCluster cluster = ready(2, 4);
        for (int i = 0; i < 50; i++) {
            write(cluster, "key" + i, "value" + i);
        }
        for (String name : List.of("n2", "n1", "n0")) {
            Member gone = cluster.members.stream().filter(member -> member.name.equals(name)).findFirst().orElseThrow();
            gone.crash();
            cluster.run(200 * MILLI);
            Member back = cluster.restart(gone);
            cluster.await(name + " ready", 20 * SECOND, back::ready);
            // As a rolling restart does, the next one follows at once.
            assertThat(back.node().atomicView().votes()).isTrue();
        }
        for (int i = 0; i < 50; i++) {
            assertThat(read(cluster, cluster.members.get(i % 4), "key" + i)).isEqualTo("value" + i);
        }
    }

    /** They do not fit into datagrams. */
    @Test
    void largeRegistersTravelOverStreams() {
        SimulatedCluster cluster = ready(3, 4);
        cluster.loss = 0.05;
        String value = "x".repeat(Operation.MAX_VALUE_BYTES);
        for (int i = 0; i < 20; i++) {
            write(cluster, "key" + i, value);
        }
        for (int i = 0; i < 20; i++) {
            assertThat(read(cluster, cluster.members.get(3), "key" + i)).isEqualTo(value);
        }
    }

    @Test
    void aMinorityRefusesAndSaysWhy() {
        SimulatedCluster cluster = ready(4, 4);
        Member alone = cluster.members.get(0);
        cluster.open = (from, to) -> from == alone == (to == alone);
        cluster.await("the others are gone", 60 * SECOND, () -> alone.node().atomicProblem() != null);
        assertThat(run(cluster, alone, new Get(KEY)).status()).isEqualTo(Status.UNAVAILABLE);
        assertThat(alone.node().atomicProblem()).isEqualTo("a majority of the voters n0, n1, n2 is needed, and only n0 is there");
        assertThat(run(cluster, cluster.members.get(3), new Add(KEY, 1)).status()).isEqualTo(Status.DONE);
        cluster.run(15 * SECOND);
        assertThat(hasEvent(alone, "atomic-keys-lost")).isTrue();
        cluster.open = (from, to) -> true;
        cluster.await("healed", 60 * SECOND, () -> alone.node().atomicProblem() == null);
        assertThat(read(cluster, alone, "k")).isEqualTo("1");
        cluster.run(SECOND);
        assertThat(hasEvent(alone, "atomic-keys-back")).isTrue();
    }

    /** Voters that are complete send nothing. */
    @Test
    void idleVotersCostNoTraffic() {
        SimulatedCluster cluster = ready(8, 4);
        write(cluster, "k", "v");
        cluster.run(30 * SECOND);
        List<Long> before = cluster.members.stream().map(member -> member.node().counters().sent(MessageKind.ATOMIC)).toList();
        long bytes = cluster.members.get(0).sentBytes;
        cluster.run(60 * SECOND);
        assertThat(cluster.members.stream().map(member -> member.node().counters().sent(MessageKind.ATOMIC))).isEqualTo(before);
        assertThat((cluster.members.get(0).sentBytes - bytes) / 60).isLessThan(400);
    }

    /** A lock is taken over only by a node that has seen it unrenewed for its ttl, and a pause does not count. */
    @Test
    void aPauseIsNoWatch() {
        SimulatedCluster cluster = ready(9, 3);
        Member holder = cluster.members.get(0);
        Member rival = cluster.members.get(1);
        Acquire acquire = new Acquire(KEY, 10_000, Bytes.EMPTY);
        assertThat(run(cluster, holder, acquire).status()).isEqualTo(Status.DONE);
        assertThat(run(cluster, rival, acquire).status()).isEqualTo(Status.CONDITION_FAILED);
        rival.pause(11 * SECOND);
        cluster.run(12 * SECOND);
        cluster.await("back", 10 * SECOND, () -> rival.ready() && rival.node().atomicView().available());
        assertThat(run(cluster, rival, acquire).status()).isEqualTo(Status.CONDITION_FAILED);
        cluster.run(11 * SECOND);
        assertThat(run(cluster, rival, acquire).status()).isEqualTo(Status.DONE);
    }

    @Test
    void nodesThatNameOtherVotersDoNotDecideBesideThem() {
        SimulatedCluster cluster = ready(10, 4);
        List<String> others = List.of("m0", "m1", "m2");
        List<Member> newcomers = others.stream().map(name -> cluster.join(name, given -> given.withVoters(others))).toList();
        cluster.run(30 * SECOND);
        for (Member newcomer : newcomers) {
            assertThat(newcomer.ready()).isTrue();
            assertThat(run(cluster, newcomer, new Get(KEY)).status()).isEqualTo(Status.UNAVAILABLE);
            assertThat(newcomer.node().atomicProblem()).contains("atomic.voters, or gossip.salt, differs from that of n");
            assertThat(hasEvent(newcomer, "voters-differ")).isTrue();
        }
        assertThat(run(cluster, cluster.members.get(0), new Add(KEY, 1)).status()).isEqualTo(Status.DONE);
        cluster.members.subList(0, 4).forEach(Member::leave);
        cluster.await("the new voters", 30 * SECOND, () -> newcomers.stream().allMatch(member -> member.node().atomicView().complete()));
        assertThat(run(cluster, newcomers.get(0), new Get(KEY)).status()).isEqualTo(Status.NOT_FOUND);
    }

    /** As a StatefulSet starts its pods: each only when the one before is ready. */
    @Test
    void votersCanStartOneAfterTheOther() {
        SimulatedCluster cluster = new SimulatedCluster(5, AtomicClusterScenario::withVoters);
        for (int i = 0; i < 3; i++) {
            Member next = cluster.start(1).get(0);
            assertThat(cluster.await(next.name + " ready", 20 * SECOND, next::ready)).isLessThan(5 * SECOND);
        }
        awaitVoters(cluster);
        write(cluster, "k", "v");
    }

    /** The second one may be alive on the other side of a cut, so the first one waits for it, but not for ever. */
    @Test
    void aRestartedVoterWaitsForTheMajorityForSomeTime() {
        SimulatedCluster cluster = ready(7, 3);
        Member first = cluster.members.get(0);
        cluster.members.get(1).crash();
        first.crash();
        cluster.run(SECOND);
        Member back = cluster.restart(first);
        assertThat(cluster.await("ready", 100 * SECOND, back::ready)).isBetween(20 * SECOND, 30 * SECOND);
        assertThat(hasEvent(back, "voter-late")).isTrue();
        assertThat(back.node().atomicProblem()).isEqualTo("a majority of the voters n0, n1, n2 is needed, and only n2 is there; n0 restarted, and"
                + " votes only when the majority has taken it in");
    }

    @Test
    void aClusterThatWasScaledDownIsACache() {
        SimulatedCluster cluster = ready(11, 3);
        cluster.members.remove(2).leave();
        cluster.run(SECOND);
        write(cluster, "k", "v");
        for (int i = 0; i < 4; i++) {
            Member gone = cluster.members.get(0);
            gone.crash();
            cluster.run(SECOND);
            Member back = cluster.restart(gone);
            assertThat(cluster.await("ready", 60 * SECOND, back::ready)).isLessThan((i == 0 ? 30 : 10) * SECOND);
        }
        assertThat(cluster.members.get(0).node().atomicProblem()).isEqualTo("the voters n0, n1, n2 begin when all of them are there, and only n0, n1 are there");
    }

    /** The one that is left remembers. So atomic keys are refused until it is restarted too, and the entries of the map are served. */
    @Test
    void whenAMajorityIsLostTheCacheGoesOn() {
        SimulatedCluster cluster = ready(6, 3);
        LockEntry before = run(cluster, cluster.members.get(2), new Acquire(KEY, 1_000, Bytes.EMPTY)).lock();
        cluster.members.get(0).put("entry", "1");
        cluster.await("equal", SECOND, cluster::equal);
        Member first = cluster.members.get(0);
        Member second = cluster.members.get(1);
        first.crash();
        second.crash();
        cluster.run(SECOND);
        List<Member> back = List.of(cluster.restart(first), cluster.restart(second));
        assertThat(cluster.await("ready", 20 * SECOND, cluster::allReady)).isLessThan(10 * SECOND);
        assertThat(back).allMatch(member -> "1".equals(member.value("entry")));
        cluster.run(5 * SECOND);
        Member last = cluster.members.get(0);
        assertThat(last.name).isEqualTo("n2");
        assertThat(run(cluster, last, new Get(KEY)).status()).isEqualTo(Status.UNAVAILABLE);
        assertThat(last.node().atomicProblem()).isEqualTo("too many of the voters n0, n1, n2 restarted at the same time. Restart n2 too: atomic keys then begin empty");
        last.crash();
        cluster.restart(last);
        awaitVoters(cluster);
        LockEntry after = run(cluster, cluster.members.get(0), new Acquire(KEY, 1_000, Bytes.EMPTY)).lock();
        assertThat(before).isNotNull();
        assertThat(after).isNotNull();
        assertThat(after.token()).isGreaterThan(before.token());
    }

    /** Every second value does not fit into a datagram. */
    @ParameterizedTest
    @ValueSource(longs = {150, 400})
    void votersMayBeInDifferentRegions(long oneWayMillis) {
        SimulatedCluster cluster = new SimulatedCluster(12, AtomicClusterScenario::withVoters);
        cluster.regions = new RegionLinks(3, oneWayMillis * MILLI, 0.01, 0, true);
        cluster.start(4);
        awaitVoters(cluster);
        for (int i = 0; i < 4; i++) {
            String value = "x".repeat(i % 2 == 0 ? 1 : Operation.MAX_VALUE_BYTES);
            write(cluster, "key" + i, value);
            assertThat(read(cluster, cluster.members.get(3), "key" + i)).isEqualTo(value);
        }
        Member gone = cluster.members.get(1);
        gone.crash();
        cluster.run(SECOND);
        Member back = cluster.restart(gone);
        cluster.await("ready", 60 * SECOND, back::ready);
        assertThat(back.node().atomicView().votes()).isTrue();
    }
}
