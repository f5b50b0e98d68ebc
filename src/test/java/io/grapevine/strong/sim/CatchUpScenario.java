package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static io.grapevine.strong.sim.Stories.call;
import static io.grapevine.strong.sim.Stories.simulate;
import static io.grapevine.strong.sim.Stories.start;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A voter comes back while clients write. The cluster is a scale model, with 2 MB of keys and 384 KiB of recent records. */
@Slow
final class CatchUpScenario {

    private static final int KEY_COUNT = 100;
    /** A checkpoint takes 4 s, in which the clients write twice as much as the leader keeps in memory. */
    private static final long DISK_BYTES_PER_SECOND = 500_000;

    @Test
    void aRollingRestartUnderWritesTransfersNoState() {
        withKeys(true, run -> {
            BulkWriter writer = new BulkWriter(run, KEY_COUNT);
            run.cluster.machines.forEach(machine -> machine.disk.bytesPerSecond = 2 * DISK_BYTES_PER_SECOND);
            writer.start(1, 100 * MILLI);
            int term = run.leader().replica().term();
            for (Machine machine : run.cluster.machines) {
                term += run.leader().machine() == machine ? 1 : 0;
                stop(run, machine);
                run.simulator.run(3 * SECOND);
                machine.start();
                assertThat(countTransfers(run, machine, 10 * SECOND)).isZero();
                assertThat(machine.isReady()).isTrue();
            }
            assertThat(writer.stop()).allMatch(write -> "+OK".equals(write.reply) && write.endNanos - write.startNanos < SECOND);
            assertThat(run.leader().replica().term()).isEqualTo(term);
        });
    }

    @Test
    void aRestartedVoterWithASlowDiskFetchesOnlyWhatItHasMissed() {
        withKeys(true, run -> {
            BulkWriter writer = new BulkWriter(run, KEY_COUNT);
            Machine follower = follower(run);
            stop(run, follower);
            follower.disk.bytesPerSecond = 2 * DISK_BYTES_PER_SECOND;
            writer.start(1, 40 * MILLI);
            run.simulator.run(2 * SECOND);
            follower.start();
            assertThat(countTransfers(run, follower, 20 * SECOND)).isZero();
            assertThat(lag(run.leader(), Objects.requireNonNull(follower.process()))).as("records behind the leader").isLessThan(KEY_COUNT);
            assertThat(follower.isReady()).isTrue();
            writer.stop();
        });
    }

    @Test
    void aVoterWithAnEmptySlowDiskFetchesTheStateOnce() {
        withKeys(true, run -> {
            BulkWriter writer = new BulkWriter(run, KEY_COUNT);
            Machine follower = follower(run);
            run.faults.wipe(follower);
            follower.disk.bytesPerSecond = DISK_BYTES_PER_SECOND;
            writer.start(1, 100 * MILLI);
            follower.start();
            assertThat(countTransfers(run, follower, 30 * SECOND)).isOne();
            assertThat(run.cluster.hasAllVoters()).isTrue();
            writer.stop();
        });
    }

    @Test
    void aVoterThatHasMissedMoreThanTheLogHoldsFetchesTheStateOnce() {
        withKeys(true, run -> {
            BulkWriter writer = new BulkWriter(run, KEY_COUNT);
            Machine follower = follower(run);
            stop(run, follower);
            follower.disk.bytesPerSecond = DISK_BYTES_PER_SECOND;
            writer.start(1, 100 * MILLI);
            run.simulator.run(20 * SECOND);
            follower.start();
            assertThat(countTransfers(run, follower, 30 * SECOND)).isOne();
            assertThat(follower.isReady()).isTrue();
            writer.stop();
        });
    }

    /** The node is so slow that it fetches 2 MB/s, and the clients write twice as much. */
    @Test
    void aTransferEndsAlthoughClientsWriteFaster() {
        withKeys(false, run -> {
            BulkWriter writer = new BulkWriter(run, KEY_COUNT);
            Machine follower = follower(run);
            NodeProcess leader = run.leader();
            run.faults.wipe(follower);
            run.cluster.network.setStreamDelay(2 * MILLI);
            writer.start(5, 20 * MILLI);
            follower.start();
            NodeProcess node = Objects.requireNonNull(follower.process());
            run.await("no transfer", () -> node.replica().isLoading(), run.cluster::describe);
            for (int round = 0; node.replica().isLoading() || lag(leader, node) > 6; round++) {
                assertThat(round).as("rounds before the node has caught up").isLessThan(40);
                node.pause(250 * MILLI);
                run.simulator.run(251 * MILLI);
            }
            assertThat(writer.stop()).allMatch(write -> "+OK".equals(write.reply) && write.endNanos - write.startNanos < SECOND);
        });
    }

    @Test
    void ttlsKeepRunningThroughSeveralRunsOfOneLog() {
        simulate(1, false, run -> {
            Machine machine = run.cluster.machines.get(0);
            machine.hasDisk = true;
            start(run);
            for (int round = 0; round < 3; round++) {
                call(run, 1, "SET s:lock-" + round + " held PX " + (1_000_000 - machine.clock.elapsedNanos() / MILLI));
                run.faults.powerOff(machine);
                run.simulator.run(100 * SECOND);
                machine.start();
                run.awaitReady();
            }
            long left = 1_000 - machine.clock.elapsedNanos() / SECOND;
            for (int round = 0; round < 3; round++) {
                assertThat(Long.parseLong(call(run, 1, "TTL s:lock-" + round).substring(1))).isBetween(left - 2, left + 2);
            }
            assertThat(machine.disk.names()).as("the first checkpoint").contains("000000000001.state");
        });
    }

    private static void withKeys(boolean haveDisks, Consumer<Run> steps) {
        simulate(3, false, run -> {
            run.cluster.machines.forEach(machine -> machine.hasDisk = haveDisks);
            start(run);
            run.await("too few voters", run.cluster::hasAllVoters, run.cluster::describe);
            new BulkWriter(run, KEY_COUNT + 1).fill();
            steps.accept(run);
            run.settle(run.workload);
        });
    }

    private static long lag(NodeProcess leader, NodeProcess node) {
        return leader.strong().view().appliedIndex() - node.strong().view().appliedIndex();
    }

    private static Machine follower(Run run) {
        return run.cluster.machines.stream().filter(machine -> machine != run.leader().machine()).findFirst().orElseThrow();
    }

    private static void stop(Run run, Machine machine) {
        run.faults.stop(Objects.requireNonNull(machine.process()));
        run.await("no stop", () -> machine.process() == null, run.cluster::describe);
    }

    /** Runs the cluster for a time, and counts how often a node begins to load the whole state. More than once is always a violation. */
    private static int countTransfers(Run run, Machine machine, long nanos) {
        NodeProcess node = Objects.requireNonNull(machine.process());
        int count = 0;
        boolean wasLoading = false;
        for (long endNanos = run.simulator.nanos() + nanos; run.simulator.nanos() < endNanos; run.simulator.run(MILLI / 2)) {
            boolean isLoading = node.replica().isLoading();
            count += isLoading && !wasLoading ? 1 : 0;
            wasLoading = isLoading;
        }
        if (count > 1) {
            throw new Violation("repeated state transfer", node + " began to fetch all keys " + count + " times");
        }
        return count;
    }
}
