package io.grapevine.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.ClientSession;
import io.grapevine.cache.Precondition;
import io.grapevine.cache.WriteOptions;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeClient.Answer;
import io.grapevine.testkit.TestSize;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests sessions whose requests go to another node each time, over real sockets. */
@ExtendWith(VertxExtension.class)
class SessionIT {

    private static final int ROUNDS = TestSize.of(200, 1_000);

    private static Answer call(NodeClient client, String method, String key, String value, String session) throws IOException {
        return client.call(method, "/v1/entries/" + key, value.getBytes(StandardCharsets.UTF_8), "Grapevine-Session", session);
    }

    private static String text(Answer answer) {
        return answer.statusCode() == 404 ? "nothing" : new String(answer.body(), StandardCharsets.UTF_8);
    }

    @Test
    void aReadStraightAfterAWriteOnAnotherNodeIsNeverStale(Vertx vertx) throws Exception {
        try (Cluster cluster = Cluster.of(vertx, 3)) {
            int stale = 0;
            int staleWithout = 0;
            String session = "";
            for (int i = 0; i < ROUNDS; i++) {
                NodeClient writer = cluster.client(i % 3);
                NodeClient reader = cluster.client((i + 1 + i / 3 % 2) % 3);
                boolean removes = i % 5 == 4;
                Answer written = call(writer, removes ? "DELETE" : "PUT", "k" + i / 5 % 7, removes ? "" : "v" + i, session);
                assertThat(written.statusCode()).isIn(201, 204);
                String expected = removes ? "nothing" : "v" + i;
                staleWithout += text(reader.getEntry("k" + i / 5 % 7)).equals(expected) ? 0 : 1;
                Answer read = call(reader, "GET", "k" + i / 5 % 7, "", written.header("Grapevine-Session"));
                stale += text(read).equals(expected) ? 0 : 1;
                session = read.header("Grapevine-Session");
            }
            System.out.printf("stale reads of %d: %d with a session, %d without%n", ROUNDS, stale, staleWithout);
            assertThat(stale).isZero();
        }
    }

    @Test
    void aSessionOutlivesTheNodeThatItWasWith(Vertx vertx) throws Exception {
        try (Cluster cluster = Cluster.of(vertx, 3)) {
            Answer put = cluster.client(0).call("PUT", "/v1/entries/a", new byte[] {'1'}, "Grapevine-Session", "", "Grapevine-Acks", "majority");
            Cluster.result(cluster.node(0).close());
            for (int node = 1; node < 3; node++) {
                Answer read = call(cluster.client(node), "GET", "a", "", put.header("Grapevine-Session"));
                assertThat(text(read)).isEqualTo("1");
            }
        }
    }

    @Test
    void programsHaveSessionsToo(Vertx vertx) throws Exception {
        try (Cluster cluster = Cluster.of(vertx, 2)) {
            String token = "";
            for (int i = 0; i < 200; i++) {
                ClientSession writing = cluster.node(i % 2).cache().session(token, Duration.ofSeconds(5));
                byte[] value = ("v" + i).getBytes(StandardCharsets.UTF_8);
                writing.put("a", value, WriteOptions.DEFAULT).toCompletableFuture().join();
                ClientSession reading = cluster.node(1 - i % 2).cache().session(writing.token(), Duration.ofSeconds(5));
                assertThat(reading.get("a").toCompletableFuture().join().value()).isEqualTo(value);
                reading.remove("a", Precondition.NONE).toCompletableFuture().join();
                ClientSession back = cluster.node(i % 2).cache().session(reading.token(), Duration.ofSeconds(5));
                assertThat(back.get("a").toCompletableFuture().join()).isNull();
                token = back.token();
            }
        }
    }
}
