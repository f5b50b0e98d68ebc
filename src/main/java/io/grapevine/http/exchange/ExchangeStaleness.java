package io.grapevine.http.exchange;

import io.grapevine.cache.KeyOwner;
import io.grapevine.cache.StaleChanges;
import io.grapevine.cache.admin.Cluster;
import io.grapevine.cache.threads.RequestWait;
import io.grapevine.http.exchange.HttpExchange.Step;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.http.syntax.KeyPath;
import io.grapevine.node.Staleness;
import io.netty.channel.socket.DuplexChannel;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Admits one request by the node's freshness, and does with its response what its {@link RequestWait} says: holds it
 * back, marks it as stale, or refuses it ({@code http.whenStale}). For the event loop of the request.
 */
public final class ExchangeStaleness {

    /** The detail of the 504 that replaces a marked response to a write. */
    public static final String UNCONFIRMED_WRITE = "the request has run on this node and is not undone, but other"
            + " nodes may not show its result yet (http.whenStale is refuse)";

    private static final String ABANDONED =
            "the client closed its connection while this node was paused or catching up";

    private static final byte[] MEMBERS_KEY = "members".getBytes(StandardCharsets.US_ASCII);

    private final HttpExchange exchange;
    private final Cluster cluster;
    private final RequestWait wait;
    /** Sends the response that is held back. */
    private @Nullable Step heldResponse;
    /** Whether the request counts among the {@linkplain HttpLoop#addOpenWrites open writes}. */
    private boolean isOpenWrite;

    ExchangeStaleness(HttpExchange exchange, Cluster cluster, RequestWait wait) {
        this.exchange = exchange;
        this.cluster = cluster;
        this.wait = wait;
    }

    // ---- before the handler

    /** Runs the handler of a request, unless it is refused. A request for merged keys may first wait for a lease. */
    public void admit(Step handler) throws BadRequestException {
        Route route = exchange.route();
        if (!route.usesLocalCopy() || route.operation(exchange.method()) == null) {
            handler.run();
            return;
        }
        // The owner of the key costs a lookup, and does not matter to a fresh node.
        if (cluster.isSettling(exchange.begunNanos()) && !namesNoMergedKey()) {
            awaitLease(() -> beginLate(handler));
        } else if (refuses() && cluster.followsPause(exchange.begunNanos())) {
            beginLate(handler);
        } else {
            begin(handler);
        }
    }

    /** A write that has timed out was probably repeated elsewhere, and could undo its client's later writes. */
    private void beginLate(Step handler) throws BadRequestException {
        if (!refuses() || !isWrite()) {
            begin(handler);
            return;
        }
        await(this::afterNextPoll, () -> {
            if (hasClientHungUp()) {
                refuse(ABANDONED);
            } else {
                begin(handler);
            }
        });
    }

    /** Continues a write whose body has waited for its turn. As in {@link #beginLate}, its client may be gone. */
    void resumeWrite(Step write) throws BadRequestException {
        if (!refuses() || !cluster.followsPause(exchange.begunNanos())) {
            write.run();
            return;
        }
        afterNextPoll(unlessClosed(() -> exchange.runAgain(hasClientHungUp() ? () -> refuse(ABANDONED) : write)));
    }

    /** Lets the event loop read a FIN that follows the request. A single timer can fire before the next poll. */
    private void afterNextPoll(Runnable action) {
        Vertx vertx = exchange.loop().vertx();
        vertx.setTimer(1, first -> vertx.setTimer(1, second -> action.run()));
    }

    private boolean hasClientHungUp() {
        return exchange.channel() instanceof DuplexChannel socket && socket.isInputShutdown();
    }

    /** Runs a step when the node has the lease that it expects, or has waited long enough. */
    public void awaitLease(Step step) {
        await(cluster::whenSettled, step);
    }

    private void await(Consumer<Runnable> event, Step step) {
        exchange.pauseRequest();
        event.accept(unlessClosed(() -> {
            exchange.runAgain(step);
            exchange.resumeRequest();
        }));
    }

    /** The result can be run on any thread. It does not keep a cancelled request in memory. */
    private Runnable unlessClosed(Runnable action) {
        Executor executor = exchange.executor();
        AtomicReference<@Nullable Runnable> pending = new AtomicReference<>(() -> {
            if (!exchange.isClosed()) {
                action.run();
            }
        });
        exchange.onClose(() -> pending.set(null));
        return () -> executor.execute(() -> {
            Runnable next = pending.getAndSet(null);
            if (next != null) {
                next.run();
            }
        });
    }

    private void begin(Step handler) throws BadRequestException {
        wait.begin(cluster.staleness(exchange.begunNanos()), isWrite());
        if (refuses() && wait.atStart().isStale() && !mayBeConfirmed()) {
            refuse(wait.atStart().reason());
            return;
        }
        if (isWrite()) {
            isOpenWrite = true;
            exchange.loop().addOpenWrites(1);
            exchange.onClose(this::end);
        }
        handler.run();
    }

