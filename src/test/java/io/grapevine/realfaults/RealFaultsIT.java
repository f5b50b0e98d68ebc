package io.grapevine.realfaults;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Namespaces;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.SmallDisks;
import io.grapevine.testkit.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs five real processes with random faults. Each has its own network namespace, and three have disks. Clients call them
 * all the time, and after each round of half a minute all faults end, and every key is read on every node. Each guarantee of
 * docs/CONCEPTS.md has a class here that judges the calls: {@link AnswersFromMemory}, {@link NeverComesBack} and others. A call
 * without an answer proves nothing: it may have been carried out at any time, or never.
 *
 * <p>{@code -Dgrapevine.faults.minutes=60} makes it a long run, and {@code -Dgrapevine.faults.seed} repeats the plan of faults and
 * calls, but not the timing of the processes. The report and, after a violation or with {@code -Dgrapevine.faults.keep=true}, the
 * record of all calls are in {@code target/faults}. {@link CheckHistory} checks a record again.
 */
class RealFaultsIT {

    private static final int NODES = 5;
    private static final double MINUTES = Double.parseDouble(System.getProperty("grapevine.faults.minutes", "1"));
    private static final long SEED = Long.getLong("grapevine.faults.seed", TestSize.seed(1));
    private static final Path RESULTS = Path.of("target", "faults");
    /** The pause without faults before each round, in which all answers must be in time. */
    private static final long CALM_MILLIS = 4_000;
    /** From a minute on, a run does not end before each kind of fault has happened. */
    private static final boolean ALL_KINDS = MINUTES >= 1;

    @TempDir
    private Path directory;

    @Test
    void guaranteesHoldUnderRealFaults() throws Exception {
        Required.orSkip("faults of networks and disks", "grapevine.faults.required", Namespaces.missing());
        String again = "mvn -q -B package -DskipTests && mvn -q failsafe:integration-test failsafe:verify -Dit.test=RealFaultsIT"
                + " -Dgrapevine.faults.minutes=" + MINUTES + " -Dgrapevine.faults.seed=" + SEED;
        System.err.println("real faults: " + again);
        History history = record();
        List<Verdict> verdicts = HistoryChecker.check(history);
        String report = Report.of(history, verdicts);
        System.err.println(report);
        Files.createDirectories(RESULTS);
        Files.writeString(RESULTS.resolve("report-" + SEED + ".txt"), report);
        long violations = verdicts.stream().mapToLong(Verdict::violationCount).sum();
        if (violations > 0 || Boolean.getBoolean("grapevine.faults.keep")) {
            HistoryFile.write(history, RESULTS.resolve("history-" + SEED + ".jsonl"));
        }
        assertThat(violations)
                .as(() -> verdicts.stream().filter(each -> each.violationCount() > 0).toList()
                        + "\nThe report and the history are in " + RESULTS + "; to repeat:\n" + again)
                .isZero();
        if (ALL_KINDS) {
            assertThat(verdicts).allSatisfy(each -> assertThat(each.judgedCount()).as(each.guarantee()).isPositive());
            assertThat(history.faults().stream().map(Fault::kind).distinct())
                    .containsAll(Arrays.asList(FaultKind.values()));
            // A short fault may find no packets to drop, but all together must drop some.
            assertThat(history.faults().stream().mapToLong(Fault::droppedPackets).sum()).isPositive();
        }
    }

    private History record() throws IOException, InterruptedException {
        Random random = new Random(SEED);
        Recorder recorder = new Recorder();
        List<Integer> all = IntStream.range(0, NODES).boxed().toList();
        try (recorder; Namespaces namespaces = Namespaces.make(NODES, new Random(random.nextLong()));
                SmallDisks disks = SmallDisks.make(directory, all.stream().filter(Fleet::hasDisk).toList());
                Fleet fleet = new Fleet(NODES, directory, namespaces, disks, recorder)) {
            fleet.publishAddresses();
            fleet.start(all);
            Nemesis nemesis = new Nemesis(fleet, namespaces, recorder);
            Inspection inspection = new Inspection(fleet, recorder);
            Plan plan = new Plan(NODES, new Random(random.nextLong()));
            long endNanos = recorder.nowNanos() + (long) (MINUTES * 60e9);
            try (Clients clients = new Clients(fleet, recorder, random.nextLong())) {
                Set<FaultKind> left = ALL_KINDS ? Plan.kinds() : EnumSet.noneOf(FaultKind.class);
                while (recorder.nowNanos() < endNanos || !left.isEmpty()) {
                    clients.resume();
                    nemesis.rest(CALM_MILLIS);
                    Plan.Round round = plan.next();
                    Stream.concat(round.ofProcesses().stream(), round.around().stream()).forEach(fault -> left.remove(fault.kind()));
                    CompletableFuture<Void> around = CompletableFuture.runAsync(
                            () -> nemesis.execute(round.around()));
                    nemesis.execute(round.ofProcesses());
                    around.join();
                    long healedNanos = recorder.nowNanos();
                    clients.pause();
                    recorder.add(inspection.inspect(healedNanos));
                }
            }
        }
        return recorder.history(SEED);
    }
}
