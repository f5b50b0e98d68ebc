package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.strong.group.StrongSettings;
import io.grapevine.strong.sim.StrongSimulation.Result;
import io.grapevine.testkit.Slow;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Power cuts at the moments that random runs seldom hit: while the disks of a majority lag behind its memory. */
@Slow
final class PowerCutScenario {

    private static final long SLOW_NANOS = 60 * SECOND;

    @Test
    void followersWithSlowDisksAcknowledgeNothingThatTheyCouldLose() {
        simulate(run -> {
            Machine leader = run.leader().machine();
            others(run, leader).forEach(follower -> follower.disk.maxTaskNanos = SLOW_NANOS);
            write(run, leader);
            cutAndStartAllBut(run, leader);
        });
    }

    @Test
    void aLeaderWithASlowDiskDoesNotCountItself() {
        simulate(run -> {
            Machine leader = run.leader().machine();
            List<Machine> followers = others(run, leader);
            leader.disk.maxTaskNanos = SLOW_NANOS;
            run.faults.powerOff(followers.get(0));
            write(run, leader);
            cutAndStartAllBut(run, followers.get(1));
        });
    }

    @Test
    void votersWhoseLogsHaveFailedAcknowledgeNothingBeforeTheirCheckpoints() {
        simulate(run -> {
            Machine leader = run.leader().machine();
            for (Machine machine : others(run, leader)) {
                machine.disk.hangsInCheckpoints = true;
                run.faults.breakDisk(machine, 30 * MILLI);
            }
            write(run, leader);
            run.simulator.run(4 * SECOND);
            run.cluster.machines.forEach(machine -> write(run, machine));
            cutAndStartAllBut(run, leader);
        });
    }

    /** The page cache shows the batch to the next process, although the disk will never get it. */
    @Test
    void aRestartedVoterDoesNotTrustABatchWhoseSyncHasFailed() {
        // It depends on the seed whether a kill comes before the node has begun new files.
        LongStream.rangeClosed(1, 8).forEach(seed -> simulate(seed, run -> {
            Machine leader = run.leader().machine();
            run.cluster.machines.forEach(machine -> machine.disk.failsSyncs = true);
            run.clients.send(run.leader(), List.of(new Operation(Workload.UNCHECKED, "SETRANGE", "s:long", 50_000, "end")));
            run.simulator.run(run.simulator.duration(2 * MILLI, 50 * MILLI));
            run.cluster.processes().forEach(run.faults::kill);
            run.cluster.machines.forEach(machine -> machine.disk.failsSyncs = false);
            run.settle(run.workload);
            cutAndStartAllBut(run, leader);
            run.settle(run.workload);
            assertThat(run.cluster.machines).noneMatch(machine -> machine.hasFoundDamage);
        }));
    }

    @Test
    void anOrderlyStopDoesNotVouchForTheNextRunOfARelaxedVoter() {
        // With some seeds, the second run writes a checkpoint for another reason.
        for (long seed = 1; seed <= 6; seed++) {
            stopAndCutPowerOfRelaxedVoter(seed);
        }
    }

    private static void stopAndCutPowerOfRelaxedVoter(long seed) {
        simulate(seed, run -> {
            Machine relaxed = others(run, run.leader().machine()).get(0);
            relaxed.isLogRelaxed = true;
            NodeProcess first = Objects.requireNonNull(relaxed.process());
            run.faults.stop(first);
            run.await("no stop", () -> !first.isAlive(), run.cluster::describe);
            run.settle(run.workload);
            assertThat(Objects.requireNonNull(relaxed.process()).replica().firstRun()).isEqualTo(first.replica().firstRun());
            run.faults.powerOff(relaxed);
            run.settle(run.workload);
            assertThat(Objects.requireNonNull(relaxed.process()).replica().firstRun()).isNotEqualTo(first.replica().firstRun());
        });
    }

    @Test
    void relaxedVotersLoseNothingWhileTheirFilesStillShowAnOrderlyStop() {
        simulate(run -> {
            for (NodeProcess node : List.copyOf(run.cluster.processes())) {
                run.faults.stop(node);
                run.await("no stop", () -> !node.isAlive(), run.cluster::describe);
                node.machine().isLogRelaxed = true;
                node.machine().disk.hangsInCheckpoints = true;
                node.machine().start();
                run.awaitReady();
            }
            assertThat(Stories.call(run, 1, "SET s:last kept")).isEqualTo("+OK");

            cutAndStartAllBut(run, run.cluster.machines.get(2));

            assertThat(Stories.call(run, 1, "GET s:last")).isEqualTo("kept");
        });
    }

    @Test
    void writesAreRefusedWhileAMajorityOfTheDisksIsFull() {
        simulate(run -> {
            Machine spared = run.leader().machine();
            others(run, spared).forEach(machine -> machine.disk.isFull = true);
            write(run, spared);
            Operation refused = run.clients.call(Objects.requireNonNull(spared.process()), List.of(run.workload.increment())).get(0);
            assertThat(refused.reply).startsWith("-TRYAGAIN").contains("No space left on device");
            run.cluster.machines.forEach(machine -> machine.disk.isFull = false);
        });
    }

    @Test
    void aLeaderWithAFullDiskHandsOver() {
        simulate(run -> {
            NodeProcess leader = run.leader();
            leader.machine().disk.isFull = true;
            write(run, leader.machine());
            run.await("no handover", () -> run.cluster.leader() != null && run.cluster.leader() != leader, run.cluster::describe);
            run.awaitReplies();
            run.checkNoErrors(node -> true);
            leader.machine().disk.isFull = false;
        });
    }

    private static List<Machine> others(Run run, Machine one) {
        return run.cluster.machines.stream().filter(machine -> machine != one).toList();
    }

    /** Sends some increments, and does not wait for their replies. */
    private static void write(Run run, Machine at) {
        for (int count = 0; count < 5; count++) {
            run.clients.send(Objects.requireNonNull(at.process()), List.of(run.workload.increment()));
            run.simulator.run(50 * MILLI);
        }
    }

    private static void cutAndStartAllBut(Run run, Machine late) {
        for (Machine machine : run.cluster.machines) {
            run.faults.powerOff(machine);
            machine.disk.maxTaskNanos = MILLI;
            machine.disk.hangsInCheckpoints = false;
        }
        others(run, late).forEach(Machine::start);
        run.leader();
    }

    /** Runs the steps on three ready voters with disks. The history has to be linearizable. */
    private static void simulate(Consumer<Run> steps) {
        simulate(1, steps);
    }

    private static void simulate(long seed, Consumer<Run> steps) {
        Result result = StrongSimulation.run(seed, simulator -> {
            try (Run run = new Run(simulator, 3, true, StrongSettings.COMPACTION_INTERVAL, MILLI)) {
                for (Machine machine : run.cluster.machines) {
                    machine.hasDisk = true;
                    machine.isLogRelaxed = false;
                }
                run.startMachines();
                run.awaitReady();
                run.clients.call(run.leader(), List.of(run.workload.increment()));
                steps.accept(run);
                run.settle(run.workload);
                run.checkLinearizable(operation -> true);
            }
        });
        if (result.violation() != null) {
            throw new AssertionError(result.violation() + "\n" + String.join("\n", result.trace().format(true)));
        }
    }
}
