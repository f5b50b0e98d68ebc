package io.grapevine.app;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.config.MemoryPlan;
import io.grapevine.testkit.ConfigText;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.NodeProcess;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.ServerSocketState;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** In a small container, the kernel holds little for a client, however large its request or reply is. */
@EnabledOnOs(OS.LINUX)
final class SocketBuffersIT {

    private static final byte[] VALUE = new byte[1 << 20];
    private static final int MAX_RECEIVED_BYTES = 2 * MemoryPlan.SMALL_SOCKET_BUFFER_BYTES;
    private static final int MAX_UNSENT_BYTES = MemoryPlan.SMALL_SOCKET_BUFFER_BYTES + (128 << 10);

    @Test
    void theKernelHoldsLittleOfALargeRequestOrReply(@TempDir Path directory) throws IOException {
        List<Integer> ports = Ports.free(3);
        ConfigText config = new ConfigText("small")
                .httpPort(ports.get(0))
                .gossipPort(ports.get(2))
                .seeds(List.of());
        config.redis().put("port", ports.get(1));
        Stream<String> properties = ContainerOptions.of(MemoryPlan.MIN_LIMIT_BYTES, List.of()).stream()
                .filter(option -> option.startsWith("-D"));
        List<String> options =
                Stream.concat(properties, NodeProcess.THIS_VERSION.stream()).toList();
        NodeClient client = new NodeClient("http://127.0.0.1:" + ports.get(0));
        try (NodeProcess node = NodeProcess.start(
                directory,
                List.of(),
                options,
                client,
                Map.of(),
                "run",
                config.in(directory).toString())) {
            node.awaitReady();
            assertThat(client.put("large", VALUE, "")).isEqualTo(201);
            assertThat(client.getEntry("large").body()).isEqualTo(VALUE);
            assertBounded(node, ports.get(0), "GET /v1/entries/large HTTP/1.1\r\nHost: localhost\r\n\r\n");
            assertBounded(node, ports.get(1), "GET large\r\n");
        }
    }

    /** The client does not read its reply. Then it goes on sending, while the node stands still. */
    private static void assertBounded(NodeProcess node, int port, String request) throws IOException {
        try (SocketChannel client = SocketChannel.open(new InetSocketAddress("127.0.0.1", port))) {
            client.write(US_ASCII.encode(request));
            Patience.soon().until(() -> ServerSocketState.of(client.socket()).unsentBytes() > 0);
            // One more round trip gives the node the time to write all that the kernel accepts.
            assertThat(node.client().ready()).isEqualTo(200);
            assertThat(ServerSocketState.of(client.socket()).unsentBytes()).isLessThan(MAX_UNSENT_BYTES);

            node.signal("STOP");
            client.configureBlocking(false);
            client.write(ByteBuffer.wrap(VALUE));
            Patience.soon().until(() -> ServerSocketState.of(client.socket()).receivedBytes() > 0);
            assertThat(ServerSocketState.of(client.socket()).receivedBytes()).isLessThan(MAX_RECEIVED_BYTES);
            node.signal("CONT");
        }
    }
}
