package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Compares the CPU time of reading many keys in one request with that of reading them one by one. */
@Command(
        name = "batch",
        description = "CPU time of three nodes for 20 GETs, for a batch of 20 reads, and for a batch of 200.")
final class BatchCommand extends Comparison {

    private static final int SMALL = 20;
    private static final int LARGE = 200;
    private static final String CPU = "CPU time, µs";
    private static final String RATIO = "divided by the row above";
    /** The warm-up goes through all loads so many times, so that the JIT compilers see them all early. */
    private static final int WARM_UP_PASSES = 3;

    @Option(names = "--keys", defaultValue = "10000", description = "How many entries there are.")
    private int keys;

    @Option(names = "--rounds", defaultValue = "5", description = "How often each is measured. The loads take turns.")
    private int rounds;

    @Option(names = "--seconds", defaultValue = "3", description = "How long, each time.")
    private double seconds;

    @Option(names = "--warm-up", defaultValue = "12", description = "Seconds of each load before measuring.")
    private double warmUpSeconds;

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        requireAtLeast("--keys", keys, LARGE);
        requirePositive("--rounds", rounds);
        requirePositive("--seconds", seconds);
        requirePositive("--warm-up", warmUpSeconds);
        document.remove("jvmOptions");
        ResultTable table = new ResultTable();
        try (Scratch scratch = Scratch.below(Path.of("target"));
                GrapevineCopies nodes = new GrapevineCopies(
                        GrapevineCopies.NAME,
                        GrapevineCopies.THIS_BUILD,
                        HttpCopies.Host.onLoopback(),
                        scratch.path())) {
            nodes.start();
            WebSessions sessions = new WebSessions(nodes, "session-", keys);
            CheckedLoad.Script single = sessions.mix(0);
            CheckedLoad.Script small = sessions.batches(nodes, SMALL);
            CheckedLoad.Script large = sessions.batches(nodes, LARGE);
            for (int pass = 0; pass < WARM_UP_PASSES; pass++) {
                for (CheckedLoad.Script script : List.of(single, small, large)) {
                    CheckedLoad.closedLoop(nodes.target(), script, warmUpSeconds / WARM_UP_PASSES);
                }
            }
            for (int round = 0; round < rounds; round++) {
                double singleMicros = SMALL * cpuMicros(nodes, single);
                double smallMicros = cpuMicros(nodes, small);
                double largeMicros = cpuMicros(nodes, large);
                table.add(SMALL + " `GET`s", CPU, singleMicros);
                table.add("a batch of " + SMALL, CPU, smallMicros);
                table.add("a batch of " + SMALL, RATIO, smallMicros / singleMicros);
                table.add("a batch of " + LARGE, CPU, largeMicros);
                table.add("a batch of " + LARGE, RATIO, largeMicros / smallMicros);
            }
        }
        table.finish(
                document,
                String.format(
                        Locale.ROOT,
                        "JDK %d, with %,d keys. A round lasts %s s, after %s s of warm-up for each load.",
                        Runtime.version().feature(),
                        keys,
                        ResultTable.number(seconds),
                        ResultTable.number(warmUpSeconds)));
    }

    /** The CPU time of all nodes for one request. */
    private double cpuMicros(HttpCopies nodes, CheckedLoad.Script script) throws IOException {
        long beforeNanos = nodes.cpuNanos();
        int requestCount =
                CheckedLoad.closedLoop(nodes.target(), script, seconds).requestCount();
        return (nodes.cpuNanos() - beforeNanos) / 1e3 / requestCount;
    }
}
