package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.cache.CacheSettings;
import io.grapevine.cache.WriteOptions;
import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.http.exchange.Route;
import io.grapevine.load.Call;
import io.grapevine.load.LimitCalls;
import io.grapevine.load.UnfinishedCall;
import io.grapevine.load.UnfinishedCall.Abort;
import io.grapevine.load.UnfinishedCall.Stage;
import io.grapevine.net.tls.BufferBudget;
import io.grapevine.testkit.Http2Client;
import io.grapevine.testkit.Patience;
import io.netty.handler.codec.http2.Http2Error;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What becomes of clients that neither continue nor leave. */
final class StalledClientsTest {

    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int NEVER_MILLIS = 10 * Patience.MILLIS;
    /** More than the socket buffers take. */
    private static final int VALUE_BYTES = 8 << 20;

    private static final String READ = "GET /v1/entries/load/zeros/0";

    private final BufferBudget budget = BufferBudget.ofProcess();

    private static ServedNode start(int idleMillis, int bodyMillis) {
        CacheSettings large = new CacheSettings(VALUE_BYTES, WriteOptions.FOREVER);
        ServedNode node = ServedNode.start(new HttpSettings("127.0.0.1", 0, 0, idleMillis, bodyMillis, 0), large);
        node.serveRedis();
        node.cache.put("load/zeros/0", new byte[VALUE_BYTES]);
        return node;
    }

    @Test
    void noRouteKeepsMemoryForAStalledClient() throws IOException {
        List<UnfinishedCall> clients = new ArrayList<>();
        try (ServedNode node = start(TIMEOUT_MILLIS, TIMEOUT_MILLIS).withAtomicKeys()) {
            for (Call call : LimitCalls.oneOfEachOperation()) {
                for (Stage stage : List.of(Stage.IN_BODY, Stage.SENT)) {
                    clients.add(new UnfinishedCall(node.port(), call, stage, Abort.RST_STREAM));
                }
                clients.add(new UnfinishedCall(node.port(), call, Stage.IN_HEAD, Abort.CLOSE));
                // The socket takes all of a quiet feed, so that one does not stall.
                if (!call.line().contains(Route.CHANGES.template())) {
                    clients.add(new UnfinishedCall(node.port(), call, Stage.IN_BODY, Abort.CLOSE));
                }
                clients.forEach(UnfinishedCall::keepBusy);
            }
            Patience.soon()
                    .until(
                            () -> {
                                clients.forEach(UnfinishedCall::keepBusy);
                                return node.heldBytes();
                            },
                            bytes -> bytes <= 0);
        } finally {
            for (UnfinishedCall client : clients) {
                client.close();
            }
        }
    }

    @Test
    void aBusyConnectionLosesOnlyItsStalledStreams() throws IOException {
        try (ServedNode node = start(TIMEOUT_MILLIS, NEVER_MILLIS);
                Http2Client client = new Http2Client(node.port())) {
            Http2Client.Stream steady = client.request(READ, false);
            Http2Client.Stream trickling = client.request(READ, false);
            Http2Client.Stream large = client.request(READ, false);
            Http2Client.Stream small = client.request("GET /v1/entries/missing", false);
            Http2Client.Stream neverEnded = client.request("GET /health/live", true);
            client.finish(neverEnded);

            Patience.soon().until(() -> {
                client.accept(steady, 2_000);
                client.accept(trickling, 1);
                client.ping();
                return Stream.of(trickling, large, small, neverEnded).allMatch(stream -> stream.reset != null);
            });

            assertThat(List.of(trickling, large, small)).allMatch(stream -> stream.reset == Http2Error.CANCEL);
            assertThat(neverEnded.reset).isEqualTo(Http2Error.NO_ERROR);
            assertThat(client.finish(steady)).isEqualTo(200);
            assertThat(steady.receivedBytes).isEqualTo(VALUE_BYTES);
            Patience.soon().until(() -> node.heldBytes() <= 0);
        }
    }

    @Test
    void aStalledTransferYieldsToARequestThatWaitsForMemory() throws IOException {
        int bodyMillis = 12_000;
        List<BufferBudget.Lease> others = Stream.generate(() -> budget.lease(Runnable::run, () -> {}))
                .limit(2)
                .toList();
        try (ServedNode node = start(NEVER_MILLIS, bodyMillis);
                RawClient upload = node.raw();
                UnfinishedCall http1 =
                        new UnfinishedCall(node.port(), Call.of("read", READ), Stage.IN_RESPONSE, Abort.CLOSE);
                Http2Client http2 = new Http2Client(node.port())) {
            Http2Client.Stream large = http2.request(READ, false);
            Http2Client.Stream small = http2.request("GET /v1/entries/missing", false);
            http2.ping();
            long readBytes = node.heldBytes();
            upload.request("PUT", "/v1/entries/k", "Content-Length: 1000000").send("v".repeat(9_000));
            Patience.soon().until(() -> node.heldBytes() > readBytes + 1_000_000);
            try {
                // One takes the overdraft, and the other one waits for it.
                others.forEach(lease -> lease.request(0, budget.maxBytes()));

                assertThat(upload.response()).startsWith("HTTP/1.1 408").contains("for 2000 ms");
                Patience.soon().until(() -> node.heldBytes() <= budget.maxBytes());
            } finally {
                others.forEach(BufferBudget.Lease::release);
            }
            assertThat(http2.finish(small)).as("holds no lease").isEqualTo(404);
            assertThat(large.reset).isEqualTo(Http2Error.CANCEL);
            http1.abort();
        }
    }

    @Test
    void aRequestThatCrossesTheGoAwayOfAnIdleConnectionIsAnswered() throws IOException {
        try (ServedNode node = start(TIMEOUT_MILLIS, NEVER_MILLIS);
                Http2Client client = new Http2Client(node.port())) {
            client.readUntil(client::isGoingAway);

            assertThat(client.finish(client.request("GET /health/live", false))).isEqualTo(200);
            assertThatThrownBy(() -> client.readUntil(() -> false)).isInstanceOf(EOFException.class);
        }
    }

    @Test
    void aClientThatAsksForKeepAliveLearnsTheIdleTimeout() throws IOException {
        try (ServedNode node = ServedNode.start();
                RawClient client = node.raw()) {
            for (boolean asks : new boolean[] {true, true, true, false, false, true}) {
                String header = asks ? "Connection: Keep-Alive" : "Accept: */*";
                client.request("PUT", "/v1/entries/k", header, "Content-Length: 0")
                        .request("GET", "/v1/entries/k", header)
                        .request("GET", "/v1/entries/missing", header)
                        .request("GET", "/health/live", header);
                for (int i = 0; i < 4; i++) {
                    String response = client.response();
                    assertThat(response.contains("\r\nconnection: keep-alive\r\nkeep-alive: timeout=55\r\n"))
                            .as(response)
                            .isEqualTo(asks);
                }
            }
        }
    }
}
