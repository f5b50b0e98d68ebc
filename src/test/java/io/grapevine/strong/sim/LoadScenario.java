package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.grapevine.strong.sim.Network.Protocol;
import io.grapevine.strong.wire.Lane;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Large values, slow links and slow disks, on three nodes. None of them is a failure, so none may cost the leader its place, unless it can no longer commit. */
final class LoadScenario {

    /** 20 Mbit/s. */
    private static final long SLOW_LINK = 2_500_000;
    private static final int LARGE_BYTES = 1_000_000;
    private static final String LARGE_VALUE = "v".repeat(LARGE_BYTES);

    @Test
    void largeRepliesThroughFollowersCauseNoElection() {
        withSlowLinks(run -> {
            NodeProcess leader = run.leader();
            run.clients.call(leader, List.of(command("SET", "s:large", LARGE_VALUE)));
            List<Operation> reads = sendThroughFollowers(run, 12, "GETEX", "s:large");
            Operation write = command("INCR", "s:n");

            // An election would also delay the write, so report it first.
            run.checkNoElection(() -> {
                run.clients.call(leader, List.of(write));
                run.awaitReplies();
            });

            assertThat(reads).allMatch(read -> LARGE_VALUE.equals(read.reply));
            assertThat(write.endNanos - write.startNanos).as("a write does not wait behind the replies").isLessThan(300 * MILLI);
        });
    }

    @Test
    void followersAnswerReadsFromTheirOwnMemory() {
        withSlowLinks(run -> {
            run.clients.call(run.leader(), List.of(command("SET", "s:large", LARGE_VALUE)));
            run.simulator.run(SECOND);

            List<Operation> reads = sendThroughFollowers(run, 12, "GET", "s:large");
            run.simulator.run(50 * MILLI);

            assertThat(reads).allMatch(read -> LARGE_VALUE.equals(read.reply));
        });
    }

    @Test
    @Slow
    void aLargeWriteCrossesEachLinkOnce() {
        withSlowLinks(run -> {
            Operation write = run.clients.call(followers(run).get(0), List.of(largeWrite())).get(0);
            Operation next = run.clients.call(followers(run).get(1), List.of(command("INCR", "s:n"))).get(0);

            assertThat(List.of(write.reply, next.reply)).containsExactly("+OK", ":1");
            // Once to the leader, and from there to both followers.
            assertThat(next.endNanos - write.startNanos).isLessThan(3 * 8 * LARGE_BYTES * SECOND / SLOW_LINK + SECOND);
        });
    }

    @Slow
    @ParameterizedTest
    @ValueSource(longs = {550, 800, 1_300})
    void aLargeWriteCrossesEachLinkOnceAlthoughItsNodePauses(long pauseMillis) {
        withSlowLinks(run -> assertThat(countTransfers(run, followers(run).get(0), pauseMillis)).isEqualTo(3));
    }

    @Slow
    @ParameterizedTest
    @ValueSource(longs = {550, 800, 1_300})
    void aRelayStaysInUseWhileTheNodeBehindItPauses(long pauseMillis) {
        withSlowLinks(run -> {
            NodeProcess follower = followers(run).get(0);
            List<Machine> pair = List.of(run.leader().machine(), follower.machine());
            run.cluster.network.add(
                    new Network.Cut(EnumSet.allOf(Protocol.class), (from, to) -> pair.containsAll(List.of(from, to))));
            run.simulator.run(3 * SECOND);

            // The relay adds one transfer of the request, and one of the record.
            assertThat(countTransfers(run, follower, pauseMillis)).isEqualTo(5);
        });
    }

    /** Counts what the three nodes, their network and the client allocate, all of which run on this thread. */
    @Test
    void aLargeWriteIsCopiedFewTimes() {
        withSlowLinks(run -> {
            run.cluster.machines.forEach(machine -> machine.uplink.limit(100 * SLOW_LINK));
            NodeProcess follower = followers(run).get(0);
            run.clients.call(follower, List.of(command("MSET", "s:first", "v")));
            ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
            long bytesBefore = threads.getCurrentThreadAllocatedBytes();

            assertThat(run.clients.call(follower, List.of(largeWrite())).get(0).reply).isEqualTo("+OK");
            run.simulator.run(200 * MILLI);

            assertThat((threads.getCurrentThreadAllocatedBytes() - bytesBefore) / (8.0 * LARGE_BYTES)).isLessThan(23);
        });
    }

