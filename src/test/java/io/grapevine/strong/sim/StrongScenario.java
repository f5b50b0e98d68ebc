package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.CacheSettings;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.strong.group.StrongSettings;
import io.grapevine.strong.sim.Network.Protocol;
import io.grapevine.strong.sim.StrongSimulation.Result;
import io.grapevine.testkit.Slow;
import io.grapevine.types.HashValue;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Cases that random runs meet rarely, and what failed seeds have shown. They are explicit steps, because a seed gives another run after each change of
 * the code.
 */
final class StrongScenario {

    @Test
    void aTransactionAbortsIfAMissingKeyWasWrittenAndRemoved() {
        simulate(run -> {
            NodeProcess node = run.leader();
            ClientConnection watcher = run.clients.send(node, List.of(command("WATCH s:k")));
            run.simulator.run(SECOND / 10);
            run.clients.call(node, List.of(command("SET s:k a"), command("DEL s:k")));
            assertThat(call(run, watcher, "CAS s:k nil b")).isEqualTo(Model.NIL);

            call(run, watcher, "WATCH s:k");
            run.clients.call(node, List.of(command("SET s:other a"), command("DEL s:other"), command("WATCH s:k")));
            assertThat(call(run, watcher, "CAS s:k nil b")).isEqualTo("[+OK]");
        });
    }

    @Test
    void aRequestRunsOnceAcrossARestartOfAllVotersFromTheirSnapshots() {
        simulate(run -> {
            for (Machine machine : run.cluster.machines) {
                machine.hasDisk = true;
                machine.keepsLog = false;
            }
            NodeProcess asker = run.cluster.processes().get(SimulatedCluster.VOTER_COUNT);
            run.faults.blockInbound(asker.machine(), EnumSet.of(Protocol.TCP), SECOND);
            Operation increment = run.workload.increment();
            run.clients.send(asker, List.of(increment));
            run.simulator.run(20 * MILLI);
            run.faults.resetConnections(run.leader(), 60 * SECOND);
            for (NodeProcess voter : run.cluster.processes().subList(0, SimulatedCluster.VOTER_COUNT)) {
                run.faults.stop(voter);
                run.faults.restartAfter(voter, MILLI);
            }
            run.await("no reply", () -> increment.reply != null, increment::toString);
            run.settle(run.workload);
            run.checkLinearizable(operation -> true);
        });
    }

    @Test
    void overloadedVotersElectALeaderAlthoughVotesTakeLongerThanTheElectionTimeout() {
        simulate(run -> {
            NodeProcess leader = run.leader();
            int term = leader.strong().view().term();
            run.cluster.network.setStreamDelay(200 * MILLI);
            run.faults.kill(leader);
            assertThat(run.simulator.runUntil(() -> run.cluster.leader() != null, 10 * SECOND)).as("a leader is elected").isTrue();
            Operation increment = run.workload.increment();
            run.clients.call(run.leader(), List.of(increment));
            assertThat(increment.reply).isEqualTo(":1");
            assertThat(run.leader().strong().view().term()).isLessThan(term + 10);
        });
    }

    @Test
    void aLeaderThatWakesFromAPauseAnswersNoOutdatedRead() {
        simulate(run -> {
            NodeProcess leader = run.leader();
            NodeProcess other = run.cluster.processes().get(SimulatedCluster.VOTER_COUNT);
            run.clients.call(leader, List.of(run.workload.increment()));
            // From now on, the event loops answer reads by themselves.
            run.clients.call(leader, run.workload.readEverything());
            run.faults.pause(leader, 2 * SECOND);
            run.faults.partition(List.of(leader.machine()), EnumSet.allOf(Protocol.class), 3 * SECOND);
            run.clients.call(other, List.of(run.workload.increment()));
            run.clients.call(leader, run.workload.readEverything());
            run.checkLinearizable(operation -> true);
        });
    }

