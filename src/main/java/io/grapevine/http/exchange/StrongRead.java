package io.grapevine.http.exchange;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.ReadBarrier;
import io.grapevine.http.syntax.BadRequestException;
import io.grapevine.node.Staleness;
import io.vertx.core.http.HttpHeaders;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One plain read of strong keys. It waits until this node has all acknowledged writes, and asks the leader for the
 * entry if this node lags. Only without a leader does it return the local copy, which it marks as stale. It refuses
 * a single key instead if that copy lacks a write that this node has acknowledged.
 * {@link ConsistentRequests} answers the reads that must be refused then. For the event loop of the request.
 */
public final class StrongRead {

    /** The reason to refuse the local copy of a key. */
    public static final String LACKS_OWN_WRITE = "this node has no leader of the strong keys, and has not applied a"
            + " write that it has acknowledged, which may concern this key; retry, or ask another node";

    /** How long a read waits for a new leader if it loses the one that it began with. */
    private static final long ELECTION_MILLIS = 1_000;
    /** Enough for a leader to hand over, and not much for each read during a partition. */
    private static final long POLL_MILLIS = 100;
    /** A read that a known leader has not answered by then gets 503. */
    private static final long LEADER_SECONDS = 10;

    private final HttpExchange exchange;
    private final ByteKeyCache cache;
    private final Executor executor;
    /** Null for a scan, which cannot run on the leader. */
    private final byte @Nullable [] key;
    private final ConsistentRequests.ReadAnswer answer;
    private @Nullable ReadBarrier barrier;
    private boolean acceptsLag;
    private boolean isAtLeader;
    private long timer;
    private boolean isOver;

    private StrongRead(HttpExchange exchange, byte @Nullable [] key, ConsistentRequests.ReadAnswer answer) {
        this.exchange = exchange;
        this.cache = exchange.loop().cache();
        this.executor = exchange.executor();
        this.key = key;
        this.answer = answer;
    }

    /** Reads an entry, and answers if the client still waits then. */
    public static void ofKey(HttpExchange exchange, byte[] key, ConsistentRequests.ReadAnswer answer) {
        new StrongRead(exchange, key, answer).begin();
    }

    /** Runs a scan of this node's entries, if the client still waits then. */
    public static void ofScan(HttpExchange exchange, Runnable scan) {
        new StrongRead(exchange, null, none -> scan.run()).begin();
    }

    /** Runs a diagnosis of this node's copy. It has to work on a node that lags, so it waits only once. */
    public static void ofOwnCopy(HttpExchange exchange, HttpExchange.Step diagnosis) {
        StrongRead read = new StrongRead(exchange, null, none -> diagnosis.run());
        read.acceptsLag = true;
        read.begin();
    }

    private void begin() {
        beginBarrier();
        checkAfter(cache.owners().leader().hasLeader() ? ELECTION_MILLIS : POLL_MILLIS);
    }

    private void beginBarrier() {
        barrier = cache.owners().leader().barrier(() -> executor.execute(() -> exchange.runGuarded(this::onBarrierEnded)));
    }

    private void onBarrierEnded() {
        if (isOver || barrier == null) {
            return;
        }
        boolean isPassed = barrier.isPassed();
        barrier = null;
        if (isPassed) {
            end(() -> {
                confirmKey();
                readHere();
            });
        } else if (key != null && cache.owners().leader().hasLeader()) {
            isAtLeader = true;
            cache.router().readAtLeader(key, executor).whenComplete((result, failure) -> {
                // After a failure, the next check tries again or finds that the leader is gone.
                isAtLeader = false;
                if (failure == null) {
                    end(() -> {
                        confirmKey();
                        answer.send(result.entry());
                    });
                }
            });
        }
    }

    private void checkAfter(long millis) {
        timer = exchange.loop().vertx().setTimer(millis, due -> exchange.runGuarded(this::check));
    }

    private void check() {
        boolean hasLeader = cache.owners().leader().hasLeader();
        if (!hasLeader && key != null && cache.owners().leader().lacksOwnWrite(key)) {
            end(() -> exchange.header(HttpHeaders.RETRY_AFTER, "1").refuseWithReason(503, LACKS_OWN_WRITE));
        } else if (exchange.isClosed() || acceptsLag || !hasLeader) {
            end(() -> {
                exchange.header(ConsistencyHeaders.STALE, "true");
                if (exchange.loop().service().cluster().isLoading()) {
                    exchange.requestWait().begin(Staleness.LOADING, false);
                }
                if (exchange.admission().admitsOwnCopy(true)) {
                    readHere();
                }
            });
        } else if (cache.nanos() - exchange.begunNanos() > TimeUnit.SECONDS.toNanos(LEADER_SECONDS)) {
            end(() -> exchange.header(HttpHeaders.RETRY_AFTER, "1").refuseWithReason(503, "this node has not caught up"
                    + " with the leader of the strong keys in " + LEADER_SECONDS + " s; retry, or ask another node"));
        } else {
            if (barrier == null && !isAtLeader) {
                beginBarrier();
            }
            checkAfter(POLL_MILLIS);
        }
    }

    /** A scan may also meet merged keys, of which the leader knows nothing. */
    private void confirmKey() {
        if (key != null) {
            exchange.requestWait().ignoreLease();
        }
    }

    private void readHere() throws BadRequestException {
        answer.send(key == null ? null : cache.get(key, cache.nanos()));
    }

    private void end(HttpExchange.Step last) {
        if (isOver) {
            return;
        }
        isOver = true;
        exchange.loop().vertx().cancelTimer(timer);
        if (barrier != null) {
            barrier.end();
        }
        if (!exchange.isClosed()) {
            exchange.runGuarded(last);
        }
    }
}
