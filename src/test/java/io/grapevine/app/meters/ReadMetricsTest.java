package io.grapevine.app.meters;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.NodeClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

final class ReadMetricsTest {

    private static String run(NodeClient client, String command) throws IOException {
        return new String(client.call("POST", "/v1/redis", command.getBytes(StandardCharsets.UTF_8)).body(), StandardCharsets.UTF_8);
    }

    @Test
    void countsWhatReadsFindByInterface() throws IOException {
        try (Cluster cluster = Cluster.of(1, UnaryOperator.identity())) {
            NodeClient client = cluster.client(0);
            client.put("there", "x");
            for (String key : new String[] {"there", "there", "missing"}) {
                client.call("GET", "/v1/entries/" + key, new byte[0]);
                client.call("HEAD", "/cache/" + key, new byte[0]);
                cluster.node(0).cache().get(key);
            }
            cluster.node(0).cache().get("missing");
            run(client, "[\"GET\",\"there\"]");
            run(client, "[\"MGET\",\"missing\",\"there\",\"none\"]");

            assertThat(client.metrics("grapevine_hits_total{interface=\"http\"}", "grapevine_misses_total{interface=\"http\"}",
                    "grapevine_hits_total{interface=\"java\"}", "grapevine_misses_total{interface=\"java\"}",
                    "grapevine_hits_total{interface=\"redis\"}", "grapevine_misses_total{interface=\"redis\"}")).containsExactly(4, 2, 2, 2, 2, 2);
            assertThat(run(client, "[\"INFO\",\"stats\"]")).contains("keyspace_hits:2\\r\\n", "grapevine_http_hits:4\\r\\n", "grapevine_http_misses:2\\r\\n",
                    "grapevine_java_hits:2\\r\\n", "grapevine_java_misses:2\\r\\n");
        }
    }
}
