package io.grapevine.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DistantNodesTest {

    @Test
    void keepsAcceptingAfterConnectionsThatEndAtOnce() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        List<Integer> ports = Ports.free(2);
        DistantNodes relay = new DistantNodes(ports.subList(0, 1), ports.subList(1, 2), 0);
        try (relay;
                ServerSocket node = new ServerSocket(ports.get(0), 50, loopback)) {
            node.setSoTimeout(Patience.MILLIS);
            for (int i = 0; i < 500; i++) {
                new Socket(loopback, ports.get(1)).close();
                try (Socket accepted = node.accept()) {
                    assertThat(accepted.getInputStream().read()).isEqualTo(-1);
                }
            }
        }
    }
}
