package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what a change costs the hot paths, to a few percent. */
@Command(name = "builds", description = "CPU time of pipelined GET and SET on one node, of this build beside another one.")
final class BuildsCommand extends Comparison {

    private static final int CLIENTS = 32;
    private static final int DEPTH = 16;
    /** Few enough to stay in the processor's cache, so that waiting for memory hides nothing. */
    private static final int KEYS = 10_000;
    private static final long ROUND_REQUESTS = 1_000_000;
    private static final int WARM_UP_ROUNDS = 3;

    @Option(names = "--other", paramLabel = "JAR", required = true, description = "The build to compare with.")
    private Path other = Path.of("");

    @Option(names = "--this", paramLabel = "JAR", defaultValue = "target/grapevine.jar", description = "The build to measure.")
    private Path jar = Path.of("");

    @Option(names = "--starts", defaultValue = "3", description = "How often both are started. Each JVM compiles a little differently.")
    private int starts;

    @Option(names = "--rounds", defaultValue = "4", description = "How often each command is measured after each start, with a million requests.")
    private int rounds;

    /** CPU time in nanoseconds for each request. */
    private record Row(List<String> command, Series ours, Series others, Series ratios) {

        Row(String... command) {
            this(List.of(command), new Series(), new Series(), new Series());
        }
    }

    private record Node(Processes processes, int port) implements AutoCloseable {

        static Node of(Path jar) throws IOException {
            Node node = new Node(new Processes(Files.createTempDirectory("grapevine-compare"), 1), Ports.free(1).get(0));
            node.processes.start(0, List.of("-jar", jar.toString()), config -> {
                config.redis().put("port", node.port);
                return config;
            });
            node.processes.awaitReady(1);
            return node;
        }

        double nanosPerRequest(Row row) {
            NodeProcess process = processes.process(0);
            long before = ProcessTimes.cpuNanos(process.pid());
            new Benchmark(port, CLIENTS, DEPTH, ROUND_REQUESTS, KEYS, row.command).run();
            return (double) (ProcessTimes.cpuNanos(process.pid()) - before) / ROUND_REQUESTS;
        }

        @Override
        public void close() {
            processes.close();
        }
    }

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        Servers.settleJvmOptions();
        document.put("starts", starts).put("rounds", rounds).put("clients", CLIENTS).put("depth", DEPTH).put("keys", KEYS);
        List<Row> rows = List.of(new Row("set", "key:__rand_int__", HttpLoad.VALUE), new Row("get", "key:__rand_int__"));
        for (int start = 0; start < starts; start++) {
            try (Node ours = Node.of(jar); Node others = Node.of(other)) {
                for (int round = 0; round < WARM_UP_ROUNDS; round++) {
                    rows.forEach(row -> Stream.of(ours, others).forEach(node -> node.nanosPerRequest(row)));
                }
                rows.forEach(row -> measure(row, ours, others));
            }
        }
        System.out.println("| 16 pipelined | this build: CPU time, ns | the other build | difference (median of the rounds) | least and most |");
        System.out.println("|---|---|---|---|---|");
        for (Row row : rows) {
            String name = row.command.get(0);
            System.out.printf(Locale.ROOT, "| %s | %.0f | %.0f | %+.1f %% | %+.1f to %+.1f %% |%n", name.toUpperCase(Locale.ROOT), row.ours.median(), row.others.median(),
                    100 * (row.ratios.median() - 1), 100 * (row.ratios.least() - 1), 100 * (row.ratios.most() - 1));
            Results.put(document, name + "CpuNanos", row.ours);
            Results.put(document, name + "OtherCpuNanos", row.others);
        }
    }

    /** Both builds are loaded at the same time, so that they meet the same machine. */
    private void measure(Row row, Node ours, Node others) {
        for (int round = 0; round < rounds; round++) {
            CompletableFuture<Double> otherRun = CompletableFuture.supplyAsync(() -> others.nanosPerRequest(row), task -> new Thread(task, "other-build").start());
            double ourNanos = ours.nanosPerRequest(row);
            double otherNanos = otherRun.join();
            row.ours.add(ourNanos);
            row.others.add(otherNanos);
            row.ratios.add(ourNanos / otherNanos);
        }
    }
}
