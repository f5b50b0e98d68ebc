package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.node.strong.StrongEntries;
import io.grapevine.strong.group.StrongSettings;
import io.grapevine.strong.sim.StrongSimulation.Result;
import io.grapevine.testkit.Slow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A new cluster gets the backup of an earlier one from its last node, which does not vote and starts late. */
final class RestoreScenario {

    private static final int LONG_KEYS = 14;

    /** Two backups of one cluster: with one job, and with two. */
    private static final class Backups {

        final byte[] older;
        final byte[] newer;

        Backups(byte[] older, byte[] newer) {
            this.older = older;
            this.newer = newer;
        }
    }

    @Test
    @Slow
    void keysThatClientsHaveWrittenStayAndNoBackupIsAppliedTwice() {
        simulate((run, backups) -> {
            call(run, "SET s:id new");
            startWith(run, backups.older);
            assertThat(call(run, "GET s:id")).contains("new");
            assertThat(call(run, "LPOP s:jobs")).contains("first");
            assertThat(file(run, ".not-restored")).exists();

            for (byte[] backup : List.of(backups.older, backups.newer)) {
                run.faults.kill(Objects.requireNonNull(holder(run).process()));
                startWith(run, backup);
                assertThat(call(run, "LPOP s:jobs")).isEqualTo(Model.NIL);
            }
            run.settle(run.workload);
        });
    }

    @Test
    void aRestoreGoesOnWhereTheNodeWithTheFileHasDied() {
        simulate((run, backups) -> {
            NodeProcess leader = run.leader();
            install(run, backups.newer);
            holder(run).start();
            for (int i = 0; i < 200_000 && StrongEntries.of(leader.driver().map()).count() == 0; i++) {
                run.simulator.run(MILLI / 10);
            }
            NodeProcess dying = Objects.requireNonNull(holder(run).process());
            dying.writeSnapshot();
            dying.writeSnapshot();
            run.faults.kill(dying);
            assertThat(call(run, "DEL s:id")).endsWith("1");
            assertThat(call(run, "LLEN s:jobs")).endsWith("0");
            assertThat(leader.health().problem()).contains("restore");

            holder(run).start();
            run.awaitReady();
            assertThat(call(run, "LLEN s:jobs")).endsWith("2");
            assertThat(call(run, "GET s:id")).isEqualTo(Model.NIL);
            assertThat(leader.strongEntries()).hasSize(LONG_KEYS + 1);
            run.settle(run.workload);
            assertThat(file(run, ".restoring")).doesNotExist();
        });
    }

    private static Machine holder(Run run) {
        return run.cluster.machines.get(SimulatedCluster.VOTER_COUNT);
    }

    private static Path file(Run run, String suffix) {
        return run.cluster.directory().resolve(holder(run).name + suffix);
    }

    private static void startWith(Run run, byte[] backup) {
        install(run, backup);
        holder(run).start();
        run.awaitReady();
        run.simulator.run(SECOND);
    }

    private static void install(Run run, byte[] backup) {
        try {
            Files.write(file(run, ".1.snapshot"), backup);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] backUp(Run run, int generation) {
        run.simulator.run(SECOND / 2);
        Objects.requireNonNull(holder(run).process()).writeSnapshot();
        try {
            return Files.readAllBytes(file(run, "." + generation + ".snapshot"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String call(Run run, String words) {
        return String.valueOf(run.clients.call(run.leader(), List.of(new Operation(Workload.UNCHECKED, (Object[]) words.split(" ", -1)))).get(0).reply);
    }

    private static Run newCluster(Simulator simulator) {
        Run run = new Run(simulator, SimulatedCluster.VOTER_COUNT + 1, true, StrongSettings.COMPACTION_INTERVAL, MILLI);
        run.cluster.machines.forEach(machine -> machine.hasDisk = machine == holder(run));
        return run;
    }

    private static Backups backUpEarlierCluster(Simulator simulator) {
        try (Run run = newCluster(simulator)) {
            run.cluster.machines.forEach(Machine::start);
            run.awaitReady();
            call(run, "SET s:id old");
            IntStream.range(0, LONG_KEYS).forEach(i -> call(run, "SETRANGE s:long-" + i + " 100000 x"));
            call(run, "RPUSH s:jobs first");
            byte[] older = backUp(run, 1);
            call(run, "RPUSH s:jobs second");
            return new Backups(older, backUp(run, 2));
        }
    }

    private static void simulate(BiConsumer<Run, Backups> steps) {
        Result result = StrongSimulation.run(1, simulator -> {
            Backups backups = backUpEarlierCluster(simulator);
            try (Run run = newCluster(simulator)) {
                run.cluster.voters().forEach(Machine::start);
                run.await("no recovery", () -> run.cluster.voters().stream().allMatch(Machine::isReady), run.cluster::describe);
                steps.accept(run, backups);
            }
        });
        if (result.violation() != null) {
            throw new AssertionError(result.violation() + "\n" + String.join("\n", result.trace().format(false)));
        }
    }
}
