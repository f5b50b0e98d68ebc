package io.grapevine.http.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.eventloop.ScanQueue;
import io.grapevine.testkit.Patience;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ScanRequestsTest {

    private static final int MAX_SLICES = 100;

    private final Vertx vertx = Vertx.vertx();
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final CompletableFuture<Void> sent = new CompletableFuture<>();
    private final CompletableFuture<Integer> slicesBeforeRead = new CompletableFuture<>();
    private final AtomicBoolean isRead = new AtomicBoolean();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void aScanWithoutPausesLetsItsEventLoopReadSockets() throws IOException {
        NetServer server = vertx.createNetServer()
                .connectHandler(socket -> {
                    socket.handler(request -> isRead.set(true));
                    startScan();
                })
                .listen(0, "127.0.0.1")
                .await();
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), server.actualPort())) {
            client.setTcpNoDelay(true);
            assertThat(started).succeedsWithin(Patience.TIME);
            client.getOutputStream().write(1);
            sent.complete(null);
            assertThat(slicesBeforeRead).succeedsWithin(Patience.TIME).isNotEqualTo(MAX_SLICES);
        }
    }

    /** The first slice lasts until the client has sent its request, and the scan until that has been read. */
    private void startScan() {
        AtomicInteger sliceCount = new AtomicInteger();
        new ScanQueue(ScanRequests.timer(vertx))
                .add(
                        () -> {
                            started.complete(null);
                            sent.orTimeout(Patience.SECONDS, TimeUnit.SECONDS).join();
                            return !isRead.get() && sliceCount.incrementAndGet() < MAX_SLICES;
                        },
                        () -> 0,
                        result -> slicesBeforeRead.complete(sliceCount.get()));
    }
}
