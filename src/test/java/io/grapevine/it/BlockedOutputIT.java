package io.grapevine.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a node whose standard output and error are a full pipe. */
final class BlockedOutputIT {

    /** The empty lines exceed the capacity of a pipe. */
    private static final String FILL_AND_RUN = "yes '' 2>/dev/null | head -c 2000000 & exec \"$@\"";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNodeServesAndStops(boolean readerReturns, @TempDir Path directory) throws Exception {
        List<Integer> ports = Ports.free(2);
        ConfigText config = new ConfigText("unread").httpPort(ports.get(0)).seeds(List.of(ports.get(1)));
        config.gossip().put("joinTimeout", "1s");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", FILL_AND_RUN, "sh", java, "-XX:TieredStopAtLevel=1"));
        command.addAll(NodeProcess.THIS_VERSION);
        command.addAll(List.of("run", config.in(directory).toString()));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("GRAPEVINE_WARM_UP", "off");
        Process node = builder.start();
        try {
            NodeClient client = new NodeClient("http://127.0.0.1:" + ports.get(0), Patience.MILLIS, "");
            await().atMost(Patience.TIME).ignoreExceptions().until(() -> client.ready() == 200);
            assertThat(client.call("PUT", "/v1/entries/a", new byte[1]).statusCode())
                    .isEqualTo(201);
            assertThat(client.metric("grapevine_output_dropped_total")).isZero();

            // Process.destroy would close the pipe.
            node.toHandle().destroy();
            if (readerReturns) {
                assertThat(new String(node.getInputStream().readAllBytes(), UTF_8).replace("\n", ""))
                        .contains("unread listens on");
            }
            assertThat(node.waitFor(Patience.MILLIS, TimeUnit.MILLISECONDS)).isTrue();
            assertThat(node.exitValue()).isZero();
        } finally {
            node.destroyForcibly();
        }
    }
}
