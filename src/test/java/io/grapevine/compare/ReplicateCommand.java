package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures whether replication keeps up: three nodes, first idle, then with a writer at full speed on each. */
@Command(name = "replicate", description = "How far behind others are, idle and with writers on all nodes.")
final class ReplicateCommand extends Comparison {

    private static final int NODES = 3;
    private static final long EVERY_NANOS = 10_000_000;

    @Option(names = "--seconds", defaultValue = "60", description = "How long writers write.")
    private int seconds;

    @Option(names = "--warm-up", defaultValue = "30", description = "For how many seconds they write before that.")
    private int warmUp;

    @Option(names = "--depth", defaultValue = "16", description = "How many requests each of the writers' connections has on their way.")
    private int depth;

    @Override
    void measure(ObjectNode document, Results results) throws IOException, InterruptedException, ExecutionException {
        document.put("seconds", seconds).put("warmUp", warmUp).put("depth", depth);
        Path scratch = Files.createTempDirectory("grapevine-compare");
        Servers.settleJvmOptions();
        Wrk wrk = new Wrk(scratch);
        ExecutorService threads = Executors.newFixedThreadPool(NODES);
        try (Processes processes = new Processes(scratch, NODES)) {
            processes.startAll(NODES);
            Lags lags = new Lags();
            lags.measure(processes.httpPort(0), processes.httpPort(2), EVERY_NANOS, 20_000_000_000L);
            lags.clear();
            lags.measure(processes.httpPort(0), processes.httpPort(2), EVERY_NANOS, 10_000_000_000L);
            row(document, "idleLagMillis",
                    "idle: from the acknowledgement of a put on one node until another shows it, ms: median / p99 / max", lags);
            if (warmUp > 0) {
                write(threads, processes, Wrk.forWarmUp(scratch), warmUp).forEach(ReplicateCommand::result);
            }
            long cpu = cpuNanos(processes);
            double sent = processes.sum(NODES, "grapevine_deltas_sent_total");
            double resent = processes.sum(NODES, "grapevine_deltas_resent_total");
            double dropped = processes.sum(NODES, "grapevine_changes_dropped_total");
            List<Future<Wrk.Result>> writers = write(threads, processes, wrk, seconds);
            lags.clear();
            lags.measure(processes.httpPort(0), processes.httpPort(2), 10 * EVERY_NANOS, (seconds - 1) * 1_000_000_000L);
            double perSecond = 0;
            long requests = 0;
            for (Future<Wrk.Result> writer : writers) {
                perSecond += result(writer).perSecond();
                requests += result(writer).requests();
            }
            double cpuMicros = (cpuNanos(processes) - cpu) / 1e3 / requests;
            long ended = System.nanoTime();
            processes.awaitEqual(NODES);
            double equal = (System.nanoTime() - ended) / 1e9;
            row(document, "busyLagMillis", "the same, with writers at full speed", lags);
            row(document, "writesPerSecond", "writes per second, all nodes together", perSecond);
            row(document, "cpuMicros", "CPU time of all nodes for each write, without compilers, us", cpuMicros);
            row(document, "equalAfterSeconds", "from the last answer until all nodes are equal, s", equal);
            double sentAgain = processes.sum(NODES, "grapevine_deltas_resent_total") - resent;
            double again = sentAgain / (processes.sum(NODES, "grapevine_deltas_sent_total") - sent);
            row(document, "deltasResentShare", "share of deltas that were resent", again);
            row(document, "changesDropped", "changes dropped from full queues",
                    processes.sum(NODES, "grapevine_changes_dropped_total") - dropped);
        } finally {
            threads.shutdown();
        }
    }

    private List<Future<Wrk.Result>> write(ExecutorService threads, Processes processes, Wrk wrk, int forSeconds) {
        List<Future<Wrk.Result>> writers = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            int port = processes.httpPort(i);
            writers.add(threads.submit(() -> wrk.run(port, HttpLoad.PUT, depth, forSeconds)));
        }
        return writers;
    }

    private static Wrk.Result result(Future<Wrk.Result> writer) {
        try {
            return writer.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException("a writer failed", e);
        }
    }

    private static long cpuNanos(Processes processes) {
        return IntStream.range(0, NODES).mapToLong(i -> ProcessTimes.cpuNanos(processes.process(i).pid())).sum();
    }

    private static void row(ObjectNode document, String name, String what, Lags lags) {
        document.putObject(name)
                .put("p50", lags.millis(0.5)).put("p99", lags.millis(0.99)).put("max", lags.millis(1)).put("count", lags.count());
        System.out.printf("| %s (%d keys) | %s |%n", what, lags.count(), lags);
    }

    private static void row(ObjectNode document, String name, String what, double value) {
        document.put(name, value);
        System.out.printf(Locale.ROOT, "| %s | %,.3f |%n", what, value);
    }
}
