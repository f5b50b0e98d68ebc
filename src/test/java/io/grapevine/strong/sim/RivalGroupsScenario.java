package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.SECOND;
import static io.grapevine.strong.sim.Stories.awaitVoters;
import static io.grapevine.strong.sim.Stories.call;
import static io.grapevine.strong.sim.Stories.cutOff;
import static io.grapevine.strong.sim.Stories.machines;
import static io.grapevine.strong.sim.Stories.node;
import static io.grapevine.strong.sim.Stories.replaceDisk;
import static io.grapevine.strong.sim.Stories.simulate;
import static io.grapevine.strong.sim.Stories.start;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two groups meet that were founded without knowing of each other: which one stays, and what becomes of the keys of the other one. */
@Slow
final class RivalGroupsScenario {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theCopiesOfOtherMembersOutlastAnEmptyGroupOfRestartedSeeds(boolean namesVoters) {
        simulate(5, namesVoters, run -> {
            startSeedsFirst(run);
            call(run, 4, "SET s:old kept");
            restartSeedsApart(run);
            awaitOneGroup(run);
            assertThat(call(run, 1, "GET s:old")).contains("kept");
            assertThat(run.cluster.processes()).allMatch(node -> node.strong().abandonedCopy() == null);
        });
    }

    @Test
    void aCopyOnADiskOutlastsAnEmptyGroup() {
        simulate(4, true, run -> {
            Machine holder = machines(run, 4).get(0);
            holder.hasDisk = true;
            start(run);
            call(run, 4, "SET s:old kept");
            run.simulator.run(2 * SECOND);
            run.cluster.machines.forEach(run.faults::powerOff);
            run.cluster.seeds.forEach(Machine::start);
            run.leader();
            awaitOneGroup(run);
            assertThat(call(run, 1, "GET s:old")).contains("kept");
        });
    }

    @Test
    void aLoneVoterWithKeysOutlastsThreeVotersWithout() {
        simulate(4, false, run -> {
            startSeedsFirst(run);
            call(run, 4, "SET s:old kept");
            for (int number = 1; number <= 3; number++) {
                NodeProcess seed = node(run, number);
                run.faults.stop(seed);
                run.await("no stop", () -> !seed.isAlive(), run.cluster::describe);
            }
            awaitVoters(run, "n4");
            restartSeedsApart(run);
            awaitOneGroup(run);
            assertThat(call(run, 1, "GET s:old")).contains("kept");
        });
    }

    @Test
    void theGroupThatIsNotChosenKeepsItsKeysInMemory() {
        byte[][] copy = new byte[1][];
        simulate(5, false, run -> {
            startSeedsFirst(run);
            IntStream.range(0, 3).forEach(i -> call(run, 4, "INCR s:id"));
            restartSeedsApart(run);
            call(run, 1, "SET s:young aside");
            awaitConflict(run);
            choose(run, "n4");
            // A node may miss the choice. The operator then repeats it everywhere, so that some nodes get it late.
            run.simulator.run(5 * SECOND);
            run.cluster.processes().stream().filter(node -> node.strong().health().isInConflict()).toList()
                    .forEach(node -> node.strong().choose("n4", true));
            awaitOneGroup(run);
            assertThat(call(run, 1, "INCR s:id")).endsWith("4");
            assertThat(call(run, 1, "GET s:young")).isEqualTo(Model.NIL);
            copy[0] = node(run, 1).strong().abandonedCopy();
        });
        assertThat(readFrom(copy[0], "GET s:young")).contains("aside");
    }

