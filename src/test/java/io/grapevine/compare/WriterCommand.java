package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Processes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what it costs that another node runs a command ({@code redis.oneWriter}). */
@Command(name = "writer", description = "SET of keys with one writer, at the node that writes and at another one, beside other keys and redis-server.")
final class WriterCommand extends Comparison {

    private static final int NODES = 3;
    private static final int CLIENTS = 32;
    private static final List<Integer> DEPTHS = List.of(1, 16);
    /** All are there after the warm-up. A million for each prefix would fill the cache. */
    private static final int KEYS = 100_000;
    private static final int SETTLING_ROUNDS = 2;
    private static final long TRIAL_REQUESTS = 20_000;

    @Option(names = "--rounds", defaultValue = "5", description = "How often each is measured.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "2", description = "About how long, each time.")
    private double seconds;

    @Option(names = "--warm-up", defaultValue = "10", description = "Seconds of load before measuring, for each row. Three JVMs on two cores compile for long.")
    private double warmUp;

    /**
     * What is measured.
     *
     * @param prefix that of the keys
     * @param pids the processes that take part in the work
     */
    private record Row(String name, int port, String prefix, List<Long> pids, List<Measured> measured) {

        Row(String name, int port, String prefix, List<Long> pids) {
            this(name, port, prefix, pids, DEPTHS.stream().map(Measured::new).toList());
        }

        private Benchmark load(int clients, int depth, long requests) {
            return new Benchmark(port, clients, depth, requests, KEYS, List.of("set", prefix + "__rand_int__", HttpLoad.VALUE));
        }

        private long cpuNanos() {
            return pids.stream().mapToLong(ProcessTimes::cpuNanos).sum();
        }

        void warmUp(double seconds) {
            for (Measured one : measured) {
                one.perSecond = load(CLIENTS, one.depth, TRIAL_REQUESTS * one.depth).measure().perSecond();
                one.perSecond = load(CLIENTS, one.depth, (long) (one.perSecond * seconds / DEPTHS.size())).measure().perSecond();
            }
        }

        /** The rounds of a row follow each other. If rows took turns, the garbage of a pipelined round would be collected, and counted, in the next row. */
        void measure(int rounds, double seconds) {
            for (Measured one : measured) {
                for (int round = -SETTLING_ROUNDS; round < rounds; round++) {
                    long requests = (long) (one.perSecond * seconds);
                    long before = cpuNanos();
                    one.perSecond = load(CLIENTS, one.depth, requests).measure().perSecond();
                    if (round >= 0) {
                        one.cpuMicros.add((cpuNanos() - before) / 1e3 / requests);
                        one.millis.add(load(1, one.depth, requests / CLIENTS + 1).measure().p50Millis());
                    }
                }
            }
        }
    }

    private static final class Measured {
        private final int depth;
        private final Series cpuMicros = new Series();
        private final Series millis = new Series();
        private double perSecond;

        Measured(int depth) {
            this.depth = depth;
        }
    }

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        document.put("rounds", rounds).put("seconds", seconds).put("warmUpSeconds", warmUp).put("nodes", NODES).put("clients", CLIENTS).put("keys", KEYS);
        Servers.settleJvmOptions();
        List<Integer> ports = Ports.free(NODES + 1);
        List<String> voters = IntStream.rangeClosed(1, NODES).mapToObj(number -> "node-" + number).toList();
        try (Processes nodes = new Processes(Files.createTempDirectory("grapevine-compare"), NODES); Contender redis = new RedisContender(ports.get(NODES))) {
            IntStream.range(0, NODES).forEach(node -> nodes.start(node, config -> config(config, ports.get(node), voters)));
            nodes.awaitReady(NODES);
            int writer = writer(nodes, ports.get(0));
            int other = (writer + 1) % NODES;
            List<Long> pids = IntStream.range(0, NODES).mapToObj(node -> nodes.process(node).pid()).toList();
            List<Row> rows = new ArrayList<>(List.of(
                    new Row("at the node that writes", ports.get(writer), "job:", pids),
                    new Row("passed on by another node", ports.get(other), "job:", pids),
                    new Row("other keys", ports.get(other), "any:", pids),
                    new Row(redis.name(), ports.get(NODES), "any:", List.of(redis.pid()))));
            rows.forEach(row -> row.warmUp(warmUp));
            rows.forEach(row -> row.measure(rounds, seconds));
            System.out.println("| SET, single / 16 pipelined | CPU time of all nodes, µs | one client waits, ms: p50 |\n|---|---|---|");
            rows.forEach(row -> print(row, document));
        }
    }

    private static ConfigText config(ConfigText config, int port, List<String> voters) {
        config.voters(voters).redis().put("port", port).putArray("oneWriter").add("job:");
        return config;
    }

    /** Which node runs the commands on the keys. There is none before the first command. */
    private static int writer(Processes nodes, int port) throws IOException {
        Pipeline.sendToRedis(port, 1, number -> "SET job:first 1\r\n".getBytes(StandardCharsets.US_ASCII));
        String lock = new String(nodes.client(0).call("GET", "/v1/locks/redis.oneWriter%2Fjob:", new byte[0]).body(), StandardCharsets.UTF_8);
        return IntStream.range(0, NODES).filter(node -> lock.contains("\"node-" + (node + 1) + " ")).findFirst().orElseThrow();
    }

    private static void print(Row row, ObjectNode document) {
        Measured single = row.measured.get(0);
        Measured pipelined = row.measured.get(1);
        System.out.printf(Locale.ROOT, "| %s | %.1f / %.1f | %.2f / %.2f |%n", row.name, single.cpuMicros.median(), pipelined.cpuMicros.median(),
                single.millis.median(), pipelined.millis.median());
        ObjectNode all = document.putObject(row.name);
        Stream.of(single, pipelined).forEach(one -> {
            Results.put(all, "cpuMicros" + one.depth, one.cpuMicros);
            Results.put(all, "p50Millis" + one.depth, one.millis);
        });
    }
}
