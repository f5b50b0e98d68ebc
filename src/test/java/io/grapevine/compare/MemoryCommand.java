package io.grapevine.compare;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.grapevine.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Compares the memory of the same entries in a node and in Redis, and checks that a node frees the memory of removed
 * entries.
 */
@Command(name = "memory", description = "What the same entries take in a node and in redis-server.")
final class MemoryCommand extends Comparison {

    private static final int REDIS_BATCH = 10_000;

    @Option(names = "--entries", defaultValue = "1000000", description = "How many, of 16 + 100 bytes and with a ttl.")
    private long entries;

    @Option(names = "--churn", defaultValue = "10000000", description = "How many more entries are put and removed again.")
    private long churn;

    @Option(names = "--hashes", defaultValue = "200000", description = "How many hashes of 10 fields, of 8 + 20 bytes each.")
    private long hashes;

    @Override
    void measure(ObjectNode document, Results results) throws IOException {
        document.put("entries", entries).put("churn", churn).put("hashes", hashes);
        Servers servers = new Servers(Files.createTempDirectory("grapevine-compare"));
        Map<String, Double> bars = new LinkedHashMap<>();
        System.out.println("| what | bytes | an entry |\n|---|---|---|");
        int redisPort = Ports.free(1).get(0);
        try (JavaContender node = servers.collectingWholly(redisPort)) {
            long empty = node.liveBytes();
            Pipeline.send(node.port(), entries, Entries::put);
            long full = node.liveBytes();
            row(document, "Grapevine, empty", empty, 0);
            row(document, "Grapevine, live heap and direct memory", full, entries);
            bars.put("Grapevine", (double) full / entries);
            if (churn > 0) {
                Pipeline.send(node.port(), 2 * churn, i -> i % 2 == 0 ? Entries.put(entries + i / 2) : Entries.delete(entries + i / 2));
                row(document, "Grapevine, after as many again as --churn says came and went", node.liveBytes(), entries);
            }
            long before = node.liveBytes();
            fillHashes(redisPort);
            row(document, "Grapevine, hashes of 10 fields", node.liveBytes() - before, hashes);
        }
        try (RedisContender redis = new RedisContender(Ports.free(1).get(0))) {
            row(document, "redis-server, empty", redis.usedBytes(), 0);
            pipe(redis.port(), entries, Entries::set);
            long used = redis.usedBytes();
            row(document, "redis-server, used_memory", used, entries);
            bars.put("redis-server", (double) used / entries);
            fillHashes(redis.port());
            row(document, "redis-server, hashes of 10 fields", redis.usedBytes() - used, hashes);
        }
        results.chart(BarChart.svg("Memory for an entry of 16 + 100 bytes with a ttl", "B", Map.of("one of " + entries, bars)));
    }

    private void fillHashes(int port) {
        pipe(port, hashes, i -> Entries.hset(String.format(Locale.ROOT, "hash:%010d", i), i));
    }

    private static void pipe(int port, long count, LongFunction<String> command) {
        for (long from = 0; from < count; from += REDIS_BATCH) {
            StringBuilder batch = new StringBuilder();
            for (long i = from; i < Math.min(count, from + REDIS_BATCH); i++) {
                batch.append(command.apply(i));
            }
            RedisContender.pipe(port, batch.toString());
        }
    }

    private static void row(ObjectNode document, String what, long bytes, long of) {
        document.putObject(what).put("bytes", bytes);
        String each = of == 0 ? "" : String.format(Locale.ROOT, "%.1f", (double) bytes / of);
        System.out.printf(Locale.ROOT, "| %s | %,d | %s |%n", what, bytes, each);
    }
}
