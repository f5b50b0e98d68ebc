package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.Cache;
import io.grapevine.cache.CacheSettings;
import io.grapevine.cache.WriteOptions;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.driver.NodeDriver;
import io.grapevine.http.exchange.HttpExchange;
import io.grapevine.http.exchange.Route;
import io.grapevine.http.exchange.Routes;
import io.grapevine.load.Call;
import io.grapevine.load.UnfinishedCall;
import io.grapevine.load.UnfinishedCall.Abort;
import io.grapevine.load.UnfinishedCall.Stage;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.SilentPeer;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Handlers that know nothing of peers, on a node whose only peer acknowledges nothing. */
final class ReplyGateTest {

    private final ServedNode node = ServedNode.start();

    private final NodeDriver driver = SilentPeer.startNode();
    private final Cache cache = new Cache(driver, new CacheSettings(100_000, 100_000, WriteOptions.FOREVER, true));
    /** Whether the response had left when the handler's call returned. */
    private final CompletableFuture<Boolean> leftAtOnce = new CompletableFuture<>();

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
                        writeForAnotherClient();
                        answer(exchange);
                    });
                }))
                .isTrue();
    }

    @Test
    void aWriteInALaterStepGetsTheWait() throws IOException {
        assertThat(isHeld(exchange -> Vertx.currentContext()
                        .runOnContext(later -> exchange.runGuarded(() -> {
                            write();
                            answer(exchange);
                        }))))
                .isTrue();
    }

    /** As a write whose session has had to wait, and which then waits for {@code Grapevine-Acks}. */
    @Test
    void anotherRequestCannotTakeTheWaitOfALaterStep() throws IOException {
        assertThat(isHeld(exchange -> Vertx.currentContext().runOnContext(later -> {
                    exchange.runGuarded(this::write);
                    writeForAnotherClient();
                    exchange.runGuarded(() -> answer(exchange));
                })))
                .isTrue();
    }

    @Test
    void aHandlerThatWritesNothingDoesNotWaitWithOthers() throws IOException {
        assertThat(isHeld(exchange -> {
                    writeForAnotherClient();
                    driver.run((own, now) -> {});
                    answer(exchange);
                }))
                .isFalse();
    }

    private void writeForAnotherClient() {
        ByteKeyCache.of(cache).router().gate().newWait().run(this::write);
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
