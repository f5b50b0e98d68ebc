package io.grapevine.http.exchange;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Cluster;
import io.grapevine.testkit.Http2Client;
import io.grapevine.testkit.Slow;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** HTTP/2 connections while the {@link RequestQuota} is tight, and none of them acknowledges its lower limits. */
@Slow
final class Http2ThrottleTest {
    @Test
    void aProbeOvertakesTheConnectionsThatWaitForTheirTurn() {
        int heldBytes = (int) (RequestQuota.MAX_BYTES / 32 * 13);
        RequestQuota others = RequestQuota.of(new EmbeddedChannel());
        try (Cluster cluster = Cluster.of(1, UnaryOperator.identity())) {
            assertThat(others.tryGrow(heldBytes)).isTrue();
            try {
                // On a busy machine, the queue may give up before the probe is answered.
                soon().until(() -> overtakesQueue(cluster.node(0).http().port()));
            } finally {
                others.release(RequestQuota.Admission.ADMIT, heldBytes);
            }
        }
    }

    private static boolean overtakesQueue(int port) throws IOException {
        List<Http2Client> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 20; i++) {
                Http2Client busy = new Http2Client(port);
                clients.add(busy);
                busy.request("GET /v1/entries/first", false);
                busy.request("GET /v1/entries/second", false);
            }
            soon().until(() -> !BurstQueue.OF_PROCESS.isEmpty());
            Http2Client probe = new Http2Client(port);
            clients.add(probe);
            assertThat(probe.finish(probe.request("GET /health/live", false))).isEqualTo(200);
            return !BurstQueue.OF_PROCESS.isEmpty();
        } finally {
            for (Http2Client client : clients) {
                client.close();
            }
        }
    }
}
