package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.strong.StrongHealth;
import io.grapevine.strong.StrongHealth.State;
import io.grapevine.strong.VoterHealth;
import io.grapevine.strong.group.StrongSettings;
import io.grapevine.strong.sim.Network.Protocol;
import io.grapevine.strong.sim.StrongSimulation.Result;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What every node reports about the voters, also a node that does not vote. */
final class HealthScenario {

    @Test
    void votersStayInStepUnderLoad() {
        simulate(4, true, run -> {
            run.clients.start(run.workload);
            for (int i = 0; i < 20; i++) {
                run.simulator.run(130 * MILLI);
                assertAllSay(run, State.HEALTHY, "Strong keys survive the failure of 1 voter");
            }
        });
    }

    @Test
    void aDeadVoterIsReportedUntilItVotesAgain() {
        simulate(4, true, run -> {
            run.clients.call(run.leader(), IntStream.range(0, 12).mapToObj(i -> command("SETRANGE s:long-" + i + " 100000 x")).toList());
            NodeProcess victim = follower(run);
            String name = victim.machine().name;
            run.faults.powerOff(victim);
            run.simulator.run(2 * SECOND);
            assertAllSay(run, State.AT_RISK, "One more failure stops strong keys: " + name + " is missing");

            NodeProcess observer = run.cluster.processes().get(2);
            victim.machine().start();
            for (int i = 0; i < 100_000 && voter(observer, name).state() == VoterHealth.State.MISSING; i++) {
                run.simulator.run(MILLI / 10);
            }
            assertThat(voter(observer, name).state()).isIn(VoterHealth.State.LOADING, VoterHealth.State.JOINING);
            assertThat(observer.health().failureTolerance()).isZero();
            run.awaitReady();
            run.simulator.run(SECOND);
            assertAllSay(run, State.HEALTHY, "Strong keys survive the failure of 1 voter");
        });
    }

    @Test
    void aVoterThatReceivesNothingIsLagging() {
        simulate(4, true, run -> {
            NodeProcess leader = run.leader();
            Machine deaf = follower(run).machine();
            run.faults.blockInbound(deaf, EnumSet.of(Protocol.TCP), 10 * SECOND);
            run.clients.call(leader, List.of(command("SET s:k a")));
            run.clients.call(leader, List.of(command("SET s:k b")));
            run.simulator.run(3 * SECOND / 2);
            VoterHealth health = voter(leader, deaf.name);
            assertThat(health.state()).isEqualTo(VoterHealth.State.LAGGING);
            assertThat(health.lagRecords()).isEqualTo(2);
            assertThat(health.lagNanos()).isBetween(SECOND, 2 * SECOND);
            assertThat(leader.health().state()).isEqualTo(State.AT_RISK);
        });
    }

    @Test
    void nodesSayWhyThereIsNoLeader() {
        simulate(4, true, run -> {
            run.cluster.processes().subList(0, 2).forEach(run.faults::powerOff);
            run.simulator.run(4 * SECOND);
            for (NodeProcess node : run.cluster.processes()) {
                assertThat(node.health().summary()).startsWith("Strong keys have no leader: ").contains("n1, n2");
                assertThat(node.health().voters()).map(VoterHealth::isHealthy).containsExactly(false, false, true);
            }
        });
    }

    @Test
    void chosenVotersAreAtRiskLongAfterOneHasDied() {
        simulate(3, false, run -> {
            run.faults.powerOff(follower(run));
            run.simulator.run(30 * SECOND);
            assertAllSay(run, State.AT_RISK, "One more failure stops strong keys");
        });
    }

    @ParameterizedTest
    @CsvSource({"3, true", "3, false", "5, true"})
    void aClusterWithoutDisksIsHealthyAfterScalingToTwoNodesAndBack(int size, boolean leaderStays) {
        simulate(size, false, run -> {
            NodeProcess leader = run.leader();
            run.clients.call(leader, List.of(command("SET s:k a")));
            List<NodeProcess> departing = run.cluster.processes().stream()
                    .sorted(Comparator.comparing(node -> (node == leader) == leaderStays)).limit(size - 2).toList();
            departing.forEach(run.faults::stop);
            run.simulator.run(25 * SECOND);
            assertAllSay(run, State.HEALTHY, "Strong keys need all of their voters");
            assertThat(run.leader().health().voters()).hasSize(2);

            departing.forEach(node -> node.machine().start());
            run.awaitReady();
            run.simulator.run(SECOND);
            assertAllSay(run, State.HEALTHY, "Strong keys survive the failure of 1 voter");
        });
    }

    private static void assertAllSay(Run run, State state, String summary) {
        for (NodeProcess node : run.cluster.processes()) {
            StrongHealth health = node.health();
            assertThat(health.summary()).as(node.toString()).startsWith(summary);
            assertThat(health.state()).isEqualTo(state);
        }
    }

    private static NodeProcess follower(Run run) {
        NodeProcess leader = run.leader();
        return Objects.requireNonNull(run.cluster.voters().stream().filter(voter -> voter != leader.machine()).findFirst().orElseThrow().process());
    }

    private static VoterHealth voter(NodeProcess observer, String name) {
        return observer.health().voters().stream().filter(voter -> voter.name().equals(name)).findFirst().orElseThrow();
    }

    private static Operation command(String words) {
        return new Operation(Workload.UNCHECKED, (Object[]) words.split(" ", -1));
    }

    private static void simulate(int size, boolean namesVoters, Consumer<Run> steps) {
        Result result = StrongSimulation.run(1, simulator -> {
            try (Run run = new Run(simulator, size, namesVoters, StrongSettings.COMPACTION_INTERVAL, MILLI)) {
                run.cluster.machines.forEach(machine -> machine.hasDisk = false);
                run.startMachines();
                run.awaitReady();
                simulator.run(SECOND);
                steps.accept(run);
            }
        });
        if (result.violation() != null) {
            throw new AssertionError(result.violation() + "\n" + String.join("\n", result.trace().format(false)));
        }
    }
}
