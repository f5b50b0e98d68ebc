package io.grapevine.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.NodeClient;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two nodes patch one value while they are cut apart. */
final class DocumentClusterTest {

    private static int patch(NodeClient node, String key, String type, String patch) {
        return node.must("PATCH", "/v1/entries/" + key, patch.getBytes(UTF_8), "Content-Type", "application/" + type + "-patch+json").statusCode();
    }

    @Test
    void theFirstChangesOfAPlainValueMerge() {
        try (Cluster cluster = Cluster.empty(2)) {
            cluster.start(config -> config);
            cluster.start(config -> config);
            cluster.awaitReady();
            NodeClient one = cluster.client(0);
            NodeClient other = cluster.client(1);
            one.must("PUT", "/v1/entries/plain", "{\"a\": {\"b\": 1.10, \"c\": 2}, \"l\": [1, 2]}".getBytes(UTF_8), "Content-Type", "application/json");
            cluster.awaitEqual();
            assertThat(other.must("POST", "/v1/redis", "[\"JSON.GET\",\"plain\",\"$.a.b\"]".getBytes(UTF_8)).body()).asString().isEqualTo("{\"result\":\"[1.10]\"}");
            other.must("POST", "/v1/cluster/disconnect", new byte[0]);
            assertThat(patch(one, "plain", "merge", "{\"a\":{\"c\":3},\"one\":true}")).isEqualTo(204);
            assertThat(patch(one, "plain", "json", "[{\"op\":\"add\",\"path\":\"/l/-\",\"value\":3}]")).isEqualTo(204);
            assertThat(patch(other, "plain", "json", "[{\"op\":\"remove\",\"path\":\"/l/0\"},{\"op\":\"add\",\"path\":\"/a/d\",\"value\":4}]")).isEqualTo(204);
            assertThat(patch(one, "new", "merge", "{\"x\":{\"one\":1}}")).isEqualTo(201);
            assertThat(patch(other, "new", "merge", "{\"x\":{\"two\":2}}")).isEqualTo(201);
            other.must("POST", "/v1/cluster/connect", new byte[0]);
            cluster.awaitEqual();
            for (NodeClient node : cluster.clients()) {
                assertThat(node.get("plain")).isEqualTo("{\"a\":{\"b\":1.10,\"c\":3,\"d\":4},\"l\":[2,3],\"one\":true}");
                assertThat(node.get("new")).isIn("{\"x\":{\"one\":1,\"two\":2}}", "{\"x\":{\"two\":2,\"one\":1}}");
            }
        }
    }

    @Test
    void aValueThatTwoNodesHaveChangedAcceptsItsOwnEtag() {
        byte[] none = new byte[0];
        try (Cluster cluster = Cluster.of(2, config -> config)) {
            cluster.awaitReady();
            NodeClient one = cluster.client(0);
            cluster.client(1).must("POST", "/v1/cluster/disconnect", none);
            for (int i = 0; i < 2; i++) {
                patch(cluster.client(i), "document", "merge", "{\"field" + i + "\":1}");
                cluster.client(i).must("POST", "/v1/redis/incr/counter", none);
                cluster.client(i).must("POST", "/v1/redis/sadd/set/" + i, none);
                cluster.client(i).must("POST", "/v1/redis/hset/hash/" + i + "/1", none);
            }
            cluster.client(1).must("POST", "/v1/cluster/connect", none);
            cluster.awaitEqual();
            for (String key : List.of("document", "counter", "set", "hash")) {
                String path = "/v1/entries/" + key;
                String etag = etag(one.getEntry(key));
                assertThat(etag(one.must("HEAD", path, none))).isEqualTo(etag);
                assertThat(etag(cluster.client(1).getEntry(key))).isEqualTo(etag);
                assertThat(one.json("/v1/entries?prefix=" + key).at("/entries/0/etag").asText()).isEqualTo(etag);
                assertThat(one.must("GET", path, none, "If-None-Match", etag).statusCode()).isEqualTo(304);
                String touched = etag(one.must("POST", "/v1/touch/" + key + "?ttl=1h", none, "If-Match", etag));
                assertThat(one.must("DELETE", path, none, "If-Match", touched).statusCode()).as(key).isEqualTo(204);
            }
        }
    }

    private static String etag(NodeClient.Answer response) {
        return String.valueOf(response.header("ETag"));
    }

    @Test
    void aDocumentThatIsRemovedWhileAnotherNodeChangesItIsMissing() {
        try (Cluster cluster = Cluster.empty(2)) {
            cluster.start(config -> config);
            cluster.start(config -> config);
            cluster.awaitReady();
            NodeClient one = cluster.client(0);
            NodeClient other = cluster.client(1);
            patch(one, "user", "merge", "{\"name\":\"ada\"}");
            cluster.awaitEqual();
            other.must("POST", "/v1/cluster/disconnect", new byte[0]);
            one.remove("user");
            assertThat(patch(other, "user", "merge", "{\"card\":4111}")).isEqualTo(204);
            other.must("POST", "/v1/cluster/connect", new byte[0]);
            cluster.awaitEqual();
            for (NodeClient node : cluster.clients()) {
                assertThat(node.must("POST", "/v1/redis", "[\"KEYS\",\"*\"]".getBytes(UTF_8)).body()).asString().isEqualTo("{\"result\":[]}");
                assertThat(node.getEntry("user").statusCode()).isEqualTo(404);
            }
            assertThat(patch(one, "user", "merge", "{\"name\":\"bob\"}")).isEqualTo(201);
            cluster.awaitEqual();
            assertThat(other.get("user")).isEqualTo("{\"name\":\"bob\"}");
        }
    }
}
