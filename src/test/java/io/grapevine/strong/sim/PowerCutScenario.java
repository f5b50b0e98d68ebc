package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.strong.group.StrongSettings;
import io.grapevine.strong.sim.StrongSimulation.Result;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Power cuts at the moments that random runs seldom hit: while the disks of a majority lag behind its memory. */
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
    void restartedVotersAcknowledgeNothingBeforeTheirCheckpoints() {
        simulate(run -> {
            for (Machine machine : run.cluster.machines) {
                run.faults.powerOff(machine);
                machine.disk.hangsInCheckpoints = true;
            }
            run.cluster.machines.forEach(Machine::start);
            run.simulator.run(4 * SECOND);
            write(run, run.cluster.machines.get(0));
            cutAndStartAllBut(run, run.cluster.machines.get(0));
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
        Result result = StrongSimulation.run(1, simulator -> {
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
