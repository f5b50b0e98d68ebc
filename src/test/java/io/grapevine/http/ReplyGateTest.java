package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Address;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.Cache;
import io.grapevine.cache.CacheSettings;
import io.grapevine.cache.WriteOptions;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.driver.NodeClock;
import io.grapevine.driver.NodeDriver;
import io.grapevine.driver.ReceivedDatagram;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.Route;
import io.grapevine.http.exchange.Routes;
import io.grapevine.load.Call;
import io.grapevine.load.UnfinishedCall;
import io.grapevine.load.UnfinishedCall.Abort;
import io.grapevine.load.UnfinishedCall.Stage;
import io.grapevine.node.Datagram;
import io.grapevine.node.Node;
import io.grapevine.testkit.LoneNode;
import io.grapevine.testkit.Patience;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Handlers that know nothing of peers, on a node whose only peer acknowledges nothing. */
final class ReplyGateTest {

    private static final Address PEER = new Address("127.0.0.1", 7947);

    private final ServedNode node = ServedNode.start();
    /** The clock stands still during a test, so the node never gives up on its peer. */
    private final AtomicLong nanos = new AtomicLong(5_000_000_000L);

    private final NodeClock clock = new NodeClock(nanos::get, () -> LoneNode.START_WALL_MILLIS, () -> -1);
    private final NodeDriver driver = LoneNode.withClock(LoneNode.settings("alpha", LoneNode.ADDRESS, true), clock);
    private final Cache cache = new Cache(driver, new CacheSettings(100_000, 100_000, WriteOptions.FOREVER, true));
    /** Whether the response had left when the handler's call returned. */
    private final CompletableFuture<Boolean> leftAtOnce = new CompletableFuture<>();

    @BeforeEach
    void addSilentPeer() {
        driver.run((own, now) -> own.onRestored(now));
        driver.onSeeds(List.of(LoneNode.ADDRESS), 0);
        Node peer = new Node(LoneNode.settings("beta", PEER, true), new SplittableRandom(2), clock.now());
        peer.onSeeds(clock.now(), List.of(LoneNode.ADDRESS), 0);
        for (int i = 0; i < 100 && memberCount() < 2; i++) {
            nanos.addAndGet(10_000_000);
            peer.onWakeup(clock.now());
            for (Datagram next; (next = peer.pollDatagram(clock.now())) != null; ) {
                driver.onDatagrams(driver.epoch(), List.of(new ReceivedDatagram(PEER, next.bytes())));
            }
        }
        assertThat(memberCount()).isEqualTo(2);
    }

    private int memberCount() {
        return driver.call((own, now) -> own.members().count());
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aHandlerThatOnlyWritesGetsTheWait() throws IOException {
        assertThat(isHeld(exchange -> {
                    write();
                    answer(exchange);
                }))
                .isTrue();
    }

    /** A client that only closes its side of HTTP/1.1 may still read, so its request goes on waiting. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CLOSE")
    void aClientThatAbortsWhileItWaitsForThePeerKeepsNoMemory(Abort abort) throws IOException {
        ByteKeyCache entries = ByteKeyCache.of(cache);
        byte[] key = "page".getBytes(StandardCharsets.UTF_8);
        driver.call((own, now) ->
                own.writes().put(now, own.map().key(key), "a/b", new byte[100_000], VersionedEntry.FOREVER));
        node.serve(entries, (loop, routes) -> {});
        Call renewal = Call.of("renewal", "POST /v1/touch/page?ttl=30m&values=true");
        Call write = Call.of("write", "PUT /v1/entries/page", () -> "p".repeat(100_000));
        for (Call call : List.of(renewal, write)) {
            try (UnfinishedCall client = new UnfinishedCall(node.port(), call, Stage.SENT, abort)) {
                Patience.soon()
                        .until(
                                () -> entries.peek(key, entries.nanos()),
                                page -> page != null && page.expires() == call.equals(renewal));
                assertThat(node.heldBytes()).isPositive();
                client.abort();
                Patience.soon().alias(call.toString()).until(() -> node.heldBytes() <= 0);
            }
        }
    }

    @Test
    void theWaitHoldsWhenOthersReplyBetweenTheWriteAndItsResponse() throws IOException {
        assertThat(isHeld(exchange -> {
                    write();
                    Vertx.currentContext().runOnContext(later -> {
                        exchange.loop().replyGate().hold(() -> {});
                        answer(exchange);
                    });
                }))
                .isTrue();
    }

    @Test
    void aWriteInACallbackGetsTheWait() throws IOException {
        assertThat(isHeld(exchange -> Vertx.currentContext().runOnContext(later -> {
                    write();
                    answer(exchange);
                })))
                .isTrue();
    }

    @Test
    void aHandlerThatWritesNothingDoesNotWaitWithOthers() throws IOException {
        assertThat(isHeld(exchange -> {
                    // These two lines stand for another client of the event loop.
                    write();
                    exchange.loop().replyGate().hold(() -> {});
                    driver.run((own, now) -> {});
                    answer(exchange);
                }))
                .isFalse();
    }

    private void write() {
        cache.put("a", new byte[1]);
    }

    private void answer(HttpExchange exchange) {
        exchange.answer(204);
        leftAtOnce.complete(exchange.response().ended());
    }

    /** Sends one request to the handler, and checks that the response arrives when the node waits no more. */
    private boolean isHeld(Routes.Handler handler) throws IOException {
        node.serve(ByteKeyCache.of(cache), (loop, routes) -> routes.on(Route.TOUCH, handler));
        try (RawClient client = node.raw()) {
            client.send("POST /v1/touch/a HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n");
            assertThat(leftAtOnce).succeedsWithin(Patience.TIME);
            driver.endLoop();
            assertThat(client.status()).isEqualTo(204);
            return !leftAtOnce.join();
        }
    }
}
