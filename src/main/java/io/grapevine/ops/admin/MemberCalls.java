package io.grapevine.ops.admin;

import io.grapevine.driver.NodeDriver;
import io.grapevine.net.link.Kind;
import io.grapevine.net.link.NodeLinks;
import io.grapevine.net.link.PeerLink;
import io.grapevine.net.link.PeerQuestion;
import io.grapevine.protocol.MemberRecord;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Sends an operator's request to all living members, this node included, and answers such requests of other nodes. Requests and replies are JSON objects, so
 * that a later release can add fields. Thread-safe.
 */
final class MemberCalls {

    private static final byte KIND = 56;
    private static final long SILENCE_MILLIS = 3_000;
    /** A member whose connection works, but which has not replied by then, counts as silent. Its disk may hang. */
    private static final long REPLY_MILLIS = 10_000;
    /** The most connections that one call has open at a time. Further members wait for their turn. */
    private static final int MAX_CONCURRENT = 64;

    /**
     * The reply of one member.
     *
     * @param minOffsetMillis the member's wall clock is at least so far ahead of this node's; negative if it is behind
     * @param maxOffsetMillis and at most so far. The two differ by the round trip
     */
    record Reply(JsonObject body, long minOffsetMillis, long maxOffsetMillis) {}

    /**
     * The outcome of a call, by the names of the members.
     *
     * @param silent members that gossip takes for alive, and that did not reply
     * @param outdated members that run a release without the operation
     */
    record Replies(SortedMap<String, Reply> replies, Set<String> silent, Set<String> outdated) {

        List<String> unreached() {
            return Stream.concat(silent.stream(), outdated.stream()).sorted().toList();
        }
    }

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
    Future<Replies> callSelf(String operation, JsonObject arguments) {
        return call(operation, arguments, List.of());
    }

    /** To be called on an event loop, on which the result completes. */
    Future<Replies> callAll(String operation, JsonObject arguments) {
        return call(operation, arguments, driver.call((node, now) -> node.members().living().stream()
                .filter(member -> node.connected() && !member.origin().equals(node.map().self())).toList()));
    }

    private Future<Replies> call(String operation, JsonObject arguments, List<MemberRecord> others) {
        JsonObject request = arguments.copy().put("operation", operation);
        UnaryOperator<JsonObject> handler = Objects.requireNonNull(handlers.get(operation));
        Replies all = new Replies(new TreeMap<>(), new TreeSet<>(), new TreeSet<>());
        Deque<MemberRecord> waiting = new ArrayDeque<>(others);
        List<Future<?>> lanes = new ArrayList<>();
        for (int i = 0; i < Math.min(MAX_CONCURRENT, others.size()); i++) {
            lanes.add(callNext(waiting, request, all));
        }
        lanes.add(vertx.executeBlocking(() -> handler.apply(request), false).map(own -> all.replies.put(driver.name(), new Reply(own, 0, 0))));
        return Future.all(lanes).map(all);
    }

    private Future<Void> callNext(Deque<MemberRecord> waiting, JsonObject request, Replies all) {
        MemberRecord member = waiting.poll();
        return member == null ? Future.succeededFuture() : new Call(member, request, all).start().compose(done -> callNext(waiting, request, all));
    }

    /** One request to one member, over a connection of its own. */
    private final class Call implements PeerLink.Receiver {
        private final MemberRecord member;
        private final JsonObject request;
        private final Replies all;
        private final Promise<Void> ended = Promise.promise();
        private long sentMillis;

        Call(MemberRecord member, JsonObject request, Replies all) {
            this.member = member;
            this.request = request;
            this.all = all;
        }

        Future<Void> start() {
            PeerLink link = links.get().open(vertx.getOrCreateContext(), SILENCE_MILLIS).to(member);
            long timer = vertx.setTimer(REPLY_MILLIS, late -> link.close());
            link.knows(KIND, isKnown -> {
                if (isKnown) {
                    sentMillis = wallMillis();
                    link.ask(KIND, encode(request), this);
                } else {
                    endWithout(all.outdated);
                }
            }, () -> endWithout(all.silent));
            return ended.future().andThen(done -> {
                vertx.cancelTimer(timer);
                link.close();
            });
        }

        @Override
        public void onAnswer(byte kind, ByteBuffer content) {
            if (kind != Kind.DONE) {
                endWithout(kind == Kind.ELSEWHERE ? all.outdated : all.silent);
                return;
            }
            long receivedMillis = wallMillis();
            try {
                JsonObject body = decode(content);
                all.replies.put(member.name(), new Reply(body, body.getLong("sentMillis") - receivedMillis, body.getLong("receivedMillis") - sentMillis));
                ended.complete();
            } catch (IOException | RuntimeException e) {
                endWithout(all.silent);
            }
        }

        @Override
        public void onLost(boolean reached) {
            endWithout(all.silent);
        }

        private void endWithout(Set<String> names) {
            names.add(member.name());
            ended.tryComplete();
        }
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
