package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.http.ServedNode.Answer;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.NodeClient;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code Grapevine-Acks} on a node without peers. */
class AcksTest {

    @AutoClose
    private static ServedNode node = ServedNode.start();

    @BeforeAll
    static void resolveSeeds() {
        node.driver.onSeeds(List.of(), 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "majority", "region-majority", "all", "living"})
    void aNodeAloneIsEnoughWhereItIsAskedForNoMore(String acks) {
        Answer put = node.put("/v1/entries/alone-" + acks, "a", "Grapevine-Acks", acks);
        assertThat(put.status()).isEqualTo(201);
        assertThat(put.header("Grapevine-Acks")).isEqualTo("1");
        assertThat(put.header("ETag")).isNotNull();
        Answer removed = node.send(HttpMethod.DELETE, "/v1/entries/alone-" + acks, Buffer.buffer(), "Grapevine-Acks", acks);
        assertThat(removed.status()).isEqualTo(204);
        assertThat(removed.header("Grapevine-Acks")).isEqualTo("1");
    }

    @Test
    void aWriteThatTooFewMembersHoldIsA504WithItsETagAndStands() {
        Answer put = node.put("/v1/entries/few", "a", "Grapevine-Acks", "2", "Grapevine-Wait", "20ms");
        assertThat(put.status()).isEqualTo(504);
        assertThat(put.header("Grapevine-Acks")).isEqualTo("1");
        assertThat(put.body()).contains("after 20ms only 1 of the 2 members");
        Answer read = node.get("/v1/entries/few");
        assertThat(read.body()).isEqualTo("a");
        assertThat(put.header("ETag")).isNotNull().isEqualTo(read.header("ETag"));
        Answer touched = node.send(HttpMethod.POST, "/v1/touch/few?ttl=1h", Buffer.buffer(), "Grapevine-Acks", "2", "Grapevine-Wait", "1ms");
        assertThat(touched.status()).isEqualTo(504);
        Answer removed = node.send(HttpMethod.DELETE, "/v1/entries/few", Buffer.buffer(), "Grapevine-Acks", "2", "Grapevine-Wait", "1ms");
        assertThat(removed.status()).isEqualTo(504);
        assertThat(removed.header("ETag")).isNull();
        assertThat(node.get("/v1/entries/few").status()).isEqualTo(404);
    }

    @Test
    void aNodeThatRestartsWhileItsSeedsAreCutOffIsNoMajority() throws IOException {
        byte[] empty = {};
        try (Cluster cluster = Cluster.of(3, config -> config)) {
            Cluster.result(cluster.node(2).close());
            cluster.client(0).must("POST", "/v1/cluster/disconnect", empty);
            cluster.client(1).must("POST", "/v1/cluster/disconnect", empty);
            cluster.startAgain(2, config -> config);
            for (String acks : List.of("majority", "all")) {
                NodeClient.Answer put = cluster.client(2)
                        .call("PUT", "/v1/entries/key", empty, "Grapevine-Acks", acks, "Grapevine-Wait", "20ms");
                assertThat(put.statusCode()).as(acks).isEqualTo(504);
            }
        }
    }

    @Test
    void aNodeWithoutSeedsIsAMajorityFromItsStart() throws IOException {
        try (Cluster cluster = Cluster.empty(1)) {
            cluster.start(config -> config.seeds(List.of()));
            NodeClient.Answer put =
                    cluster.client(0).call("PUT", "/v1/entries/key", new byte[0], "Grapevine-Acks", "majority");
            assertThat(put.statusCode()).isEqualTo(201);
        }
    }

    /** Nothing was written, so nothing is counted. */
    @Test
    void aWriteThatIsRefusedDoesNotWait() {
        node.put("/v1/entries/refused", "a");
        Answer put = node.put("/v1/entries/refused", "b", "Grapevine-Acks", "9", "Grapevine-Wait", "30s", "If-None-Match", "*");
        assertThat(put.status()).isEqualTo(412);
        assertThat(put.header("Grapevine-Acks")).isNull();
        assertThat(node.send(HttpMethod.DELETE, "/v1/entries/nobody", Buffer.buffer(), "Grapevine-Acks", "9").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({
        "Grapevine-Acks, 0, 1s, acks", "Grapevine-Acks, -1, 1s, acks", "Grapevine-Acks, most, 1s, acks", "Grapevine-Acks, 99999999999, 1s, acks",
        "Grapevine-Wait, 2, 31s, wait", "Grapevine-Wait, 2, 0s, wait", "Grapevine-Wait, 2, soon, wait"})
    void aWrongValueIsNamedAndNothingIsWritten(String parameter, String acks, String wait, String key) {
        Answer put = node.put("/v1/entries/wrong-" + key, "a", "Grapevine-Acks", acks, "Grapevine-Wait", wait);
        assertThat(put.status()).isEqualTo(400);
        assertThat(put.body()).contains("\"parameter\":\"" + parameter + "\"").contains("allowed: ").contains(key.equals("wait") ? wait : acks);
        assertThat(node.get("/v1/entries/wrong-" + key).status()).isEqualTo(404);
    }

    @Test
    void whereItHasNoEffectItIsRefused() {
        assertThat(node.get("/v1/entries/x", "Grapevine-Acks", "2").status()).isEqualTo(400);
        assertThat(node.get("/v1/entries?prefix=x", "Grapevine-Acks", "2").status()).isEqualTo(400);
        assertThat(node.put("/cache/x", "{\"value\":\"a\",\"duration\":\"9000000000\"}", "Content-Type", "application/json", "Grapevine-Acks", "2")
                .status()).isEqualTo(400);
        assertThat(node.get("/v1/entries/x").status()).isEqualTo(404);
        assertThat(node.get("/health/live", "Grapevine-Acks", "2").status()).isEqualTo(200);
    }
}
