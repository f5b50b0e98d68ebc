package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures what HTTP pays for being able to write both kinds of keys. Each round has both loads, so that they meet the same machine. */
@Command(name = "put", description = "CPU time of a strong PUT beside a strong SET, and of merged GET and PUT beside another build. Needs wrk.")
final class PutCommand extends Comparison {

    /** As many as {@link Wrk} has. */
    private static final int CLIENTS = 64;
    private static final int KEYS = 100_000;
    private static final long FIRST_SETS = 20_000;

    @Option(names = "--rounds", defaultValue = "5", description = "How often each is measured.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "3", description = "How long, each time.")
    private int seconds;

    @Option(names = "--warm-up-rounds", defaultValue = "6", description = "How many rounds come before those that count.")
    private int warmUpRounds;

    @Option(names = "--release", paramLabel = "JAR", description = "The build with which merged keys are compared. Without it, they are not measured.")
    private @Nullable Path release;

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        document.put("rounds", rounds).put("seconds", seconds).put("warmUpRounds", warmUpRounds).put("clients", CLIENTS).put("keys", KEYS);
        Path directory = Files.createTempDirectory("grapevine-compare");
        Wrk wrk = Wrk.forWarmUp(directory);
        System.out.println("| | CPU time of all nodes, µs | of the other load | ratio: median, least and most |\n|---|---|---|---|");
        try (StrongCluster nodes = StrongCluster.inMemory(Files.createTempDirectory(directory, "strong"))) {
            int leader = nodes.leader();
            compareWithSet(document, "strong PUT at the leader, beside SET", nodes, leader, wrk);
            compareWithSet(document, "strong PUT through a follower, beside SET", nodes, (leader + 1) % StrongCluster.NODES, wrk);
        }
        if (release != null) {
            try (StrongCluster ours = StrongCluster.inMemory(Files.createTempDirectory(directory, "ours"));
                    StrongCluster others = StrongCluster.ofJar(Files.createTempDirectory(directory, "others"), release)) {
                for (int getPercent : List.of(0, 100)) {
                    Function<StrongCluster, Double> load = nodes ->
                            microsPerRequest(nodes, () -> wrk.run(nodes.httpPort(0), StrongCluster.MERGED_PREFIX, KEYS, getPercent, seconds).requests());
                    compare(document, "merged " + (getPercent == 0 ? "PUT" : "GET") + ", beside the other build", () -> {
                        CompletableFuture<Double> other = CompletableFuture.supplyAsync(() -> load.apply(others), task -> new Thread(task, "other-build").start());
                        return new Round(load.apply(ours), other.join());
                    });
                }
            }
        }
    }

    private record Round(double micros, double otherMicros) {}

    private void compareWithSet(ObjectNode document, String name, StrongCluster nodes, int node, Wrk wrk) {
        AtomicLong sets = new AtomicLong(FIRST_SETS);
        compare(document, name, () -> new Round(
                microsPerRequest(nodes, () -> wrk.run(nodes.httpPort(node), StrongCluster.PREFIX, KEYS, 0, seconds).requests()),
                microsPerRequest(nodes, () -> {
                    Benchmark load = new Benchmark(nodes.redisPort(node), CLIENTS, 1, sets.get(), KEYS, List.of("set", StrongCluster.PREFIX + "__rand_int__", HttpLoad.VALUE));
                    return sets.getAndSet((long) (load.measure().perSecond() * seconds));
                })));
    }

    private static double microsPerRequest(StrongCluster nodes, LongSupplier load) {
        long before = cpuNanos(nodes);
        long requests = load.getAsLong();
        return (cpuNanos(nodes) - before) / 1e3 / requests;
    }

    private static long cpuNanos(StrongCluster nodes) {
        return nodes.pids().stream().mapToLong(ProcessTimes::cpuNanos).sum();
    }

    private void compare(ObjectNode document, String name, Supplier<Round> measure) {
        Series micros = new Series();
        Series otherMicros = new Series();
        Series ratios = new Series();
        for (int i = -warmUpRounds; i < rounds; i++) {
            Round round = measure.get();
            if (i >= 0) {
                micros.add(round.micros);
                otherMicros.add(round.otherMicros);
                ratios.add(round.micros / round.otherMicros);
            }
        }
        System.out.printf(Locale.ROOT, "| %s | %.1f | %.1f | %.2f (%.2f to %.2f) |%n", name, micros.median(), otherMicros.median(), ratios.median(), ratios.least(), ratios.most());
        ObjectNode row = document.putObject(name);
        Results.put(row, "cpuMicros", micros);
        Results.put(row, "otherCpuMicros", otherMicros);
    }
}