    /** Whether the leader or a majority may answer for this node. If they do not, the refusal comes later. */
    private boolean mayBeConfirmed() {
        boolean isQuorumRead =
                exchange.route() == Route.ENTRY && exchange.request().headers().contains(ConsistencyHeaders.READ);
        return isQuorumRead || exchange.route().need() == Need.KEY_IN_BODY || namesNoMergedKey();
    }

    private boolean namesNoMergedKey() {
        Route route = exchange.route();
        byte[] key = route.namesEntry() ? KeyPath.decode(exchange.path(), route.keyFrom()) : null;
        return key != null && (isStrong(key) || route == Route.CACHE && Arrays.equals(key, MEMBERS_KEY));
    }

    private boolean isStrong(byte[] key) {
        return exchange.loop().cache().owners().of(key) == KeyOwner.STRONG;
    }

    // ---- for handlers

    /** Tries a write again when the node has caught up, or refuses it if that takes too long. */
    public void awaitCatchUp(Step write) {
        StaleChanges changes = exchange.loop().cache().router().staleChanges();
        if (changes.isFarBehind()) {
            exchange.header(HttpHeaders.RETRY_AFTER, "1").refuseWithReason(503, StaleChanges.REFUSAL);
            return;
        }
        changes.whenCaughtUp(unlessClosed(() -> exchange.runAgain(() -> {
            wait.begin(cluster.staleness(exchange.begunNanos()), isWrite());
            if (refuses() && wait.atStart().isStale()) {
                refuse(wait.atStart().reason());
            } else if (refuses() && hasClientHungUp()) {
                refuse(ABANDONED);
            } else {
                write.run();
            }
        })));
    }

    /** To be called with the keys that a body names, before any is used. Returns false if the request is refused. */
    public <T> boolean admitKeys(List<T> items, Function<T, byte[]> keyOf) {
        for (T item : items) {
            if (!isStrong(keyOf.apply(item))) {
                boolean isRefused = refuses() && wait.atStart().isStale();
                if (isRefused) {
                    refuse(wait.atStart().reason());
                }
                return !isRefused;
            }
        }
        wait.ignoreLease();
        return true;
    }

    /** The answer comes from strong keys that this node has not loaded yet. */
    void onStrongKeysLoading() {
        wait.begin(Staleness.LOADING, isWrite());
    }

    boolean isLoading() {
        return wait.atStart() == Staleness.LOADING;
    }

    /** Answers 503 and ends the connection, so that a load balancer picks a node again. */
    public void refuse(String reason) {
        exchange.endConnection();
        String detail = reason + "; nothing was changed (http.whenStale is refuse); ask another node";
        exchange.header(HttpHeaders.RETRY_AFTER, "1").refuseWithReason(503, cluster.withOutage(detail));
    }

    // ---- the response

    boolean isMarked() {
        if (exchange.response().headers().contains(ConsistencyHeaders.STALE)) {
            return true;
        }
        return exchange.route().usesLocalCopy() && wait.isMarked();
    }

    /**
     * Returns whether a response may leave now. Otherwise an error has replaced it, or it is held back.
     *
     * @param send tries again when the wait is over
     */
    boolean maySend(int status, Step send) {
        boolean mayRefuse = mayRefuse(status);
        switch (wait.verdict(mayRefuse)) {
            case WAIT -> hold(send);
            case REFUSE -> replaceResponse();
            case SEND_MARKED -> {
                return true;
            }
            case SEND -> {
                // A handler may have set the mark itself.
                if (!mayRefuse || !exchange.response().headers().contains(ConsistencyHeaders.STALE)) {
                    // The verdict is final, even if the lease ends before the head is written.
                    wait.ignoreLease();
                    return true;
                }
                replaceResponse();
            }
        }
        return false;
    }

    private boolean mayRefuse(int status) {
        Route route = exchange.route();
        boolean showsData = status < 400 || status == 404 || status == 409 || status == 412;
        // The refusal of a feed can itself have the status 200.
        return refuses() && showsData && route.usesLocalCopy() && route != Route.CHANGES;
    }

    private void hold(Step send) {
        // In a field, so that the body is freed together with its lease if the client leaves.
        heldResponse = send;
        if (!isOpenWrite) {
            exchange.onClose(this::end);
        }
        wait.whenReady(exchange.channel().eventLoop(), () -> {
            Step held = heldResponse;
            heldResponse = null;
            if (held != null) {
                exchange.runGuarded(held);
            }
        });
    }

    private void replaceResponse() {
        exchange.response().headers().clear();
        if (isWrite()) {
            exchange.refuseWithReason(504, UNCONFIRMED_WRITE);
        } else {
            Staleness atStart = wait.atStart();
            refuse(atStart.isStale() ? atStart.reason() : "no leader of the strong keys has confirmed this read");
        }
    }

    /** The request is answered, or its client has left. */
    void end() {
        heldResponse = null;
        if (isOpenWrite) {
            isOpenWrite = false;
            exchange.loop().addOpenWrites(-1);
        }
    }

    private boolean refuses() {
        return exchange.loop().settings().refusesWhenStale();
    }

    private boolean isWrite() {
        return exchange.route().changes(exchange.method());
    }
}
