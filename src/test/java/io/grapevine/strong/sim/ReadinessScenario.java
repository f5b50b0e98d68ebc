package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static io.grapevine.strong.sim.Stories.call;
import static io.grapevine.strong.sim.Stories.cutOff;
import static io.grapevine.strong.sim.Stories.machines;
import static io.grapevine.strong.sim.Stories.node;
import static io.grapevine.strong.sim.Stories.simulate;
import static io.grapevine.strong.sim.Stories.start;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.strong.VoterHealth;
import io.grapevine.strong.sim.Network.Protocol;
import io.grapevine.testkit.Slow;
import java.util.EnumSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a node with strong keys passes the readiness probe, and when the probe that also needs a leader. */
@Slow
final class ReadinessScenario {

    /** The {@code minReadySeconds} of the StatefulSet. */
    private static final long MIN_READY_NANOS = 10 * SECOND;
    /** After this, a rolling update has stopped waiting for a pod. */
    private static final long LONG_RUNNING_NANOS = 25 * SECOND;

    // ---- ready means in sync

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void aRestartedVoterIsReadyAfterSomeSecondsInSync(boolean haveDisks, boolean isKilled) {
        running(3, haveDisks, run -> {
            int number = follower(run);
            if (isKilled) {
                run.faults.kill(node(run, number));
            } else {
                run.faults.stop(node(run, number));
            }
            run.await("no stop", () -> run.cluster.processes().size() == 2, run.cluster::describe);
            run.simulator.run(SECOND);
            NodeProcess voter = restart(run, number);
            run.await("no vote", () -> voter.replica().votes() && voter.hasLeader(), run.cluster::describe);

            assertThat(run.simulator.runUntil(voter::isReady, 2 * SECOND)).isFalse();
            assertThat(run.simulator.runUntil(voter::isReadyForStrongKeys, 3 * SECOND)).isTrue();
            run.checkNobodyIsLate();
        });
    }

    @Test
    void aVoterThatStartsForTheFirstTimeDoesNotWait() {
        simulate(3, true, run -> {
            run.cluster.machines.forEach(machine -> machine.hasDisk = true);
            start(run);
            assertThat(run.simulator.nanos()).isLessThan(3 * SECOND);
            assertThat(run.simulator.runUntil(() -> run.cluster.processes().stream().allMatch(NodeProcess::isReadyForStrongKeys), 200 * MILLI)).isTrue();
        });
    }

    @Test
    void aVoterThatCannotStoreTheKeysIsNeitherReadyNorInStep() {
        running(3, true, run -> {
            int number = follower(run);
            Machine machine = node(run, number).machine();
            machine.disk.hangsInCheckpoints = true;
            Stories.replaceDisk(run, number);

            assertThat(run.simulator.runUntil(machine::isReady, 70 * SECOND)).as(run.cluster::describe).isFalse();
            assertThat(run.leader().health().voters()).filteredOn(VoterHealth::isHealthy).hasSize(2);
            assertThat(run.leader().health().failureTolerance()).isZero();
        });
    }

    @Test
    void aVoterThatWasHalfwayThroughALoadIsNotInStepWithoutALeader() {
        running(3, true, run -> {
            run.faults.kill(node(run, 3));
            run.simulator.run(3 * SECOND);
            IntStream.range(0, 30).forEach(i -> call(run, 1, "SETRANGE s:long-" + i + " 50000 end"));
            NodeProcess loading = restart(run, 3);
            for (int step = 0; !loading.replica().isLoading(); step++) {
                assertThat(step).as(run.cluster::describe).isLessThan(100_000);
                run.simulator.run(MILLI / 10);
            }
            machines(run, 1, 2).forEach(run.faults::powerOff);
            run.simulator.run(2 * SECOND);

            assertThat(loading.hasLeader()).isFalse();
            assertThat(stateOf(loading, loading.machine())).isEqualTo(VoterHealth.State.LOADING);
        });
    }

    // ---- the probe that needs a leader

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aNodeThatIsCutOffFailsOnlyTheStrongProbe(boolean isLeader) {
        running(3, true, run -> {
            run.simulator.run(LONG_RUNNING_NANOS);
            int number = isLeader ? run.cluster.machines.indexOf(run.leader().machine()) + 1 : follower(run);
            NodeProcess isolated = node(run, number);
            cutOff(run, number);
            BooleanSupplier isAnotherOut = () -> run.cluster.processes().stream().anyMatch(node -> node != isolated && !node.isReadyForStrongKeys());
            assertThat(run.simulator.runUntil(isAnotherOut, 10 * SECOND)).as("a failover takes no other node out of service").isFalse();

            assertThat(run.simulator.runUntil(() -> isolated.isReadyForStrongKeys() || !isolated.isReady(), 70 * SECOND)).isFalse();
            run.faults.reconnect();
            run.await("not ready again", isolated::isReadyForStrongKeys, run.cluster::describe);
        });
    }

