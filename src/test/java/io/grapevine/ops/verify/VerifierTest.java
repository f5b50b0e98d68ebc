package io.grapevine.ops.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.grapevine.app.GrapevineNode;
import io.grapevine.config.NodeConfig;
import io.grapevine.disk.ForgedSnapshot;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Slow;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes what real nodes hold, and asks one of them. */
@Slow
final class VerifierTest {

    private static final Vertx VERTX = Vertx.vertx();
    private static final int KEYS = 2_500;

    @TempDir
    private Path directory = Path.of("");

    @AfterAll
    static void closeVertx() {
        Cluster.result(VERTX.close());
    }

    private static JsonNode verify(GrapevineNode node) throws IOException {
        NodeClient.Answer answer = Cluster.client(node).call("POST", "/v1/verify", new byte[0]);
        assertThat(answer.statusCode()).isEqualTo(200);
        return new JsonMapper().readTree(answer.body());
    }

    @Test
    void findsWhatWasChangedInTheMemoryOfAnyMember() throws IOException {
        try (Cluster cluster = Cluster.of(VERTX, 3)) {
            for (int i = 0; i < KEYS; i++) {
                cluster.node(i % 3).cache().put("key/" + i, ("value " + i).getBytes(StandardCharsets.US_ASCII));
            }
            cluster.awaitEqual();
            JsonNode sound = verify(cluster.node(0));
            assertThat(sound.path("changed")).isEmpty();
            assertThat(sound.path("entries").asInt()).isGreaterThanOrEqualTo(KEYS);
            assertThat(sound.path("members")).hasToString("{\"answered\":[\"node-1\",\"node-2\",\"node-3\"],\"unanswered\":[]}");

            Changed.value(cluster.node(1), "key/7");
            Changed.value(cluster.node(0), "key/8");
            assertThat(cluster.node(1).driver().map().digest()).as("digests do not tell").isEqualTo(cluster.node(2).driver().map().digest());
            AtomicBoolean ends = new AtomicBoolean();
            CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> {
                for (int i = 100; !ends.get(); i = i % (KEYS - 1) + 1) {
                    cluster.node(i % 3).cache().put("key/" + (i < 9 ? 9 : i), new byte[10]);
                }
            });
            try {
                for (GrapevineNode node : cluster.nodes()) {
                    JsonNode found = verify(node);
                    assertThat(found.path("changed").findValuesAsText("key")).containsExactlyInAnyOrder("key/7", "key/8");
                    for (JsonNode one : found.path("changed")) {
                        assertThat(one.path("wrong")).hasToString(one.path("key").asText().equals("key/7") ? "[\"node-2\"]" : "[\"node-1\"]");
                        assertThat(one.path("evidence").asText()).isEqualTo("digest");
                        assertThat(one.path("copies")).hasSize(3);
                    }
                }
            } finally {
                ends.set(true);
                writing.join();
            }
            cluster.node(2).cache().put("key/7", new byte[1]);
            cluster.node(2).cache().remove("key/8");
            cluster.awaitEqual();
            assertThat(verify(cluster.node(0)).path("changed")).isEmpty();
        }
    }

    /** After a restart, memory and digest both come from the file, so that only the log can tell. */
    @Test
    void findsWhatWasChangedInASnapshotByTheLog() throws Exception {
        NodeConfig config = NodeConfig.builder("node-1").gossip("127.0.0.1", 0).http("127.0.0.1", 0).maxBytes(1 << 24)
                .disk(directory.resolve("disk").toString()).log(directory.resolve("log").toString()).build();
        GrapevineNode node = Cluster.result(GrapevineNode.start(VERTX, config));
        node.cache().put("balance", "100".getBytes(StandardCharsets.US_ASCII));
        node.cache().put("other", "1".getBytes(StandardCharsets.US_ASCII));
        Cluster.result(node.stop());
        ForgedSnapshot.replace(directory.resolve("disk"), "100".getBytes(StandardCharsets.US_ASCII), "900".getBytes(StandardCharsets.US_ASCII));
        GrapevineNode restarted = Cluster.result(GrapevineNode.start(VERTX, config));
        try {
            await().atMost(Patience.TIME).until(() -> restarted.cache().get("balance") != null && restarted.cache().get("other") != null);
            assertThat(restarted.cache().get("balance")).satisfies(entry -> assertThat(entry.text()).isEqualTo("900"));
            JsonNode found = verify(restarted);
            assertThat(found.path("logged").asInt()).isEqualTo(2);
            assertThat(found.path("changed")).singleElement().satisfies(one -> {
                assertThat(one.path("key").asText()).isEqualTo("balance");
                assertThat(one.path("wrong")).hasToString("[\"node-1\"]");
                assertThat(one.path("evidence").asText()).isEqualTo("log");
            });
        } finally {
            Cluster.result(restarted.close());
        }
    }
}
