package io.grapevine.it;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Processes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The warm-up of a node that joins a running cluster, with all the features that the scratch nodes copy. */
final class WarmUpIT {

    private static final String VARIABLE = "GRAPEVINE_WARM_UP";

    @TempDir
    private Path directory;

    private static ConfigText withAllFeatures(ConfigText config) {
        config.withRedis().root().withObject("/strong").putArray("keys").add("strong:");
        config.gossip().put("secret", "a secret of the test, with enough characters");
        config.access().putArray("anonymous").add("admin").add("metrics");
        return config;
    }

    @Test
    void aLateNodeWarmsUpBeforeItIsReadyAndLeavesNoTrace() {
        try (Processes nodes = new Processes(directory, 3, Map.of(VARIABLE, "8s"))) {
            nodes.start(0, WarmUpIT::withAllFeatures);
            nodes.start(1, WarmUpIT::withAllFeatures);
            nodes.awaitReady(2);
            assertThat(nodes.client(0).put("greeting", "hello")).isEqualTo(201);

            NodeProcess late = nodes.start(2, WarmUpIT::withAllFeatures);
            JsonNode self = Patience.soon()
                    .ignoreExceptions()
                    .until(() -> late.client().cluster().path("self"), shown -> shown.path("ready").asBoolean());
            assertThat(self.path("readiness").asText()).doesNotContain("warming up", "strong keys");
            nodes.awaitReady(3);
            Patience.soon().until(() -> late.output().contains("event=warm"));

            assertThat(late.output()).contains("event=warmed-up");
            assertThat(nodes.process(0).output() + nodes.process(1).output()).doesNotContain("warmed-up");
            assertThat(late.client().get("greeting")).isEqualTo("hello");
            for (int node = 0; node < 3; node++) {
                assertThat(nodes.client(node).entryCount()).isEqualTo(1);
                assertThat(nodes.client(node).cluster().toString()).doesNotContain("scratch");
                assertThat(nodes.process(node).outputOfItsOwn()).doesNotContain("scratch", "[-]");
            }
            String metrics = new String(late.client().must("GET", "/metrics", new byte[0]).body(), StandardCharsets.UTF_8);
            assertThat(metrics).contains("method=\"GET\"").doesNotContain("scratch", "method=\"PUT\"", "method=\"DELETE\"");
        }
    }

    @Test
    void refusesAnInvalidLimit() {
        int port = Ports.free(1).get(0);
        try (NodeProcess node = NodeProcess.start(directory, port, Map.of(VARIABLE, "1h"), "run", new ConfigText("node").httpPort(port).in(directory).toString())) {
            assertThat(node.awaitExit()).isEqualTo(2);
            assertThat(node.output()).contains(VARIABLE + ": found 1h; allowed: off, or a duration");
        }
    }
}
