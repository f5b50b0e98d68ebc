package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures a failover on slow disks: the time from a SIGSTOP of the leader until a write through another node has succeeded. That includes the sync of the write
 * itself. A preloaded library, {@code src/test/c/slowsync.c}, delays each sync of all three nodes.
 */
@Command(name = "slow-disk", description = "The failover of strong keys while each sync of the disks is delayed. Needs Linux and gcc.")
final class SlowDiskCommand extends Comparison {

    private static final String KEY = StrongCluster.PREFIX + "probe";

    @Option(names = "--sync-millis", defaultValue = "400,1200", split = ",", description = "How long each sync is delayed.")
    private List<Integer> delays = List.of();

    @Option(names = "--rounds", defaultValue = "3", description = "How often each is measured.")
    private int rounds;

    @Option(names = "--warm-up", defaultValue = "3", description = "Seconds of writes on the slow disks before each failover.")
    private double warmUp;

    @Option(names = "--limit", defaultValue = "30", description = "Seconds after which a write that has failed is not sent again.")
    private double limit;

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        document.put("warmUpSeconds", warmUp);
        try (Scratch scratch = Scratch.below(Path.of("target"))) {
            Path library = scratch.path().resolve("slowsync.so");
            Path delay = scratch.path().resolve("delay");
            Shell.Outcome built = Shell.attempt("", "gcc", "-shared", "-fPIC", "-o", library.toString(), Path.of("src", "test", "c", "slowsync.c").toString());
            if (built.status() != 0) {
                throw refusal("gcc cannot build slowsync.c: " + built.output());
            }
            try (StrongCluster nodes = StrongCluster.withDisks(scratch.path(), Map.of("LD_PRELOAD", library.toString(), "SYNC_DELAY_FILE", delay.toString()))) {
                ArrayNode failovers = document.putArray("failovers");
                System.out.println("| sync, ms | a write before, ms | failover, s | new terms |\n|---|---|---|---|");
                for (int millis : delays) {
                    for (int round = 0; round < rounds; round++) {
                        Files.writeString(delay, "0");
                        nodes.awaitHealthy();
                        Files.writeString(delay, Integer.toString(millis));
                        failOver(nodes, millis, failovers.addObject());
                    }
                }
            }
        }
    }

    private void failOver(StrongCluster nodes, int syncMillis, ObjectNode json) throws IOException {
        double writeMillis = warmUp(nodes.redisPort(nodes.leader()));
        int leader = nodes.leader();
        int follower = (leader + 1) % StrongCluster.NODES;
        int term = nodes.term();
        NodeProcess frozen = nodes.process(leader);
        try (LineClient client = new LineClient(nodes.redisPort(follower))) {
            long beganNanos = System.nanoTime();
            frozen.signal("STOP");
            boolean isServed;
            do {
                isServed = !client.call("SET", KEY, "v").startsWith("-");
            } while (!isServed && secondsSince(beganNanos) < limit);
            double seconds = secondsSince(beganNanos);
            int newTerms = nodes.termAt(follower) - term;
            json.put("syncMillis", syncMillis).put("writeMillis", writeMillis).put("served", isServed).put("seconds", seconds);
            if (isServed) {
                json.put("newTerms", newTerms);
            }
            System.out.printf(Locale.ROOT, "| %d | %.0f | %s%.1f | %s |%n", syncMillis, writeMillis, isServed ? "" : "no write within ", seconds, isServed ? newTerms : "");
        } finally {
            frozen.signal("CONT");
        }
    }

    /** Returns the milliseconds of the last write, which show that the disks are slow. */
    private double warmUp(int port) throws IOException {
        long beganNanos = System.nanoTime();
        try (LineClient client = new LineClient(port)) {
            long sentNanos;
            do {
                sentNanos = System.nanoTime();
                client.call("SET", KEY, "v");
            } while (secondsSince(beganNanos) < warmUp);
            return 1e3 * secondsSince(sentNanos);
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
