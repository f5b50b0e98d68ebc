package io.grapevine.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Patience;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code CLIENT TRACKING} stays within its share of a heap of 256 MiB. */
final class TrackingBudgetIT {

    private static final long TABLE_BYTES = 16 << 20;
    private static final int KEYS = 40_000;
    private static final int BATCH = 500;

    @Test
    void keysAndPrefixesAreLimitedInBytes(@TempDir Path directory) throws IOException {
        try (SmallNode node = new SmallNode(directory, List.of(), Map.of()); RespClient admin = node.client()) {
            try (RespClient reader = node.client()) {
                reader.run("HELLO 3");
                reader.run("CLIENT TRACKING ON NOLOOP");
                reader.run("SET own write");
                long invalidated = readMissingKeys(reader);
                long tracked = stat(admin, "tracking_total_keys");
                assertThat(tracked * 1_000).isBetween(TABLE_BYTES / 2, TABLE_BYTES);
                // The client hears of every key that the node has forgotten.
                for (; invalidated + tracked < KEYS; invalidated++) {
                    assertThat(reader.reply()).startsWith(">[\"invalidate\"");
                }
            }
            try (RespClient listener = node.client()) {
                String prefix = "p".repeat(1_500_000);
                assertThat(listener.run("CLIENT TRACKING ON BCAST PREFIX 1" + prefix)).isEqualTo("+OK");
                assertThat(listener.run("CLIENT TRACKING ON BCAST PREFIX 2" + prefix)).isEqualTo("+OK");
                assertThat(listener.run("CLIENT TRACKING ON BCAST PREFIX 3" + prefix)).startsWith("-ERR the tracking prefixes");
            }
            Patience.soon().until(() -> stat(admin, "tracking_total_bytes") == 0);
        }
    }

    /** Returns how many invalidations have arrived. */
    private static long readMissingKeys(RespClient reader) throws IOException {
        long invalidated = 0;
        for (int from = 0; from < KEYS; from += BATCH) {
            List<String> command = new ArrayList<>(List.of("MGET"));
            for (int i = from; i < from + BATCH; i++) {
                command.add(i + "k".repeat(1_000));
            }
            reader.send(RespClient.command(command));
            while (reader.reply().startsWith(">")) {
                invalidated++;
            }
        }
        return invalidated;
    }

    private static long stat(RespClient client, String name) throws IOException {
        return client.run("INFO stats").lines().filter(line -> line.startsWith(name + ":"))
                .mapToLong(line -> Long.parseLong(line.substring(name.length() + 1))).findFirst().orElseThrow();
    }
}