    @Test
    void aVoterWhoseDiskFailsFailsOnlyTheStrongProbe() {
        running(3, true, run -> {
            NodeProcess voter = node(run, follower(run));
            voter.machine().disk.failsSyncs = true;
            call(run, 1, "INCR s:id");
            run.simulator.run(8 * SECOND);
            assertThat(voter.isReady()).isTrue();
            assertThat(voter.isReadyForStrongKeys()).isFalse();
            voter.machine().disk.failsSyncs = false;
            run.await("not ready again", voter::isReadyForStrongKeys, run.cluster::describe);
        });
    }

    @Test
    void aRolloutRepairsALostQuorum() {
        running(3, true, run -> {
            run.simulator.run(LONG_RUNNING_NANOS);
            machines(run, 1, 2).forEach(run.faults::powerOff);
            run.simulator.run(10 * SECOND);
            assertThat(node(run, 3).isReadyForStrongKeys()).isFalse();

            // The last node finds no seed either, and goes on alone after the join timeout.
            run.cluster.seeds = machines(run, 3);
            rollOut(run, 3);
            run.cluster.seeds = machines(run, 1, 2, 3);
            rollOut(run, 2, 1);
            assertThat(call(run, 1, "INCR s:id")).endsWith("2");
        });
    }

    @Test
    void aRolloutGoesOnIfTheQuorumIsLostWhileItWaits() {
        running(3, true, run -> {
            run.faults.kill(node(run, 3));
            NodeProcess updated = restart(run, 3);
            run.await("not ready", updated::isReadyForStrongKeys, run.cluster::describe);
            machines(run, 1, 2).forEach(run.faults::powerOff);
            run.await("still ready", () -> !updated.isReadyForStrongKeys(), run.cluster::describe);

            awaitAvailable(run, updated);
            rollOut(run, 2, 1);
            assertThat(call(run, 1, "INCR s:id")).endsWith("2");
        });
    }

    @Test
    void nodesThatReachEachOtherButElectNobodyReturnToService() {
        running(3, true, run -> {
            run.simulator.run(LONG_RUNNING_NANOS);
            run.cluster.machines.forEach(machine -> machine.disk.failsSyncs = true);
            call(run, 1, "INCR s:id");
            run.await("still ready", () -> run.cluster.processes().stream().noneMatch(NodeProcess::isReadyForStrongKeys), run.cluster::describe);

            run.cluster.processes().forEach(node -> awaitAvailable(run, node));
            assertThat(run.cluster.leader()).isNull();
        });
    }

    @Test
    void aNodeThatOnlyGossipsStaysOutOfService() {
        running(3, true, run -> {
            run.simulator.run(LONG_RUNNING_NANOS);
            int number = follower(run);
            run.faults.partition(machines(run, number), EnumSet.of(Protocol.TCP), 1_000 * SECOND);
            run.simulator.run(70 * SECOND);
            assertThat(node(run, number).isReadyForStrongKeys()).isFalse();
        });
    }

    /** Replaces pods as the StatefulSet controller does: the next one only when the last one is available. */
    private static void rollOut(Run run, int... numbers) {
        for (int number : numbers) {
            machines(run, number).forEach(run.faults::powerOff);
            awaitAvailable(run, restart(run, number));
        }
    }

    private static void awaitAvailable(Run run, NodeProcess node) {
        assertThat(run.simulator.runUntil(node::isReadyForStrongKeys, 90 * SECOND)).as(run.cluster::describe).isTrue();
        assertThat(run.simulator.runUntil(() -> !node.isReadyForStrongKeys(), MIN_READY_NANOS)).as(run.cluster::describe).isFalse();
    }

    private static NodeProcess restart(Run run, int number) {
        machines(run, number).forEach(Machine::start);
        return node(run, number);
    }

    private static int follower(Run run) {
        return run.leader() == node(run, 3) ? 2 : 3;
    }

    private static VoterHealth.State stateOf(NodeProcess observer, Machine machine) {
        return observer.health().voters().stream().filter(voter -> voter.name().equals(machine.name)).findFirst().orElseThrow().state();
    }

    /** Starts nodes that have the counter {@code s:id} at 1. */
    private static void running(int size, boolean haveDisks, Consumer<Run> steps) {
        simulate(size, false, run -> {
            run.cluster.machines.forEach(machine -> machine.hasDisk = haveDisks);
            start(run);
            call(run, 1, "INCR s:id");
            run.simulator.run(2 * SECOND);
            steps.accept(run);
        });
    }
}
