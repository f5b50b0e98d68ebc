package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.redis.RespClient;
import io.grapevine.testkit.NodeProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures how long the clients of two voters wait while the third one joins with nothing and fetches all strong keys, and then for the same time without a
 * join. The node that joins gets half of the cores, and all else the other half, because in production it would run on another machine. It must not starve
 * either: writes to merged keys wait for it.
 */
@Command(name = "strong-join", description = "The longest wait of clients while a voter fetches all strong keys, and without a join.")
final class StrongJoinCommand extends Comparison {

    @Option(names = "--megabytes", defaultValue = "500", description = "How much the values of the strong keys have together.")
    private long megabytes;

    @Option(names = "--value-bytes", defaultValue = "1000", description = "The length of each value.")
    private int valueBytes;

    @Option(names = "--rounds", defaultValue = "3", description = "How often each is measured.")
    private int rounds;

    @Option(names = "--warm-up", defaultValue = "10", description = "Seconds of load before measuring.")
    private double warmUp;

    @Option(names = "--heap", defaultValue = "3g", description = "The heap of each node. Strong keys may take 30 %% of it.")
    private String heap = "";

    /** The clients of one node on one kind of keys, and their longest wait in each round. */
    private record Row(String name, int port, String prefix, Series joinMillis, Series quietMillis) {

        Row(String name, int port, String prefix) {
            this(name, port, prefix, new Series(), new Series());
        }
    }

    private interface Meanwhile {
        void run() throws InterruptedException;
    }

    @Override
    void measure(ObjectNode document, Results results) throws IOException, InterruptedException {
        long keys = megabytes * 1_000_000 / valueBytes;
        document.put("keys", keys).put("valueBytes", valueBytes).put("rounds", rounds).put("heap", heap);
        try (Scratch scratch = Scratch.below(Path.of("target")); StrongCluster nodes = StrongCluster.inMemory(scratch.path(), "-Xmx" + heap)) {
            int leader = nodes.leader();
            int follower = (leader + 1) % StrongCluster.NODES;
            int joiner = (leader + 2) % StrongCluster.NODES;
            String value = "v".repeat(valueBytes);
            nodes.fill(keys, number -> RespClient.command(List.of("SET", StrongCluster.PREFIX + number, value)));
            List<Integer> cores = Cores.allowed();
            List<Integer> ofJoiner = cores.subList(cores.size() / 2, cores.size());
            for (long pid : List.of(ProcessHandle.current().pid(), nodes.process(leader).pid(), nodes.process(follower).pid())) {
                Cores.pin(pid, cores.subList(0, Math.max(1, cores.size() / 2)));
            }
            List<Row> rows = List.of(
                    new Row("strong keys at the leader", nodes.redisPort(leader), StrongCluster.PREFIX),
                    new Row("strong keys at the follower", nodes.redisPort(follower), StrongCluster.PREFIX),
                    new Row("merged keys at the leader", nodes.redisPort(leader), StrongCluster.MERGED_PREFIX),
                    new Row("merged keys at the follower", nodes.redisPort(follower), StrongCluster.MERGED_PREFIX));
            longestWaits(rows, () -> sleep(warmUp));
            Series joinSeconds = new Series();
            for (int round = 0; round < rounds; round++) {
                nodes.process(joiner).signal("TERM");
                nodes.process(joiner).awaitExit();
                long beganNanos = System.nanoTime();
                List<Double> duringJoin = longestWaits(rows, () -> join(nodes, joiner, ofJoiner, keys));
                double seconds = (System.nanoTime() - beganNanos) / 1e9;
                List<Double> withoutJoin = longestWaits(rows, () -> sleep(seconds));
                joinSeconds.add(seconds);
                for (int i = 0; i < rows.size(); i++) {
                    rows.get(i).joinMillis.add(duringJoin.get(i));
                    rows.get(i).quietMillis.add(withoutJoin.get(i));
                }
            }
            print(document, rows, joinSeconds);
        }
    }

    private static void join(StrongCluster nodes, int joiner, List<Integer> cores, long keys) {
        NodeProcess process = nodes.start(joiner);
        // Threads that start later inherit the cores.
        Cores.pin(process.pid(), cores);
        Waiting.until("the voter is ready", () -> process.client().ready() == 200 && process.client().entryCount() >= keys);
    }

    private static void sleep(double seconds) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep((long) (seconds * 1_000));
    }

    /** Returns the longest wait of each row's client, in milliseconds. */
    private static List<Double> longestWaits(List<Row> rows, Meanwhile meanwhile) throws InterruptedException {
        List<WaitProbe> probes = new ArrayList<>();
        rows.forEach(row -> probes.add(WaitProbe.start(row.port, row.prefix + "probe-" + row.port)));
        try {
            meanwhile.run();
        } finally {
            probes.forEach(WaitProbe::stop);
        }
        return probes.stream().map(WaitProbe::longestMillis).toList();
    }

    private static void print(ObjectNode document, List<Row> rows, Series joinSeconds) {
        System.out.println("| longest wait, ms: the median round / the worst | during a join | without one |\n|---|---|---|");
        for (Row row : rows) {
            System.out.printf(Locale.ROOT, "| %s | %.0f / %.0f | %.0f / %.0f |%n", row.name, row.joinMillis.median(), row.joinMillis.most(),
                    row.quietMillis.median(), row.quietMillis.most());
            ObjectNode json = document.putObject(row.name);
            Results.put(json, "longestMillisDuringJoin", row.joinMillis);
            Results.put(json, "longestMillisWithoutJoin", row.quietMillis);
        }
        System.out.println("From its start, the voter was ready after " + joinSeconds.text(1) + " s.");
        Results.put(document, "joinSeconds", joinSeconds);
    }
}
