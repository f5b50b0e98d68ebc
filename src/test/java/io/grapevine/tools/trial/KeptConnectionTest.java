package io.grapevine.tools.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Test;

final class KeptConnectionTest {

    private static final long SECOND = 1_000_000_000L;

    @Test
    void onlyARestartOfItsOwnNodeEndsAConnectionEarly() throws IOException {
        try (ServerSocket port = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            TestedNode node = new TestedNode("node-1", new TestedNode.Address("127.0.0.1", port.getLocalPort(), false), null);
            try (Connection connection = SocketConnection.http(node.http(), new Credentials("", (SSLSocketFactory) SSLSocketFactory.getDefault()), "")) {
                Troubles troubles = new Troubles();
                KeptConnection kept = new KeptConnection(connection, 0);
                troubles.onRestart(node, -SECOND);
                troubles.onRestart(new TestedNode("node-2", node.http(), null), SECOND);
                troubles.add(node, SECOND, 2 * SECOND);
                assertThat(kept.isUsable(node, troubles, 25 * SECOND)).isTrue();
                assertThat(kept.isUsable(node, troubles, 31 * SECOND)).isFalse();
                troubles.onRestart(node, 5 * SECOND);
                assertThat(kept.isUsable(node, troubles, 25 * SECOND)).isFalse();
            }
        }
    }
}
