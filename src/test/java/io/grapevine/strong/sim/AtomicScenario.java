package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Bytes;
import io.grapevine.node.Node;
import io.grapevine.node.atomic.AtomicEntry;
import io.grapevine.node.atomic.Condition;
import io.grapevine.node.atomic.LockEntry;
import io.grapevine.node.atomic.Operation;
import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Add;
import io.grapevine.node.atomic.Operation.Get;
import io.grapevine.node.atomic.Operation.Put;
import io.grapevine.node.atomic.Operation.Release;
import io.grapevine.node.atomic.Operation.Renew;
import io.grapevine.node.atomic.Outcome.Status;
import io.grapevine.strong.group.StrongSettings;
import io.grapevine.strong.sim.Network.Protocol;
import io.grapevine.strong.sim.StrongSimulation.Result;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Atomic keys and locks in clusters without strong keys: how their log begins, and what becomes of them when voters or whole clusters are lost. */
@Slow
final class AtomicScenario {

    private static final Bytes KEY = Bytes.of("key");
    private static final Bytes LOCK = Bytes.of("lock");
    private static final long HOUR_MILLIS = 3_600_000;
    /** So many values of 4 KiB take several parts of a restore. */
    private static final int LARGE_KEYS = 300;

    // ---- without named voters

    @Test
    void theLogSleepsUntilTheFirstOperationAndNoNodeStopsBeingReady() {
        simulate(5, false, run -> {
            startAsleep(run);
            run.simulator.run(3 * SECOND);
            assertThat(run.cluster.processes()).noneMatch(node -> node.strong().atomic().isAwake());
            run.atomicClients.send(node(run, 4), new Add(KEY, 1));
            for (int step = 0; step < 500; step++) {
                run.simulator.run(MILLI);
                assertThat(run.cluster.machines).allMatch(Machine::isReady);
            }
            assertThat(run.atomicClients.history().get(0).outcome().status()).isEqualTo(Status.DONE);
            run.await("too few voters", run.cluster::hasAllVoters, run.cluster::describe);
        });
    }

    @Test
    void onlyTheLargerSideOfAPartitionStartsTheLog() {
        simulate(5, false, run -> {
            startAsleep(run);
            run.faults.partition(run.cluster.machines.subList(0, 2), EnumSet.allOf(Protocol.class), 100 * SECOND);
            run.simulator.run(25 * SECOND);
            assertThat(status(run, 1, acquire(HOUR_MILLIS))).isEqualTo(Status.UNAVAILABLE);
            assertThat(status(run, 5, acquire(HOUR_MILLIS))).isEqualTo(Status.DONE);
        });
    }

    @Test
    void aDisconnectedNodeStartsNoLogOfItsOwn() {
        simulate(3, false, run -> {
            startAsleep(run);
            node(run, 1).driver().run(Node::disconnect);
            run.simulator.run(5 * SECOND);
            assertThat(status(run, 1, acquire(HOUR_MILLIS))).isEqualTo(Status.UNAVAILABLE);
            assertThat(status(run, 3, acquire(HOUR_MILLIS))).isEqualTo(Status.DONE);
        });
    }

    /** A restarted node can be ready before it has heard of the log. */
    @Test
    void aHastyRollingRestartWithoutDisksLosesNothing() {
        simulate(3, false, run -> {
            startAsleep(run);
            LockEntry held = run.atomicJudge.awaitGrant(LOCK);
            run.await("too few voters", run.cluster::hasAllVoters, run.cluster::describe);
            for (NodeProcess node : run.cluster.processes()) {
                run.faults.stop(node);
                run.await("no stop", () -> !node.isAlive(), run.cluster::describe);
                node.machine().start();
                run.await("not ready", node.machine()::isReady, run.cluster::describe);
            }
            assertThat(status(run, 3, new Renew(LOCK, held.token(), HOUR_MILLIS))).isEqualTo(Status.DONE);
            assertThat(run.leader().strong().view().generation()).isEqualTo(1);
        });
    }

    // ---- concurrent writes

    /** Each write arrives while earlier ones are being committed. */
    @Test
    void overlappingWritesOfOneKeyAreAllCounted() {
        simulate(3, true, run -> {
            start(run);
            NodeProcess leader = run.leader();
            AtomicEntry expected = run.atomicClients.call(leader, new Add(Bytes.of("expected"), 100)).entry();
            for (int count = 0; count < 100; count++) {
                run.atomicClients.send(leader, new Add(KEY, 1));
                run.simulator.run(MILLI / 5);
            }
            run.simulator.run(SECOND);
            assertThat(run.atomicClients.call(leader, new Get(KEY)).entry()).extracting(AtomicEntry::value).isEqualTo(requireNonNull(expected).value());
        });
    }

    // ---- losses

