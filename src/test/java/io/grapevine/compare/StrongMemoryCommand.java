package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.LongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Compares the memory of strong and merged entries, at a node that receives the writes and at one of the other two. Half as many entries are written
 * beforehand. They fill the buffers of a fixed size, such as that of recent records, which are no part of an entry.
 */
@Command(name = "strong-memory", description = "What the same strings and hashes take as strong and as merged keys.")
final class StrongMemoryCommand extends Comparison {

    @Option(names = "--strings", defaultValue = "400000", description = "How many are measured, of 16 + 100 bytes.")
    private long strings;

    @Option(names = "--hashes", defaultValue = "100000", description = "How many hashes are measured, with 10 fields of 8 + 20 bytes each.")
    private long hashes;

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        document.put("strings", strings).put("hashes", hashes);
        System.out.println("| bytes for an entry: the leader / a follower | string | hash of 10 fields |\n|---|---|---|");
        measure(document, "strong", StrongCluster.PREFIX);
        measure(document, "merged", StrongCluster.MERGED_PREFIX);
    }

    private void measure(ObjectNode document, String kind, String prefix) throws IOException {
        // A concurrent collection would leave dead objects in regions that are mostly live.
        try (Scratch scratch = Scratch.below(Path.of("target"));
                StrongCluster nodes = StrongCluster.inMemory(scratch.path(), "-Xmx2g", "-XX:-ExplicitGCInvokesConcurrent")) {
            ObjectNode row = document.putObject(kind);
            String ofStrings = measure(nodes, row.putObject("stringBytes"), strings,
                    number -> String.format(Locale.ROOT, "SET %s%012d %s\r\n", prefix, number, Entries.value(number)));
            String ofHashes = measure(nodes, row.putObject("hashBytes"), hashes, number -> Entries.hset(String.format(Locale.ROOT, "%sh%011d", prefix, number), number));
            System.out.println("| " + kind + " | " + ofStrings + " | " + ofHashes + " |");
        }
    }

    private static String measure(StrongCluster nodes, ObjectNode cell, long count, LongFunction<String> command) {
        int leader = nodes.leader();
        try (JavaProcess atLeader = new JavaProcess(nodes.process(leader).pid());
                JavaProcess atFollower = new JavaProcess(nodes.process((leader + 1) % StrongCluster.NODES).pid())) {
            nodes.fill(count / 2, number -> command.apply(count + number));
            long leaderBefore = atLeader.liveBytes();
            long followerBefore = atFollower.liveBytes();
            nodes.fill(count, command);
            double leaderBytes = (double) (atLeader.liveBytes() - leaderBefore) / count;
            double followerBytes = (double) (atFollower.liveBytes() - followerBefore) / count;
            cell.put("leader", leaderBytes).put("follower", followerBytes);
            return String.format(Locale.ROOT, "%.0f / %.0f", leaderBytes, followerBytes);
        }
    }
}
