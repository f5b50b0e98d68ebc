package io.grapevine.redis;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.driver.NodeDriver;
import io.grapevine.node.Staleness;
import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.DistantNodes;
import io.grapevine.testkit.Http2Client;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Ports;
import io.grapevine.testkit.Slow;
import io.vertx.core.Future;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that stops refuses the writes that wait for its catch-up, on every port. */
@Slow
final class StopWhileCatchingUpTest {

    @Test
    void waitingWritesAreRefusedBeforeTheirConnectionsClose() throws IOException {
        List<Integer> ports = Ports.free(9);
        List<Integer> advertised = ports.subList(3, 6);
        try (DistantNodes network = new DistantNodes(ports.subList(0, 3), advertised, 0);
                Cluster cluster = Cluster.empty(3)) {
            for (int index : List.of(0, 1, 2)) {
                cluster.start(config -> {
                    config.gossip().put("advertise", "127.0.0.1:" + advertised.get(index));
                    config.redis().put("port", ports.get(6 + index));
                    return config.gossipPort(ports.get(index)).seeds(advertised);
                });
            }
            cluster.awaitReady();
            Patience.soon().until(() -> cluster.clients().stream().noneMatch(client -> isStale(client)));
            cluster.client(0).put("known", "1");
            // The first node misses a value that needs TCP, and then gets only its datagrams back.
            network.cut((from, to) -> from == 0 || to == 0, node -> node == 0);
            Patience.soon()
                    .until(() -> cluster.client(0).aliveCount() == 1
                            && cluster.client(1).aliveCount() == 2);
            Patience.soon()
                    .until(() -> cluster.client(1)
                                    .must("PUT", "/v1/entries/quota", new byte[300_000])
                                    .header("Grapevine-Stale")
                            == null);
            network.cut((from, to) -> false, node -> true);
            NodeDriver driver = cluster.node(0).driver();
            Patience.soon()
                    .until(() -> isStale(cluster.client(0))
                            && cluster.client(0).aliveCount() == 3
                            && !driver.status().isSettlingAt(driver.nanos())
                            && driver.staleness().at(driver.nanos()) == Staleness.CATCHING_UP);

            int port = cluster.node(0).http().port();
            try (Socket http1 = new Socket("127.0.0.1", port);
                    Http2Client http2 = new Http2Client(port);
                    RespClient redis = new RespClient(ports.get(6))) {
                http1.setSoTimeout(Patience.MILLIS);
                String create = "PUT /v1/entries/quota HTTP/1.1\r\nHost: localhost\r\nIf-None-Match: *\r\n";
                http1.getOutputStream().write((create + "Content-Length: 0\r\n\r\n").getBytes(US_ASCII));
                redis.run("PING");
                redis.send("DECR quota\r\nAPPEND known 0\r\n");
                Http2Client.Stream put = http2.request("PUT /v1/entries/quota", false, "if-none-match", "*");
                http2.accept(put, 1 << 20);
                http2.ping();

                Future<Void> stopped = cluster.node(0).stop();

                http2.readUntil(() -> put.isComplete);
                assertThat(put.status).isEqualTo(503);
                assertThat(List.of(redis.reply(), redis.reply())).allMatch(reply -> reply.startsWith("-TRYAGAIN"));
                assertThat(new String(http1.getInputStream().readAllBytes(), US_ASCII))
                        .startsWith("HTTP/1.1 503")
                        .contains("nothing was changed");
                network.heal();
                Cluster.result(stopped);
            }
        }
    }

    private static boolean isStale(NodeClient client) {
        return client.getEntry("quota").header("Grapevine-Stale") != null;
    }
}
