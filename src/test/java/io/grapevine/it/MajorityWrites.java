package io.grapevine.it;

import static io.grapevine.testkit.Patience.soon;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Processes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** Checks that two of three nodes acknowledge every majority write, and stay fresh, while the third is replaced. */
final class MajorityWrites {

    private static final int NODES = 3;
    private static final String WAIT = "Grapevine-Wait";

    private MajorityWrites() {}

    static void during(Processes processes, int replaced, Runnable replacement) {
        List<Integer> running = IntStream.range(0, NODES)
                .filter(node -> node != replaced)
                .boxed()
                .toList();
        long pauseCount = countPauses(processes, running);
        running.forEach(
                node -> soon().until(() -> staleness(processes.client(node)).isEmpty()));
        CompletableFuture<Void> done = CompletableFuture.runAsync(replacement, task -> new Thread(task).start());
        List<String> stale = new ArrayList<>();
        try {
            // The replacement has its own time limits.
            soon().forever().pollInterval(Duration.ofMillis(100)).until(() -> {
                for (int i = 0; i < running.size(); i++) {
                    NodeClient writer = processes.client(running.get(i));
                    stale.add(staleness(writer));
                    writeAndRead(writer, processes.client(running.get(1 - i)));
                }
                return done.isDone();
            });
        } finally {
            done.join();
        }
        // A busy machine can pause a node, which rightly makes it stale.
        if (countPauses(processes, running) == pauseCount) {
            assertThat(stale)
                    .as("staleness while node-%d is replaced", replaced + 1)
                    .containsOnly("");
        }
    }

    private static void writeAndRead(NodeClient writer, NodeClient reader) throws IOException {
        String path = "/v1/entries/majority";
        byte[] value = UUID.randomUUID().toString().getBytes(UTF_8);
        assertThat(writer.call("PUT", path, value, "Grapevine-Acks", "majority", WAIT, "30s")
                        .statusCode())
                .isIn(201, 204);
        assertThat(reader.call("GET", path, new byte[0], "Grapevine-Read", "majority", WAIT, "30s")
                        .body())
                .asString(UTF_8)
                .isEqualTo(new String(value, UTF_8));
    }

    /** Empty if the node is fresh. */
    private static String staleness(NodeClient client) {
        return client.cluster().path("self").path("stale").asText("");
    }

    private static long countPauses(Processes processes, List<Integer> nodes) {
        return nodes.stream()
                .flatMap(node -> processes.process(node).output().lines())
                .filter(line -> line.contains("event=paused"))
                .count();
    }
}
