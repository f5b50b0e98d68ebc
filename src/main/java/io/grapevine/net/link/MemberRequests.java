package io.grapevine.net.link;

import io.grapevine.protocol.MemberRecord;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Sends a request of one kind to several members, and collects their replies. A member whose release does not know the kind is not sent it. Thread-safe. */
public final class MemberRequests {

    /** The most members that one call waits for at a time. Further members wait for their turn. */
    public static final int MAX_CONCURRENT = 64;
    /** A member whose connection works, but which has not replied by then, counts as silent. Its disk may hang. */
    private static final long REPLY_MILLIS = 10_000;
    private static final long IDLE_MILLIS = 60_000;

    /** How long the connection to a member stays open. */
    public enum Connections {
        /** Until no request was sent for a minute. For requests that are repeated, to at most {@link MemberRequests#MAX_CONCURRENT} members. */
        REUSED,
        /** For one request. A reply then shows that the member accepts connections now. */
        ONE_PER_REQUEST
    }

    /** Decodes a reply as soon as it arrives. If it throws, the member counts as silent. */
    @FunctionalInterface
    public interface Decoder<T> {
        T decode(String member, ByteBuffer content, long roundTripNanos) throws IOException;
    }

    /**
     * The outcome of a call, by the names of the members. The collections are the caller's to change.
     *
     * @param silent members that did not reply in time, or refused
     * @param outdated members that run a release without the request
     */
    public record Replies<T>(SortedMap<String, T> replies, Set<String> silent, Set<String> outdated) {

        public Replies() {
            this(new TreeMap<>(), new TreeSet<>(), new TreeSet<>());
        }

        public List<String> unreached() {
            return Stream.concat(silent.stream(), outdated.stream()).sorted().toList();
        }
    }

    private final Vertx vertx;
    private final Context context;
    private final NodeLinks nodeLinks;
    private final byte kind;
    private final long silenceMillis;
    private final Connections connections;
    /** Only for {@link #context}, like the timer that closes them. */
    private final PeerLinks reused;
    private long idleTimer = -1;

    /** @param silenceMillis as for {@link NodeLinks#open} */
    MemberRequests(Vertx vertx, NodeLinks nodeLinks, byte kind, long silenceMillis, Connections connections) {
        this.vertx = vertx;
        this.context = ((VertxInternal) vertx).createEventLoopContext();
        this.nodeLinks = nodeLinks;
        this.kind = kind;
        this.silenceMillis = silenceMillis;
        this.connections = connections;
        this.reused = nodeLinks.open(context, silenceMillis);
    }

    /** Never fails, and completes on the event loop of the caller. */
    public <T> Future<Replies<T>> ask(List<MemberRecord> members, ByteBuffer request, Decoder<T> decoder) {
        Promise<Replies<T>> result = ((VertxInternal) vertx).promise();
        Call<T> call = new Call<>(members, request, decoder);
        context.runOnContext(now -> call.start().onComplete(result));
        return result.future();
    }

    private PeerLink linkTo(MemberRecord member) {
        if (connections == Connections.ONE_PER_REQUEST) {
            return nodeLinks.open(context, silenceMillis).to(member);
        }
        vertx.cancelTimer(idleTimer);
        idleTimer = vertx.setTimer(IDLE_MILLIS, idle -> reused.close());
        return reused.to(member);
    }

    /** One request to all of its members. */
    private final class Call<T> {
        final Queue<MemberRecord> waiting;
        final ByteBuffer request;
        final Decoder<T> decoder;
        final Replies<T> all = new Replies<>();

        Call(List<MemberRecord> members, ByteBuffer request, Decoder<T> decoder) {
            this.waiting = new ArrayDeque<>(members);
            this.request = request;
            this.decoder = decoder;
        }

        Future<Replies<T>> start() {
            List<Future<Void>> lanes = new ArrayList<>();
            while (lanes.size() < MAX_CONCURRENT && !waiting.isEmpty()) {
                lanes.add(askNext());
            }
            return Future.all(lanes).map(all);
        }

        private Future<Void> askNext() {
            MemberRecord member = waiting.poll();
            return member == null ? Future.succeededFuture() : new Exchange<>(this, member).start().compose(done -> askNext());
        }
    }

    /** The request to one member, and its reply. */
    private final class Exchange<T> implements PeerLink.Receiver {
        private final Call<T> call;
        private final MemberRecord member;
        private final Promise<Void> ended = Promise.promise();
        private long sentNanos;

        Exchange(Call<T> call, MemberRecord member) {
            this.call = call;
            this.member = member;
        }

        Future<Void> start() {
            PeerLink link = linkTo(member);
            long timer = vertx.setTimer(REPLY_MILLIS, late -> endAs(call.all.silent));
            link.knows(kind, isKnown -> {
                if (isKnown) {
                    sentNanos = System.nanoTime();
                    link.ask(kind, call.request, this);
                } else {
                    endAs(call.all.outdated);
                }
            }, () -> endAs(call.all.silent));
            return ended.future().andThen(done -> {
                vertx.cancelTimer(timer);
                if (connections == Connections.ONE_PER_REQUEST) {
                    link.close();
                }
            });
        }

        @Override
        public void onAnswer(byte answer, ByteBuffer content) {
            if (answer != Kind.DONE || ended.future().isComplete()) {
                endAs(answer == Kind.ELSEWHERE ? call.all.outdated : call.all.silent);
                return;
            }
            try {
                call.all.replies.put(member.name(), call.decoder.decode(member.name(), content, System.nanoTime() - sentNanos));
            } catch (IOException | RuntimeException e) {
                call.all.silent.add(member.name());
            }
            ended.complete();
        }

        @Override
        public void onLost(boolean reached) {
            endAs(call.all.silent);
        }

        /** Does nothing after the end, because the caller may be reading the outcome by then. */
        private void endAs(Set<String> outcome) {
            if (!ended.future().isComplete()) {
                outcome.add(member.name());
                ended.complete();
            }
        }
    }
}