    @Test
    void aReadUnderTheLeaseWaitsOnlyForTheWritesAndTheExpiryOfItsOwnKey() {
        simulate(run -> {
            NodeProcess leader = run.leader();
            run.clients.call(leader, List.of(command("HSET s:hash f v"), command("SET s:written a"), command("SET s:expiring a PX 100")));
            run.clients.call(leader, List.of(command("HGET s:hash f")));
            run.faults.partition(List.of(leader.machine()), EnumSet.allOf(Protocol.class), 3 * SECOND);
            run.clients.send(leader, List.of(command("SET s:written b")));
            run.simulator.run(20 * MILLI);
            assertThat(isAnsweredAtOnce(run, leader, "HGET s:hash f")).isTrue();
            assertThat(isAnsweredAtOnce(run, leader, "GET s:expiring")).isTrue();
            assertThat(isAnsweredAtOnce(run, leader, "GET s:written")).isFalse();
            run.simulator.run(80 * MILLI);
            assertThat(isAnsweredAtOnce(run, leader, "EXISTS s:hash")).isTrue();
            assertThat(isAnsweredAtOnce(run, leader, "GET s:expiring")).isFalse();
            run.simulator.run(SECOND / 2);
            assertThat(isAnsweredAtOnce(run, leader, "HGET s:hash f")).isFalse();
        });
    }

    @Test
    void onlyTheCommandsOfTheLeaderSeeAnUncommittedHash() {
        simulate(run -> {
            NodeProcess leader = run.leader();
            run.faults.partition(List.of(leader.machine()), EnumSet.allOf(Protocol.class), 3 * SECOND);
            run.clients.send(leader, List.of(command("HSET s:hash f v")));
            run.simulator.run(20 * MILLI);
            assertThat(leader.strongEntries()).hasSize(1);
            ByteKeyCache reader = new ByteKeyCache(leader.driver(), new CacheSettings(1 << 20, VersionedEntry.FOREVER));
            assertThat(reader.values().get("s:hash".getBytes(StandardCharsets.US_ASCII), HashValue.EMPTY)).isSameAs(HashValue.EMPTY);
        });
    }

    private static boolean isAnsweredAtOnce(Run run, NodeProcess node, String words) {
        Operation read = command(words);
        run.clients.send(node, List.of(read));
        run.simulator.run(10 * MILLI);
        return read.reply != null;
    }

    @Test
    void aDeposedLeaderUndoesItsWritesBeforeItCatchesUp() {
        simulate(10, run -> {
            NodeProcess leader = run.leader();
            NodeProcess other = run.cluster.processes().get(SimulatedCluster.VOTER_COUNT);
            run.clients.call(leader, List.of(command("SET s:k committed")));
            run.faults.partition(List.of(leader.machine()), EnumSet.allOf(Protocol.class), 3 * SECOND);
            // It removes the key here, and does nothing when it is repeated at the successor.
            run.clients.send(leader, List.of(command("UNLOCK s:k committed")));
            run.simulator.run(MILLI);
            run.faults.pause(leader, 7 * SECOND);
            run.simulator.run(SECOND + SECOND / 2);
            // The successor compacts its log, so its first message to the old leader is a snapshot.
            for (int i = 0; i < 30; i++) {
                run.clients.call(other, List.of(command("SET s:k " + i)));
            }
            run.faults.resetConnections(run.leader(), 60 * SECOND);
            run.simulator.run(2 * SECOND);
            run.settle(run.workload);
        });
    }

    @Test
    void twoRestartedVotersGetTheKeysOfTheThird() {
        simulate(run -> {
            NodeProcess leader = run.leader();
            run.clients.call(leader, List.of(run.workload.increment()));
            run.cluster.processes().stream().filter(node -> node != leader).forEach(run.faults::kill);
            run.simulator.run(SECOND);
            run.settle(run.workload);
            run.checkLinearizable(operation -> true);
        });
    }