    /** Counts how often a large write is sent between nodes while its node pauses, as for garbage collection. */
    private static long countTransfers(Run run, NodeProcess node, long pauseMillis) {
        Operation write = largeWrite();
        run.clients.send(node, List.of(write));
        for (int i = 0; i < 8; i++) {
            run.simulator.run(730 * MILLI);
            run.faults.pause(node, pauseMillis * MILLI);
            run.simulator.run(pauseMillis * MILLI);
        }
        run.awaitReplies();
        // The reply needs only a quorum, so the record may still be on its way to one follower.
        run.simulator.run(15 * SECOND);

        assertThat(write.reply).isEqualTo("+OK");
        return run.cluster.processes().stream().mapToLong(each -> each.links().sentBytes()).sum() / (8 * LARGE_BYTES);
    }

    @Test
    @Slow
    void aLargeRecordReachesANodeWithoutAVoteOnce() {
        Stories.simulate(4, true, run -> {
            run.cluster.cacheBytes = 128 << 20;
            Stories.start(run);
            NodeProcess leader = run.leader();
            leader.machine().uplink.limit(SLOW_LINK);
            long startNanos = run.simulator.nanos();

            run.clients.call(leader, List.of(largeWrite()));
            run.simulator.run(4 * SECOND);
            run.clients.call(run.cluster.processes().get(3), List.of(command("INCR", "s:n")));

            assertThat(run.simulator.nanos() - startNanos).isLessThan(3 * 8 * LARGE_BYTES * SECOND / SLOW_LINK + SECOND);
            assertThat(leader.links().largestBacklogBytes()).isLessThan(9L * LARGE_BYTES);
        });
    }

    @Test
    @Slow
    void manyLargeRequestsAndRepliesWaitAtTheirSenders() {
        withSlowLinks(run -> {
            run.cluster.machines.forEach(machine -> machine.uplink.limit(10 * SLOW_LINK));
            run.clients.call(run.leader(), List.of(command("SET", "s:large", LARGE_VALUE)));

            List<Operation> writes = sendThroughFollowers(run, 24, "SET", "s:large", LARGE_VALUE, "GET");
            List<Operation> reads = sendThroughFollowers(run, 24, "GETEX", "s:large");
            run.awaitReplies();

            assertThat(writes).allMatch(write -> LARGE_VALUE.equals(write.reply));
            assertThat(reads).allMatch(read -> LARGE_VALUE.equals(read.reply));
            assertThat(run.cluster.processes()).allMatch(node -> node.links().largestBacklogBytes() < 6 * LARGE_BYTES);
        });
    }

    @Test
    void aLongCommandOnAnyNodeCausesNoElection() {
        withSlowLinks(run -> {
            for (List<NodeProcess> busy : List.of(List.of(run.leader()), followers(run))) {
                busy.forEach(node -> node.runLongCommand(6 * SECOND));
                assertThat(run.clients.call(run.leader(), List.of(command("SET", "s:k", "v"))).get(0).reply).isEqualTo("+OK");
                run.simulator.run(SECOND);
            }
        });
    }

    @Test
    void aLeaderThatIsStuckIsReplaced() {
        checkLeaderIsReplaced(TestSize.seed(1), leader -> leader.runLongCommand(60 * SECOND));
    }