    @Test
    void membersWithFewerWritesKeepTheirKeysUntilAnOperatorChooses() {
        byte[][] copy = new byte[1][];
        simulate(5, false, run -> {
            startSeedsFirst(run);
            call(run, 4, "SET s:old aside");
            restartSeedsApart(run);
            IntStream.range(0, 3).forEach(i -> call(run, 1, "INCR s:id"));
            awaitConflict(run);
            choose(run, "n1");
            awaitOneGroup(run);
            assertThat(call(run, 4, "INCR s:id")).endsWith("4");
            copy[0] = node(run, 4).strong().abandonedCopy();
        });
        assertThat(readFrom(copy[0], "GET s:old")).contains("aside");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1", "n2"})
    void theOnlySeedWithAnEmptyDiskAndMoreWritesDoesNotDisplaceTheQuorum(String kept) {
        simulate(3, false, run -> {
            run.cluster.machines.forEach(machine -> machine.hasDisk = true);
            run.cluster.seeds = machines(run, 1);
            start(run);
            awaitVoters(run, "n1", "n2", "n3");
            call(run, 2, "SET s:k n2");
            cutOff(run, 1);
            replaceDisk(run, 1);
            run.await("no second group", () -> node(run, 1).hasLeader(), run.cluster::describe);
            IntStream.range(0, 5).forEach(i -> call(run, 1, "SET s:k n1"));

            awaitConflict(run);
            assertThat(call(run, 3, "GET s:k")).endsWith("n2");
            assertThat(call(run, 1, "GET s:k")).contains("TRYAGAIN", "one on n1, and one on n2, n3", "grapevine voters choose");
            assertThat(node(run, 1).strong().recover(true).isRefused()).isTrue();
            assertThat(node(run, 1).strong().choose("n7", true).refusal()).contains("\"n7\"", "allowed: n1, n2, n3");
            run.cluster.machines.forEach(run.faults::powerOff);
            awaitConflict(run);

            choose(run, kept);
            awaitOneGroup(run);
            assertThat(call(run, 3, "GET s:k")).endsWith(kept);
            assertThat(abandonedFiles(run)).isEqualTo(kept.equals("n1") ? List.of("n2.abandoned.1", "n3.abandoned.1") : List.of("n1.abandoned.1"));
        });
    }

    /** An operator has emptied all directories but that of a node which was off. */
    @Test
    void aForgottenDiskDoesNotDisplaceAGroupThatHasWrites() {
        byte[][] copy = new byte[1][];
        simulate(4, true, run -> {
            machines(run, 4).get(0).hasDisk = true;
            start(run);
            IntStream.range(0, 3).forEach(i -> call(run, 4, "INCR s:id"));
            run.simulator.run(2 * SECOND);
            run.cluster.machines.forEach(run.faults::powerOff);
            run.cluster.seeds.forEach(Machine::start);
            run.leader();
            call(run, 1, "SET s:young kept");
            awaitConflict(run);
            assertThat(call(run, 1, "GET s:young")).contains("kept");
            choose(run, "n1");
            awaitOneGroup(run);
            assertThat(call(run, 4, "GET s:young")).contains("kept");
            assertThat(abandonedFiles(run)).containsExactly("n4.abandoned.1");
            copy[0] = read(run.cluster.directory().resolve("n4.abandoned.1"));
        });
        assertThat(readFrom(copy[0], "GET s:id")).endsWith("3");
    }

    @Test
    void votersThatReturnFromTheirDisksAfterARecoveryNeverAnswerAndKeepTheirTail() {
        byte[][] copy = new byte[1][];
        simulate(3, true, run -> {
            run.cluster.machines.forEach(machine -> machine.hasDisk = true);
            start(run);
            call(run, 3, "SET s:k shared");
            cutOff(run, 3);
            run.simulator.run(3 * SECOND);
            call(run, 1, "SET s:k tail");
            Object oldGroup = node(run, 1).replica().group();
            machines(run, 1, 2).forEach(run.faults::powerOff);
            // So the tail is beyond doubt older than the recovery.
            run.simulator.skippedNanos += 3_600 * SECOND;
            run.simulator.run(30 * SECOND);
            assertThat(node(run, 3).strong().recover(true).isRefused()).isFalse();
            assertThat(call(run, 3, "GET s:k")).contains("shared");
            call(run, 3, "SET s:k recovered");
            run.cluster.network.heal();

            // The two are a majority of the old group. They are their own seeds, so only their logs tell them of the third node.
            run.cluster.seeds = machines(run, 1, 2);
            // That is long enough for them to compare their clocks and elect a leader.
            run.faults.pause(node(run, 3), 6 * SECOND);
            machines(run, 1, 2).forEach(Machine::start);
            boolean hasAnswered = run.simulator.runUntil(() -> run.cluster.processes().stream()
                    .anyMatch(node -> node.replica().isServing() && node.replica().group().equals(oldGroup)), 8 * SECOND);
            assertThat(hasAnswered).isFalse();
            awaitOneGroup(run);
            assertThat(call(run, 1, "GET s:k")).contains("recovered");
            assertThat(abandonedFiles(run)).containsExactly("n1.abandoned.1", "n2.abandoned.1");
            copy[0] = read(run.cluster.directory().resolve("n1.abandoned.1"));
        });
        assertThat(readFrom(copy[0], "GET s:k")).contains("tail");
    }

    @Test
    void nodesSetNothingAsideThatTheNewGenerationHas() {
        simulate(5, true, run -> {
            run.cluster.machines.forEach(machine -> machine.hasDisk = true);
            start(run);
            call(run, 4, "SET s:k shared");
            machines(run, 1, 2).forEach(run.faults::powerOff);
            run.simulator.run(8 * SECOND);
            assertThat(node(run, 4).strong().recover(true).isRefused()).isFalse();
            assertThat(call(run, 4, "GET s:k")).contains("shared");
            assertThat(call(run, 5, "GET s:k")).contains("shared");
            assertThat(abandonedFiles(run)).isEmpty();
        });
    }

    /** {@code -Dgrapevine.strong.seeds=200} runs so many seeds. */
    @Test
    void underLoadAndFaultsAKeyOfEitherGroupStaysOrIsSetAside() {
        for (long seed = 1; seed <= Integer.getInteger("grapevine.strong.seeds", TestSize.of(2, 100)); seed++) {
            simulate(seed, 5, seed % 2 == 0, run -> {
                machines(run, 4, 5).forEach(machine -> machine.hasDisk = run.simulator.chance(0.5));
                startSeedsFirst(run);
                call(run, 4, "SET s:old old-value");
                run.clients.start(new Workload(run.simulator, Workload.STRONG_PREFIX, List.of(Workload.Kind.COUNTER, Workload.Kind.QUEUE)));
                restartSeedsApart(run);
                call(run, 1, "SET s:young young-value");
                run.simulator.run(run.simulator.duration(SECOND / 100, 10 * SECOND));
                run.cluster.network.heal();
                run.faults.cutRandomLinks(Network.anyProtocols(run.simulator), 3 * SECOND);
                run.faults.pause(run.simulator.pick(run.cluster.processes()), run.simulator.duration(SECOND / 100, 3 * SECOND));
                run.simulator.run(3 * SECOND);
                awaitConflict(run);
                choose(run, run.simulator.pick(List.of("n1", "n4")));
                awaitOneGroup(run);
                String kept = call(run, 1, "MGET s:old s:young");
                assertThat(kept.contains("old-value")).as(kept).isNotEqualTo(kept.contains("young-value"));
                assertThat(kept + allThatIsSetAside(run)).contains("old-value", "young-value");
            });
        }
    }

    private static String allThatIsSetAside(Run run) {
        return Stream.concat(run.cluster.processes().stream().map(node -> node.strong().abandonedCopy()).filter(Objects::nonNull),
                        abandonedFiles(run).stream().map(name -> read(run.cluster.directory().resolve(name))))
                .map(file -> new String(file, StandardCharsets.ISO_8859_1)).collect(Collectors.joining());
    }

    /** So the seeds are the voters, whether or not they are named. */
    private static void startSeedsFirst(Run run) {
        run.cluster.seeds.forEach(Machine::start);
        awaitVoters(run, "n1", "n2", "n3");
        run.cluster.machines.forEach(Machine::start);
        run.awaitReady();
    }

    /** The seeds lose their memory, and found a group before any other member reaches them. */
    private static void restartSeedsApart(Run run) {
        run.simulator.run(SECOND);
        cutOff(run, 1, 2, 3);
        run.cluster.seeds.forEach(run.faults::powerOff);
        run.cluster.seeds.forEach(Machine::start);
        run.await("no second group", () -> run.cluster.seeds.stream().allMatch(seed -> seed.isReady() && Objects.requireNonNull(seed.process()).hasLeader()),
                run.cluster::describe);
    }

    /** Heals the cluster, and checks that all nodes report a conflict and keep their keys. */
    private static void awaitConflict(Run run) {
        run.faults.heal();
        run.simulator.run(SECOND);
        run.await("no conflict", () -> run.cluster.processes().stream().allMatch(node -> node.strong().health().isInConflict()), run.cluster::describe);
        run.simulator.run(20 * SECOND);
        assertThat(run.cluster.processes()).allMatch(node -> node.strong().health().isInConflict());
        assertThat(allThatIsSetAside(run)).isEmpty();
    }

    private static void choose(Run run, String kept) {
        assertThat(run.simulator.pick(run.cluster.processes()).strong().choose(kept, true).refusal()).isEmpty();
    }

    private static void awaitOneGroup(Run run) {
        run.faults.heal();
        run.await("two groups", () -> run.cluster.isReady() && run.cluster.hasAllVoters()
                && run.cluster.processes().stream().map(node -> node.replica().group()).distinct().count() == 1, run.cluster::describe);
        run.settle(run.workload);
    }

    /** Restores a file into a new lone node, as the manual tells operators, and sends it a command. */
    private static String readFrom(byte[] file, String command) {
        assertThat(file).isNotNull();
        String[] reply = new String[1];
        simulate(3, false, run -> {
            run.cluster.seeds = machines(run, 1);
            run.cluster.seeds.get(0).hasDisk = true;
            try {
                Files.write(run.cluster.directory().resolve("n1.1.snapshot"), file);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            run.cluster.seeds.get(0).start();
            run.leader();
            reply[0] = call(run, 1, command);
        });
        return reply[0];
    }

    private static List<String> abandonedFiles(Run run) {
        try (Stream<Path> files = Files.list(run.cluster.directory())) {
            return files.map(file -> file.getFileName().toString()).filter(name -> name.contains("abandoned")).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
