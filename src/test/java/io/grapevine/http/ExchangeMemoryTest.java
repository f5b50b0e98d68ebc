package io.grapevine.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.Cache;
import io.grapevine.cache.CacheSettings;
import io.grapevine.cache.WriteOptions;
import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.http.exchange.Route;
import io.grapevine.http.exchange.StreamBuffers;
import io.grapevine.http.syntax.MediaType;
import io.grapevine.net.tls.BufferBudget;
import io.grapevine.testkit.Http2Client;
import io.grapevine.testkit.Patience;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What becomes of a request that finds no memory, whose client leaves, or whose response cannot be completed. */
final class ExchangeMemoryTest {

    private static final CacheSettings SETTINGS = new CacheSettings(16 << 20, WriteOptions.FOREVER);
    private static final String LONG = "x".repeat(12 << 20);

    private final BufferBudget budget = BufferBudget.ofProcess();

    @Test
    void aWriteWithoutRoomForItsResponseChangesNothing() throws IOException {
        try (ServedNode node = ServedNode.start(new HttpSettings("127.0.0.1", 0, 0, Patience.MILLIS, 100, 0), true)) {
            ByteKeyCache cache = new ByteKeyCache(node.driver, SETTINGS);
            new Cache(node.driver, SETTINGS).put("long", LONG.getBytes(US_ASCII));
            // One takes the budget, and the other one its overdraft.
            List<BufferBudget.Lease> others = Stream.generate(() -> budget.lease(Runnable::run, () -> {}))
                    .limit(2)
                    .toList();
            others.forEach(lease -> lease.hold(budget.maxBytes()));
            try {
                assertThat(List.of(
                                node.post("/v1/touch/long?ttl=1h&values=true", ""),
                                node.delete("/delete/long"),
                                node.get("/v1/entries/long")))
                        .allSatisfy(refused -> {
                            assertThat(refused.status()).isEqualTo(503);
                            assertThat(refused.header("Retry-After")).isEqualTo("1");
                            assertThat(refused.header("ETag")).isNull();
                        });
            } finally {
                others.forEach(BufferBudget.Lease::release);
            }
            assertThat(cache.peek("long".getBytes(US_ASCII), cache.nanos()))
                    .matches(entry -> entry != null && !entry.expires());
        }
    }

    @Test
    void aClientThatLeavesKeepsNoMemory() throws IOException {
        try (ServedNode node = ServedNode.start(SETTINGS)) {
            node.serveRedis();
            long idleBytes = budget.usedBytes() + (1 << 20);
            node.put("/v1/entries/long", LONG);
            for (String request : List.of(
                    "POST /v1/redis HTTP/1.1\r\nHost: localhost\r\nContent-Length: 9000000\r\n\r\n" + " ".repeat(9_000),
                    "GET /v1/redis/get/long HTTP/1.1\r\nHost: localhost\r\n\r\n",
                    "GET /v1/entries?values=true HTTP/1.1\r\nHost: localhost\r\n\r\n")) {
                try (RawClient client = new RawClient(slow(node))) {
                    client.send(request);
                    Patience.soon().until(() -> budget.usedBytes() > idleBytes);
                }
                Patience.soon().until(() -> budget.usedBytes() < idleBytes);
            }
            assertThat(node.sendOverHttp2(HttpMethod.GET, "/v1/entries/long", Buffer.buffer())
                            .bytes()
                            .length())
                    .isEqualTo(LONG.length());
            Patience.soon().until(() -> budget.usedBytes() < idleBytes);
        }
    }

    @Test
    void anUploadWithMemoryKeepsItsLongReadsWhenAnotherStreamEnds() throws IOException {
        BufferBudget.Lease other = budget.lease(Runnable::run, () -> {});
        LongestRead longest = new LongestRead();
        try (ServedNode node = ServedNode.start(SETTINGS)) {
            node.serve(
                    new ByteKeyCache(node.driver, SETTINGS),
                    (loop, routes) -> routes.on(Route.OPEN_API, exchange -> {
                        exchange.channel().pipeline().addFirst(longest);
                        exchange.answer(200);
                    }));
            other.hold(budget.maxBytes() / 5 * 3);
            try (Http2Client client = new Http2Client(node.port())) {
                Http2Client.Stream upload = client.request("PUT /v1/entries/long", true, "content-length", "500000");
                client.send(upload, new byte[500_000], 10_000);
                client.send(client.request("PUT /v1/entries/short", true), new byte[1], 1);
                client.finish(client.request("GET /v1/openapi.yaml", false));
                client.send(upload, new byte[490_000], 490_000);

                assertThat(client.finish(upload)).isEqualTo(201);
                assertThat(longest.bytes).hasValueGreaterThan(BufferBudget.FREE_BYTES);
            } finally {
                other.release();
            }
        }
    }

    @Test
    void aLostBodyEndsItsConnection() throws IOException {
        try (ServedNode node = ServedNode.start();
                LoggedErrors errors = new LoggedErrors();
                Socket socket = slow(node)) {
            node.serve(
                    new ByteKeyCache(node.driver, SETTINGS),
                    (loop, routes) -> routes.on(Route.OPEN_API, exchange -> {
                        exchange.channel().pipeline().addFirst(new NoDirectMemory());
                        exchange.answer(200, MediaType.PLAIN, new byte[50_000]);
                    }));
            new RawClient(socket)
                    .send("GET /v1/openapi.yaml HTTP/1.1\r\nHost: localhost\r\n\r\n"
                            + "GET /health/live HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");

            assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                    .doesNotContain("live");
            Patience.soon().until(() -> errors.messages().contains("a connection failed on the HTTP port"));
        }
    }

    @Test
    void aStreamThatNobodyReadsIsCut() throws IOException {
        try (ServedNode node = ServedNode.start(
                        new HttpSettings("127.0.0.1", 0, 0).withIdleTimeout(2 * Patience.MILLIS), true);
                RawClient client = new RawClient(slow(node))) {
            CompletableFuture<Boolean> cut = new CompletableFuture<>();
            node.serve(
                    new ByteKeyCache(node.driver, SETTINGS),
                    (loop, routes) -> routes.on(Route.OPEN_API, exchange -> {
                        exchange.beginStream(MediaType.PLAIN);
                        Buffer part = Buffer.buffer(new byte[1 << 20]);
                        for (long sent = 0;
                                sent < 2 * budget.maxBytes()
                                        && exchange.channel().isOpen();
                                sent += part.length()) {
                            StreamBuffers.write(exchange, part);
                        }
                        exchange.channel().closeFuture().addListener(closed -> cut.complete(true));
                    }));
            client.request("GET", "/v1/openapi.yaml");

            assertThat(cut).succeedsWithin(Patience.TIME);
        }
    }

    private static Socket slow(ServedNode node) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(4_096);
        socket.connect(new InetSocketAddress("127.0.0.1", node.port()));
        return socket;
    }

    private static final class LongestRead extends ChannelInboundHandlerAdapter {
        final AtomicInteger bytes = new AtomicInteger();

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            bytes.accumulateAndGet(((ByteBuf) message).readableBytes(), Math::max);
            context.fireChannelRead(message);
        }
    }

    /** Fails long writes as Netty does when it cannot copy them. */
    private static final class NoDirectMemory extends ChannelOutboundHandlerAdapter {
        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (message instanceof ByteBuf bytes && bytes.readableBytes() > 10_000) {
                bytes.release();
                promise.setFailure(new OutOfMemoryError("no direct memory"));
            } else {
                context.write(message, promise);
            }
        }
    }
}