    static int[] seeds() {
        return TestSize.seeds(1, TestSize.of(15, 30, 500));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aLeaderWhoseRecordsDoNotArriveIsReplacedAlthoughItsHeartbeatsDo(int seed) {
        checkLeaderIsReplaced(seed, leader -> leader.links().block(Lane.LOG));
    }

    private static void checkLeaderIsReplaced(int seed, Consumer<NodeProcess> fault) {
        Stories.simulate(seed, 3, false, run -> {
            Stories.start(run);
            NodeProcess leader = run.leader();
            NodeProcess follower = followers(run).get(0);

            fault.accept(leader);
            Operation write = run.clients.call(follower, List.of(command("INCR", "s:n"))).get(0);

            assertThat(write.reply).isEqualTo(":1");
            assertThat(write.endNanos - write.startNanos).isLessThan(15 * SECOND);
            assertThat(run.leader()).isNotSameAs(leader);
        });
    }

    @Test
    void commandsFailInTimeIfRequestsDoNotReachAStableLeader() {
        withSlowLinks(run -> {
            followers(run).forEach(follower -> follower.links().block(Lane.BULK));

            Operation write = sendThroughFollowers(run, 1, "INCR", "s:n").get(0);
            Operation read = sendThroughFollowers(run, 1, "GET", "s:n").get(0);
            run.simulator.run(16 * SECOND);

            assertThat(String.valueOf(write.reply)).startsWith("-UNKNOWN");
            assertThat(String.valueOf(read.reply)).startsWith("-TRYAGAIN");
        });
    }

    @Test
    void commandsEndInTimeIfConnectionsBreakWithinEachRoundTrip() {
        withSlowLinks(run -> {
            NodeProcess follower = followers(run).get(0);
            run.cluster.network.setStreamDelay(200 * MILLI);
            List<Operation> writes = new ArrayList<>();

            for (int i = 0; i < 120; i++) {
                writes.addAll(sendThroughFollowers(run, 1, "INCR", "s:n"));
                follower.links().breakConnections(0);
                run.simulator.run(290 * MILLI);
            }
            run.cluster.network.heal();
            run.awaitReplies();

            assertThat(writes).allMatch(write -> write.endNanos - write.startNanos < 16 * SECOND);
            long doneCount = countReplies(writes, ":");
            assertThat(Long.parseLong(Stories.call(run, 1, "INCRBY s:n 0").substring(1)))
                    .isBetween(doneCount, doneCount + countReplies(writes, "-UNKNOWN"));
        });
    }

    private static long countReplies(List<Operation> operations, String prefix) {
        return operations.stream().filter(operation -> String.valueOf(operation.reply).startsWith(prefix)).count();
    }

    @Test
    void aFollowerLeavesExpiryToTheLeader() {
        withSlowLinks(run -> {
            run.cluster.machines.forEach(machine -> machine.clock.setWallOffsetMillis(0));
            run.simulator.run(5 * SECOND);
            run.clients.call(run.leader(), List.of(command("HSET", "s:h", "f", "v"), command("HEXPIRE", "s:h", 10, "FIELDS", 1, "f")));
            long deadlineMillis = unixMillis(run.leader()) + 10_000;

            // One wrong clock would be outvoted. So there are two, of which the leader does not hear.
            List<NodeProcess> followers = followers(run);
            run.faults.partition(List.of(run.leader().machine()), EnumSet.of(Protocol.UDP), 3 * SECOND);
            followers.forEach(follower -> follower.machine().clock.setWallOffsetMillis(20_000));
            Predicate<NodeProcess> isAhead = node -> unixMillis(node) > deadlineMillis;
            run.simulator.runUntil(() -> followers.stream().anyMatch(isAhead), 5 * SECOND);
            NodeProcess follower = followers.stream().filter(isAhead).findFirst().orElseThrow();

            assertThat(run.clients.call(follower, List.of(command("HGET", "s:h", "f"))).get(0).reply).isEqualTo("v");
        });
    }

    private static long unixMillis(NodeProcess process) {
        return process.driver().call((node, now) -> node.clock().correct(now).wallMillis());
    }

    @Slow
    @ParameterizedTest
    @CsvSource({"400, 4000", "1200, 10000"})
    void slowDisksElectALeaderInOneTerm(long syncMillis, long failoverMillis) {
        for (long seed = 1; seed <= 5; seed++) {
            Stories.simulate(seed, 3, false, run -> {
                run.cluster.machines.forEach(machine -> machine.hasDisk = true);
                Stories.start(run);
                run.cluster.machines.forEach(machine -> machine.disk.syncNanos = syncMillis * MILLI);
                NodeProcess survivor = followers(run).get(0);
                int term = run.leader().replica().term();

                run.faults.powerOff(run.leader());
                Operation write = run.clients.call(survivor, List.of(command("INCR", "s:n"))).get(0);

                assertThat(write.reply).isEqualTo(":1");
                assertThat(write.endNanos - write.startNanos).isLessThan(failoverMillis * MILLI);
                assertThat(run.leader().replica().term()).isEqualTo(term + 1);
            });
        }
    }

    private static void withSlowLinks(Consumer<Run> steps) {
        Stories.simulate(3, false, run -> {
            run.cluster.cacheBytes = 128 << 20;
            Stories.start(run);
            run.cluster.machines.forEach(machine -> machine.uplink.limit(SLOW_LINK));
            run.checkNoElection(() -> steps.accept(run));
        });
    }

    private static List<Operation> sendThroughFollowers(Run run, int count, Object... words) {
        List<Operation> sent = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sent.add(command(words));
            run.clients.send(followers(run).get(i % 2), List.of(sent.get(i)));
        }
        run.simulator.run(10 * MILLI);
        return sent;
    }

    private static List<NodeProcess> followers(Run run) {
        NodeProcess leader = run.leader();
        return run.cluster.processes().stream().filter(node -> node != leader).toList();
    }

    /** Writes eight large values. */
    private static Operation largeWrite() {
        return command(IntStream.range(0, 17).mapToObj(i -> i == 0 ? "MSET" : i % 2 == 1 ? "s:" + i : LARGE_VALUE).toArray());
    }

    private static Operation command(Object... words) {
        return new Operation(Workload.UNCHECKED, words);
    }
}
