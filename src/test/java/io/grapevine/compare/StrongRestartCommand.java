package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.redis.RespClient;
import io.grapevine.testkit.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Restarts three voters with disks one after the other, while clients write. As on Kubernetes, a node gets no clients from just before its SIGTERM until it is
 * ready again. The next node stops at that very moment, so nothing but readiness protects the quorum.
 */
@Command(name = "strong-restart", description = "Errors, waits and elections in a rolling restart of three voters with disks, under writes.")
final class StrongRestartCommand extends Comparison {

    @Option(names = "--megabytes", defaultValue = "300", description = "How much the values of the strong keys have together.")
    private long megabytes;

    @Option(names = "--value-bytes", defaultValue = "10000", description = "The length of each value.")
    private int valueBytes;

    @Option(names = "--write-megabytes", defaultValue = "5", description = "How much the clients write each second.")
    private double writeMegabytes;

    @Option(names = "--warm-up", defaultValue = "10", description = "Seconds of writes before the first restart. Half as many follow the last one.")
    private double warmUp;

    @Option(names = "--heap", defaultValue = "2g", description = "The heap of each node. Strong keys may take 30 %% of it.")
    private String heap = "";

    @Option(names = "--directory", defaultValue = "target", description = "Where the files go, for a while.")
    private Path directory = Path.of("target");

    @Override
    void measure(ObjectNode document, Results results) throws IOException, InterruptedException {
        if (valueBytes < 1 || megabytes * 1_000_000 < valueBytes || writeMegabytes <= 0) {
            throw refusal("--megabytes is " + megabytes + ", --value-bytes is " + valueBytes + " and --write-megabytes is " + writeMegabytes
                    + "; allowed: numbers above 0 that give at least one key");
        }
        long keys = megabytes * 1_000_000 / valueBytes;
        String value = "v".repeat(valueBytes);
        document.put("keys", keys).put("valueBytes", valueBytes).put("writeMegabytes", writeMegabytes).put("heap", heap);
        try (Scratch scratch = Scratch.below(directory); StrongCluster nodes = StrongCluster.withDisks(scratch.path(), Map.of(), "-Xmx" + heap)) {
            nodes.fill(keys, number -> RespClient.command(List.of("SET", StrongCluster.PREFIX + number, value)));
            nodes.awaitHealthy();
            List<Integer> ports = IntStream.range(0, StrongCluster.NODES).mapToObj(nodes::redisPort).toList();
            BalancedWrites writes = new BalancedWrites(ports, keys, value, writeMegabytes * 1e6 / valueBytes);
            ArrayNode steps = document.putArray("steps");
            System.out.println("| | seconds | MB written per second | longest wait, ms | new terms |\n|---|---|---|---|---|");
            int handovers = 0;
            int firstTerm;
            try (writes) {
                Step warming = new Step(nodes, writes);
                TimeUnit.MILLISECONDS.sleep((long) (warmUp * 1_000));
                warming.end("warm-up", document.putObject("warmUp"));
                firstTerm = nodes.term();
                for (int node = StrongCluster.NODES - 1; node >= 0; node--) {
                    boolean leads = nodes.leader() == node;
                    handovers += leads ? 1 : 0;
                    Step restart = new Step(nodes, writes);
                    int restarted = node;
                    writes.without(node, () -> restart(nodes, restarted));
                    restart.end("restart of node-" + (node + 1) + (leads ? ", the leader" : ""), steps.addObject());
                }
                Step after = new Step(nodes, writes);
                TimeUnit.MILLISECONDS.sleep((long) (warmUp * 500));
                writes.close();
                after.end("afterwards", steps.addObject());
            }
            long errorCount = writes.errors().values().stream().mapToLong(Long::longValue).sum();
            double longestMillis = steps.findValues("longestMillis").stream().mapToDouble(millis -> millis.asDouble()).max().orElseThrow();
            int extraTerms = nodes.term() - firstTerm - handovers;
            document.put("errors", errorCount).put("longestMillis", longestMillis).put("handovers", handovers).put("termsBeyondHandovers", extraTerms);
            System.out.printf(Locale.ROOT, "Errors: %d. Longest wait: %.0f ms. Handovers: %d. Terms beyond them: %d.%n", errorCount, longestMillis, handovers, extraTerms);
            writes.errors().forEach((text, count) -> System.out.println(count + " times: " + text));
        }
    }

    private static void restart(StrongCluster nodes, int node) {
        NodeProcess old = nodes.process(node);
        old.signal("TERM");
        Waiting.until("the node has stopped", () -> !old.isAlive());
        NodeProcess started = nodes.start(node);
        Waiting.until("the node is ready", () -> {
            if (!started.isAlive()) {
                throw new IllegalStateException("the node has ended:\n" + started.output());
            }
            return started.client().ready() == 200;
        });
    }

    /** One row of the table. It begins when it is created. */
    private final class Step {

        private final StrongCluster nodes;
        private final BalancedWrites writes;
        private final int term;
        private final long writeCount;
        private final long beganNanos = System.nanoTime();

        Step(StrongCluster nodes, BalancedWrites writes) {
            this.nodes = nodes;
            this.writes = writes;
            this.writeCount = writes.writeCount();
            this.term = nodes.term();
        }

        void end(String name, ObjectNode json) {
            double seconds = (System.nanoTime() - beganNanos) / 1e9;
            double rate = (writes.writeCount() - writeCount) * valueBytes / 1e6 / seconds;
            double longestMillis = writes.pollLongestMillis();
            int newTerms = nodes.term() - term;
            json.put("name", name).put("seconds", seconds).put("megabytesPerSecond", rate).put("longestMillis", longestMillis).put("newTerms", newTerms);
            System.out.printf(Locale.ROOT, "| %s | %.1f | %.1f | %.0f | %d |%n", name, seconds, rate, longestMillis, newTerms);
        }
    }
}