    @Test
    void aLeaderThatOnlyALearnerAnswersMakesWayForANewGeneration() {
        simulate(run -> {
            NodeProcess leader = run.leader();
            List<NodeProcess> followers = run.cluster.processes().stream().filter(node -> node != leader && node.replica().votes()).toList();
            run.faults.kill(followers.get(0));
            followers.get(0).machine().start();
            Origin learner = Objects.requireNonNull(followers.get(0).machine().process()).driver().map().self();
            while (!leader.replica().members().contains(learner)) {
                run.simulator.run(run.cluster.network.latencyNanos() / 10);
            }
            run.faults.kill(followers.get(1));
            run.settle(run.workload);
            run.checkLinearizable(operation -> true);
        });
    }

    @Test
    void nodesEndEqualIfOnlyAHalfLoadedStateIsLeft() {
        simulate(run -> {
            run.clients.call(run.leader(), IntStream.range(0, 12).mapToObj(i -> command("SETRANGE s:long-" + i + " 100000 x")).toList());
            // Among equally advanced voters, the first one founds the next generation.
            Machine loader = run.cluster.voters().get(0);
            run.faults.kill(Objects.requireNonNull(loader.process()));
            run.simulator.run(2 * SECOND);
            loader.start();
            while (Objects.requireNonNull(loader.process()).strongEntries().isEmpty()) {
                run.simulator.run(run.cluster.network.latencyNanos() / 2);
            }
            run.cluster.processes().stream().filter(node -> node.machine() != loader).forEach(run.faults::powerOff);
            // Numbers of entries begin at the wall clock of the leader.
            run.cluster.machines.forEach(machine -> run.faults.setWallClock(machine, -100_000));
            run.settle(run.workload);
        });
    }

    @Test
    @Slow
    void failoverIsQuickAlthoughTheOtherVoterLagsByManyRecords() {
        simulate(run -> {
            NodeProcess leader = run.leader();
            Machine lagging = run.cluster.voters().stream().filter(voter -> voter != leader.machine()).findFirst().orElseThrow();
            ClientConnection writer = run.clients.send(leader, List.of(run.workload.increment()));
            run.faults.partition(List.of(lagging), EnumSet.of(Protocol.TCP), 60 * SECOND);
            run.simulator.run(SECOND / 10);
            incrementOneByOne(run, writer, 2_500);
            run.faults.kill(leader);
            run.cluster.network.heal();
            long crashNanos = run.simulator.nanos();
            Operation probe = run.clients.call(run.leader(), List.of(run.workload.increment())).get(0);
            assertThat(probe.endNanos - crashNanos).isLessThan(2 * SECOND);
        });
    }

    /** Each increment becomes a record of its own. */
    private static void incrementOneByOne(Run run, ClientConnection connection, int count) {
        for (int i = 0; i < count; i++) {
            Operation increment = run.workload.increment();
            connection.send(List.of(increment), () -> {});
            while (increment.reply == null) {
                run.simulator.run(MILLI);
            }
        }
    }

    private static void simulate(Consumer<Run> steps) {
        simulate(StrongSettings.COMPACTION_INTERVAL, steps);
    }

    /** Runs the steps on five ready nodes without disks, three of which are named voters. */
    private static void simulate(int compactionInterval, Consumer<Run> steps) {
        Result result = StrongSimulation.run(1, simulator -> {
            try (Run run = new Run(simulator, 5, true, compactionInterval, MILLI)) {
                run.cluster.machines.forEach(machine -> machine.hasDisk = false);
                run.startMachines();
                run.awaitReady();
                steps.accept(run);
            }
        });
        if (result.violation() != null) {
            throw new AssertionError(result.violation() + "\n" + String.join("\n", result.trace().format(true)));
        }
    }

    private static String call(Run run, ClientConnection connection, String words) {
        Operation operation = command(words);
        connection.send(List.of(operation), () -> {});
        run.await("no reply", () -> operation.reply != null, operation::toString);
        return String.valueOf(operation.reply);
    }

    private static Operation command(String words) {
        return new Operation(Workload.UNCHECKED, (Object[]) words.split(" ", -1));
    }
}
