package io.grapevine.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.TestSize;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** One service prolongs a session on its node, while another one changes it or ends it on another node. */
@ExtendWith(VertxExtension.class)
class TouchIT {

    private static final int ROUNDS = TestSize.of(80, 300);

    private static void touch(NodeClient client, String key) {
        try {
            assertThat(client.call("POST", "/v1/touch/" + key + "?ttl=1h", new byte[0]).statusCode()).isIn(204, 404);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void undoesNeitherWritesNorRemoves(Vertx vertx) {
        try (Cluster cluster = Cluster.of(vertx, 3)) {
            for (int i = 0; i < ROUNDS; i++) {
                cluster.client(0).put("changed-" + i, "old");
                cluster.client(0).put("ended-" + i, "old");
            }
            cluster.awaitEqual();
            for (int i = 0; i < ROUNDS; i++) {
                String changed = "changed-" + i;
                String ended = "ended-" + i;
                CompletableFuture<Void> touches = CompletableFuture.runAsync(() -> {
                    touch(cluster.client(1), changed);
                    touch(cluster.client(1), ended);
                });
                cluster.client(0).put(changed, "new");
                cluster.client(0).remove(ended);
                touches.join();
            }
            await().atMost(Patience.TIME).untilAsserted(() -> {
                for (NodeClient client : cluster.clients()) {
                    for (int i = 0; i < ROUNDS; i++) {
                        assertThat(client.get("changed-" + i)).isEqualTo("new");
                        assertThat(client.get("ended-" + i)).isEqualTo("<404>");
                    }
                }
            });
            cluster.awaitEqual();
        }
    }
}
