package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what a command on a strong key costs. */
@Command(name = "strong", description = "SET and GET of strong keys, at the leader and through another node, beside merged keys and redis-server.")
final class StrongCommand extends Comparison {

    private static final int CLIENTS = 32;
    /** {@code SET} comes first, so that {@code GET} finds the keys. */
    private static final List<String> COMMANDS = List.of("set", "get");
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

    @Option(names = "--release", paramLabel = "JAR", description = "Also measure this build of Grapevine, in the same run.")
    private @Nullable Path release;

    /**
     * What is measured.
     *
     * @param prefix that of the keys
     * @param pids the processes that take part in the work
     */
    private record Row(String name, int port, String prefix, List<Long> pids, List<Measured> measured) {

        Row(String name, int port, String prefix, List<Long> pids) {
            this(name, port, prefix, pids, COMMANDS.stream().flatMap(command -> DEPTHS.stream().map(depth -> new Measured(command, depth))).toList());
        }

        private Benchmark load(int clients, Measured one, long requests) {
            String key = prefix + "__rand_int__";
            return new Benchmark(port, clients, one.depth, requests, KEYS, one.command.equals("set") ? List.of("set", key, HttpLoad.VALUE) : List.of("get", key));
        }

        private long cpuNanos() {
            return pids.stream().mapToLong(ProcessTimes::cpuNanos).sum();
        }

        void warmUp(double seconds) {
            for (Measured one : measured) {
                one.perSecond = load(CLIENTS, one, TRIAL_REQUESTS * one.depth).measure().perSecond();
                one.perSecond = load(CLIENTS, one, (long) (one.perSecond * seconds / measured.size())).measure().perSecond();
            }
        }

        /** The rounds of a row follow each other. If rows took turns, the garbage of a pipelined round would be collected, and counted, in the next row. */
        void measure(int rounds, double seconds) {
            for (Measured one : measured) {
                for (int round = -SETTLING_ROUNDS; round < rounds; round++) {
                    long requests = (long) (one.perSecond * seconds);
                    long before = cpuNanos();
                    one.perSecond = load(CLIENTS, one, requests).measure().perSecond();
                    if (round >= 0) {
                        one.cpuMicros.add((cpuNanos() - before) / 1e3 / requests);
                        one.millis.add(load(1, one, requests / CLIENTS + 1).measure().p50Millis());
                    }
                }
            }
        }
    }

    private static final class Measured {
        private final String command;
        private final int depth;
        private final Series cpuMicros = new Series();
        private final Series millis = new Series();
        private double perSecond;

        Measured(String command, int depth) {
            this.command = command;
            this.depth = depth;
        }
    }

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        document.put("rounds", rounds).put("seconds", seconds).put("warmUpSeconds", warmUp).put("nodes", StrongCluster.NODES).put("clients", CLIENTS)
                .put("keys", KEYS);
        int redisPort = Ports.free(1).get(0);
        try (StrongCluster current = StrongCluster.inMemory(Files.createTempDirectory("grapevine-compare"));
                StrongCluster released = release == null ? null : StrongCluster.ofJar(Files.createTempDirectory("grapevine-compare"), release);
                Contender redis = new RedisContender(redisPort)) {
            List<Row> rows = new ArrayList<>(rows(current, ""));
            if (released != null) {
                rows.addAll(rows(released, "release: "));
            }
            rows.add(new Row(redis.name(), redisPort, StrongCluster.MERGED_PREFIX, List.of(redis.pid())));
            rows.forEach(row -> row.warmUp(warmUp));
            rows.forEach(row -> row.measure(rounds, seconds));
            System.out.println("| single / 16 pipelined | SET: CPU time of all nodes, µs | SET: one client waits, ms (p50) | GET: CPU time | GET: one client waits |");
            System.out.println("|---|---|---|---|---|");
            rows.forEach(row -> print(row, document));
        }
    }

    private static List<Row> rows(StrongCluster nodes, String label) {
        int leader = nodes.leader();
        int other = (leader + 1) % StrongCluster.NODES;
        return List.of(
                new Row(label + "at the leader", nodes.redisPort(leader), StrongCluster.PREFIX, nodes.pids()),
                new Row(label + "through another node", nodes.redisPort(other), StrongCluster.PREFIX, nodes.pids()),
                new Row(label + "merged keys", nodes.redisPort(other), StrongCluster.MERGED_PREFIX, nodes.pids()));
    }

    private static void print(Row row, ObjectNode document) {
        System.out.print("| " + row.name + " |");
        for (int i = 0; i < row.measured.size(); i += DEPTHS.size()) {
            Measured single = row.measured.get(i);
            Measured pipelined = row.measured.get(i + 1);
            System.out.printf(Locale.ROOT, " %.1f / %.1f | %.2f / %.2f |", single.cpuMicros.median(), pipelined.cpuMicros.median(), single.millis.median(),
                    pipelined.millis.median());
        }
        System.out.println();
        ObjectNode all = document.putObject(row.name);
        for (Measured one : row.measured) {
            Results.put(all, one.command + "CpuMicros" + one.depth, one.cpuMicros);
            Results.put(all, one.command + "P50Millis" + one.depth, one.millis);
        }
    }
}