    @Test
    void tokensRiseAcrossAPowerCutAlthoughTheClocksAreSetBack() {
        simulate(3, true, run -> {
            for (Machine machine : run.cluster.machines) {
                machine.hasDisk = true;
                machine.prefixes = List.of(Workload.STRONG_PREFIX);
            }
            start(run);
            AtomicEntry written = run.atomicClients.call(node(run, 1), new Add(KEY, 7)).entry();
            LockEntry held = run.atomicJudge.awaitGrant(LOCK);
            status(run, 1, new Renew(LOCK, held.token(), HOUR_MILLIS));
            Bytes other = Bytes.of("released");
            status(run, 2, new Release(other, run.atomicJudge.awaitGrant(other).token()));
            Stories.writeCheckpoints(run);
            for (int cut = 0; cut < 3; cut++) {
                run.cluster.machines.forEach(run.faults::powerOff);
                run.cluster.machines.forEach(machine -> run.faults.setWallClock(machine, -HOUR_MILLIS));
                start(run);
                run.simulator.run(3 * SECOND);
            }
            assertThat(run.atomicClients.call(node(run, 3), new Get(KEY)).entry()).isEqualTo(written);
            assertThat(status(run, 3, acquire(HOUR_MILLIS))).isEqualTo(Status.CONDITION_FAILED);
            assertThat(status(run, 2, new Acquire(other, HOUR_MILLIS, Bytes.EMPTY))).isEqualTo(Status.DONE);
            assertThat(status(run, 1, new Release(LOCK, held.token()))).isEqualTo(Status.DONE);
            run.atomicJudge.checkHistory();
        });
    }

    @Test
    void aNewGenerationWaitsForALockThatItHasLost() {
        simulate(3, true, run -> {
            start(run);
            // From then on the versions are ahead of all clocks, and rise by one.
            run.cluster.machines.forEach(machine -> run.faults.setWallClock(machine, HOUR_MILLIS));
            run.atomicJudge.awaitGrant(Bytes.of("earlier"));
            run.simulator.run(SECOND);
            run.cluster.machines.forEach(machine -> run.faults.setWallClock(machine, 0));
            run.faults.partition(List.of(node(run, 3).machine()), EnumSet.allOf(Protocol.class), 4 * SECOND);
            run.simulator.run(3 * SECOND);
            // Refused attempts use up versions, too, so more versions have to be lost than there will be attempts.
            for (int count = 0; count < 500; count++) {
                run.atomicClients.send(node(run, 1), new Add(KEY, 1));
                run.simulator.run(MILLI / 5);
            }
            assertThat(status(run, 1, acquire(25_000))).isEqualTo(Status.DONE);
            List.of(node(run, 1), node(run, 2)).forEach(run.faults::kill);
            run.faults.heal();
            run.awaitReady();
            assertThat(status(run, 1, new Get(KEY))).as("keys go on, without the lost writes").isEqualTo(Status.NOT_FOUND);
            assertThat(node(run, 1).strong().atomic().problem()).contains("none is granted");
            assertThat(node(run, 1).strong().atomic().keyProblem()).isNull();
            run.atomicJudge.awaitGrant(LOCK);
            run.atomicJudge.checkLocks();
        });
    }

    @Test
    void aNewGenerationDoesNotRenewALockThatHasAnotherHolder() {
        simulate(3, true, run -> {
            start(run);
            LockEntry old = Objects.requireNonNull(run.atomicClients.call(node(run, 3), acquire(2_000)).lock());
            run.faults.partition(List.of(node(run, 3).machine()), EnumSet.allOf(Protocol.class), 5 * SECOND);
            run.simulator.run(4 * SECOND);
            assertThat(status(run, 1, acquire(25_000))).isEqualTo(Status.DONE);
            List.of(node(run, 1), node(run, 2)).forEach(run.faults::kill);
            run.faults.heal();
            run.awaitReady();
            assertThat(status(run, 3, new Renew(LOCK, old.token(), 2_000))).isEqualTo(Status.UNAVAILABLE);
            run.atomicJudge.awaitGrant(LOCK);
            run.atomicJudge.checkLocks();
        });
    }

    @Test
    void aLeaderThatIsCutOffAnswersNoOutdatedRead() {
        simulate(3, true, run -> {
            start(run);
            NodeProcess leader = run.leader();
            run.atomicClients.call(leader, new Add(KEY, 1));
            run.faults.partition(List.of(leader.machine()), EnumSet.allOf(Protocol.class), 5 * SECOND);
            run.faults.pause(leader, 3 * SECOND);
            run.atomicClients.call(run.cluster.processes().stream().filter(node -> node != leader).findFirst().orElseThrow(), new Add(KEY, 1));
            run.atomicClients.call(leader, new Get(KEY));
            run.atomicJudge.checkHistory();
        });
    }

