package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Restarts three nodes one after the other under a steady load, in turns without and with the warm-up. As behind a load balancer, the other two take all
 * requests from the SIGTERM of a node until it is ready again. Then it gets a third of them at once.
 */
@Command(name = "warm-start", description = "The latency of GET in a node's first five seconds after a rolling restart under load, without and with the warm-up.")
final class WarmStartCommand extends Comparison {

    private static final int NODES = 3;
    private static final int WRITE_PERCENT = 10;
    private static final double FIRST_SECONDS = 5;
    private static final double MAX_RESTART_SECONDS = 120;
    /** Before a restart, the load continues until the compilers take less than this share of the nodes' CPU time, for a limited time. */
    private static final double CALM_COMPILER_SHARE = 0.15;
    private static final int MAX_SETTLING_SECONDS = 30;

    @Option(names = "--keys", defaultValue = "200000", description = "How many entries there are, with keys of 16 bytes and values of 100.")
    private int keys;

    @Option(names = "--rate", defaultValue = "10000", description = "Requests per second, of which 10 %% are writes.")
    private int rate;

    @Option(names = "--rounds", defaultValue = "3", description = "How many restarts of each kind there are.")
    private int rounds;

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        requirePositive("--keys", keys);
        requirePositive("--rate", rate);
        requirePositive("--rounds", rounds);
        document.remove("jvmOptions");
        ResultTable table = new ResultTable();
        Path jar = Path.of("target", "grapevine.jar").toAbsolutePath();
        try (Scratch scratch = Scratch.below(Path.of("target"));
                ThreeCopies nodes = ThreeCopies.ofScript("nodes", scratch.path(), Path.of(System.getProperty("java.home")), jar, "1g")) {
            nodes.fill(keys);
            for (int restart = 0; restart < 2 * rounds; restart++) {
                settle(nodes);
                restart(nodes, restart % NODES, restart % 2 == 0, table);
            }
            nodes.requireKeys(keys);
        }
        table.finish(document, String.format(Locale.ROOT, "JDK %d, %,d keys and %,d requests a second.", Runtime.version().feature(), keys, rate));
    }

    private void settle(ThreeCopies nodes) throws IOException {
        for (int second = 0; second < MAX_SETTLING_SECONDS; second++) {
            long cpuNanos = nodes.cpuNanos();
            long compilerNanos = nodes.compilerNanos();
            nodes.paced(keys, rate, WRITE_PERCENT).run(1);
            if (nodes.compilerNanos() - compilerNanos < CALM_COMPILER_SHARE * (nodes.cpuNanos() - cpuNanos)) {
                return;
            }
        }
    }

    private void restart(ThreeCopies nodes, int node, boolean warmsUp, ResultTable table) throws IOException {
        PacedLoad all = nodes.paced(keys, rate, WRITE_PERCENT);
        CompletableFuture<Duration> start = CompletableFuture.supplyAsync(
                () -> nodes.restart(node, Map.of("GRAPEVINE_WARM_UP", warmsUp ? "" : "off")), task -> new Thread(task, "restart").start());
        PacedLoad.Result meanwhile = all.without(node).run(MAX_RESTART_SECONDS, start::isDone);
        Duration untilReady = start.join();
        PacedLoad.Latencies first = all.run(FIRST_SECONDS).readsByServer().get(node);
        String row = warmsUp ? "by default" : "`GRAPEVINE_WARM_UP=off`";
        table.add(row, "ready after, s", untilReady.toNanos() / 1e9);
        table.add(row, "its first 5 s: `GET` p50, ms", first.millis(0.5));
        table.add(row, "p99, ms", first.millis(0.99));
        table.add(row, "the other nodes until then: p99, ms", meanwhile.reads().millis(0.99));
    }
}
