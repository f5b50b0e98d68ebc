package io.grapevine.ops.admin;

import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.Kind;
import io.grapevine.net.link.MemberRequests;
import io.grapevine.net.link.MemberRequests.Replies;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.net.link.PeerQuestion;
import io.grapevine.protocol.MemberRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Sends an operator's request to all living members, this node included, and answers such requests of other nodes. Requests and replies are JSON objects, so
 * that a later release can add fields. Thread-safe.
 */
final class MemberCalls {

    private static final byte KIND = 56;
    private static final long SILENCE_MILLIS = 3_000;

    /**
     * The reply of one member.
     *
     * @param minOffsetMillis the member's wall clock is at least so far ahead of this node's; negative if it is behind
     * @param maxOffsetMillis and at most so far. The two differ by the round trip
     */
    record Reply(JsonObject body, long minOffsetMillis, long maxOffsetMillis) {}

    private final Vertx vertx;
    private final NodeDriver driver;
    private final Supplier<NodeLinks> links;
    private final Map<String, UnaryOperator<JsonObject>> handlers = new ConcurrentHashMap<>();

    MemberCalls(Vertx vertx, NodeDriver driver, Supplier<NodeLinks> links) {
        this.vertx = vertx;
        this.driver = driver;
        this.links = links;
    }

    // ---- answering

    /** @param handler runs on a worker thread, and may block */
    void handle(String operation, UnaryOperator<JsonObject> handler) {
        handlers.put(operation, handler);
    }

    void answerOn(NodeLinks opened) {
        opened.answer(KIND, this::onRequest);
    }

    private void onRequest(PeerQuestion asked, ByteBuffer content) throws IOException {
        long receivedMillis = wallMillis();
        JsonObject request = decode(content);
        UnaryOperator<JsonObject> handler = handlers.get(request.getString("operation", ""));
        if (handler == null) {
            asked.answer(Kind.ELSEWHERE, ByteBuffer.allocate(0));
            return;
        }
        vertx.executeBlocking(() -> handler.apply(request), false)
                .onSuccess(reply -> asked.answer(Kind.DONE, encode(reply.put("receivedMillis", receivedMillis).put("sentMillis", wallMillis()))))
                .onFailure(e -> asked.answer(Kind.REFUSED, ByteBuffer.allocate(0)));
    }

    // ---- calling

    /** Calls only this node. */
    Future<Replies<Reply>> callSelf(String operation, JsonObject arguments) {
        return call(operation, arguments, List.of());
    }

    /** To be called on an event loop, on which the result completes. */
    Future<Replies<Reply>> callAll(String operation, JsonObject arguments) {
        return call(operation, arguments, driver.call((node, now) -> node.members().living().stream()
                .filter(member -> node.connected() && !member.origin().equals(node.map().self())).toList()));
    }

    /** Calls this node and the given ones. */
    Future<Replies<Reply>> call(String operation, JsonObject arguments, List<MemberRecord> others) {
        JsonObject request = arguments.copy().put("operation", operation);
        UnaryOperator<JsonObject> handler = Objects.requireNonNull(handlers.get(operation));
        Future<JsonObject> own = vertx.executeBlocking(() -> handler.apply(request), false);
        Future<Replies<Reply>> remote = others.isEmpty() ? Future.succeededFuture(new Replies<>())
                : links.get().requests(KIND, SILENCE_MILLIS, MemberRequests.Connections.ONE_PER_REQUEST).ask(others, encode(request), this::decodeReply);
        return own.compose(body -> remote.map(all -> {
            all.replies().put(driver.name(), new Reply(body, 0, 0));
            return all;
        }));
    }

    private Reply decodeReply(String member, ByteBuffer content, long roundTripNanos) throws IOException {
        long receivedMillis = wallMillis();
        // Rounded so that the true offset stays within the bounds.
        long sentMillis = receivedMillis - TimeUnit.NANOSECONDS.toMillis(roundTripNanos) - 1;
        JsonObject body = decode(content);
        return new Reply(body, body.getLong("sentMillis") - receivedMillis, body.getLong("receivedMillis") - sentMillis);
    }

    private long wallMillis() {
        return driver.now().wallMillis();
    }

    private static ByteBuffer encode(JsonObject json) {
        return ByteBuffer.wrap(json.encode().getBytes(StandardCharsets.UTF_8));
    }

    private static JsonObject decode(ByteBuffer content) throws IOException {
        try {
            return new JsonObject(StandardCharsets.UTF_8.decode(content).toString());
        } catch (DecodeException e) {
            throw new IOException("a request or reply is not a JSON object", e);
        }
    }
}