    // ---- backups

    @Test
    void aNodeThatStartsLateRestoresKeysLocksAndTokens() {
        Result result = StrongSimulation.run(1, simulator -> {
            List<AtomicEntry> saved = new ArrayList<>();
            byte[] backup;
            LockEntry held;
            try (Run earlier = newRun(simulator, 4, true)) {
                earlier.cluster.machines.get(3).hasDisk = true;
                earlier.cluster.machines.forEach(machine -> machine.clock.setWallOffsetMillis(HOUR_MILLIS));
                start(earlier);
                for (int i = 0; i < LARGE_KEYS; i++) {
                    saved.add(Objects.requireNonNull(earlier.atomicClients.call(node(earlier, 1), put(i, new byte[Operation.MAX_VALUE_BYTES])).entry()));
                }
                held = Objects.requireNonNull(earlier.atomicClients.call(node(earlier, 4), acquire(HOUR_MILLIS)).lock());
                node(earlier, 4).writeSnapshot();
                backup = Files.readAllBytes(file(earlier, ".1.snapshot"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            restoreLate(simulator, backup, saved, held);
        });
        check(result);
    }

    private static void restoreLate(Simulator simulator, byte[] backup, List<AtomicEntry> saved, LockEntry held) {
        try (Run run = newRun(simulator, 4, true)) {
            run.cluster.voters().forEach(Machine::start);
            run.leader();
            AtomicEntry newer = run.atomicClients.call(node(run, 1), put(0, new byte[1])).entry();
            Files.write(file(run, ".1.snapshot"), backup);
            run.cluster.machines.get(3).hasDisk = true;
            start(run);
            run.await("no restore", () -> Files.exists(file(run, ".not-restored")), run.cluster::describe);
            for (int i = 0; i < LARGE_KEYS; i++) {
                assertThat(run.atomicClients.call(node(run, 2), new Get(put(i, new byte[0]).key())).entry()).isEqualTo(i == 0 ? newer : saved.get(i));
            }
            assertThat(run.atomicClients.call(node(run, 2), acquire(HOUR_MILLIS)).lock()).isEqualTo(held);
            assertThat(run.atomicJudge.awaitGrant(Bytes.of("other")).token()).as("above those that were issued after the backup").isGreaterThan(held.token() + 1_000_000);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aSnapshotLeavesOutALogThatWasNeverUsed() {
        simulate(3, true, run -> {
            start(run);
            assertThat(isBlank(node(run, 1))).as("the previous release can read it").isTrue();
            status(run, 1, new Release(LOCK, run.atomicJudge.awaitGrant(LOCK).token()));
            assertThat(isBlank(node(run, 1))).isFalse();
        });
    }

    private static boolean isBlank(NodeProcess process) {
        return process.driver().call((node, now) -> Objects.requireNonNull(process.strong().scan()).isBlank());
    }

    private static Put put(int number, byte[] value) {
        return new Put(Bytes.of("key-" + number), Bytes.of(value), Condition.ANY);
    }

    private static Acquire acquire(long ttlMillis) {
        return new Acquire(LOCK, ttlMillis, Bytes.EMPTY);
    }

    private static Path file(Run run, String suffix) {
        return run.cluster.directory().resolve("n4" + suffix);
    }

    private static Status status(Run run, int number, Operation operation) {
        return run.atomicClients.call(node(run, number), operation).status();
    }

    private static NodeProcess node(Run run, int number) {
        return Objects.requireNonNull(run.cluster.machines.get(number - 1).process());
    }

    private static void start(Run run) {
        run.startMachines();
        run.awaitReady();
    }

    private static void startAsleep(Run run) {
        run.startMachines();
        run.await("not ready", () -> run.cluster.machines.stream().allMatch(Machine::isReady), run.cluster::describe);
        run.simulator.run(2 * SECOND);
    }

    private static Run newRun(Simulator simulator, int size, boolean namesVoters) {
        Run run = new Run(simulator, size, namesVoters, StrongSettings.COMPACTION_INTERVAL, MILLI);
        for (Machine machine : run.cluster.machines) {
            machine.prefixes = List.of();
            machine.hasDisk = false;
            machine.isLogRelaxed = false;
            machine.clock.setWallOffsetMillis(0);
        }
        return run;
    }

    private static void simulate(int size, boolean namesVoters, Consumer<Run> steps) {
        check(StrongSimulation.run(1, simulator -> {
            try (Run run = newRun(simulator, size, namesVoters)) {
                steps.accept(run);
            }
        }));
    }

    private static void check(Result result) {
        if (result.violation() != null) {
            throw new AssertionError(result.violation() + "\n" + String.join("\n", result.trace().format(false)));
        }
    }
}
