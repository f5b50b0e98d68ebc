package io.grapevine.http.exchange;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP/2 connections whose bursts wait in their sockets, because the {@link RequestQuota} is tight. A burst is what
 * a client has sent before it saw the lower limits of its {@link Http2Throttle}. Thread-safe.
 *
 * <p>A burst has to be read whole, because the body of its first request may follow the head of its last one. So the
 * connections take turns. A turn begins when the quota has room for a burst, and ends when the client acknowledges the
 * limits. If the queue makes no progress, all connections are read, and the quota refuses what does not fit.
 */
final class BurstQueue {

    static final BurstQueue OF_PROCESS = new BurstQueue();

    private static final long MAX_TURN_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MAX_STALL_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** After so long without progress, open requests probably wait for a lease that a queued connection holds. */
    private static final long DEADLOCK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private final Set<Http2Throttle> waiting = new LinkedHashSet<>();
    private volatile boolean isEmpty = true;
    private @Nullable Http2Throttle current;
    private long turnNanos = System.nanoTime();
    /** When a client last completed its turn, or the quota's use last fell below {@link #lowestBytes}. */
    private long progressNanos = turnNanos;

    private long lowestBytes;

    private BurstQueue() {}

    boolean isEmpty() {
        return isEmpty;
    }

    synchronized void add(Http2Throttle connection) {
        if (isEmpty && RequestQuota.hasRoomForBurst()) {
            onProgress();
        }
        waiting.add(connection);
        isEmpty = false;
        advance();
    }

    /** The connection has acknowledged its limits, or has closed. */
    synchronized void remove(Http2Throttle connection) {
        waiting.remove(connection);
        if (current == connection) {
            current = null;
            onProgress();
        }
        advance();
    }

    /** Gives the turn to a connection that holds a lease, if the queue is blocked. */
    synchronized void prefer(Http2Throttle connection) {
        long nanos = System.nanoTime();
        boolean isBlocked = current == null && Math.min(nanos - turnNanos, nanos - progressNanos) >= DEADLOCK_NANOS;
        if (isBlocked && waiting.contains(connection)) {
            beginTurn(connection);
        }
    }

    /** Begins the next turn if it is due. */
    synchronized void advance() {
        if (RequestQuota.admittedBytes() < lowestBytes) {
            onProgress();
        }
        long nanos = System.nanoTime();
        if (nanos - turnNanos >= MAX_TURN_NANOS) {
            current = null;
        }
        if (nanos - progressNanos >= MAX_STALL_NANOS) {
            waiting.forEach(Http2Throttle::onTurn);
            waiting.clear();
        } else if (current == null && !waiting.isEmpty() && RequestQuota.hasRoomForBurst()) {
            beginTurn(waiting.iterator().next());
        }
        isEmpty = waiting.isEmpty();
    }

    private void beginTurn(Http2Throttle connection) {
        waiting.remove(connection);
        isEmpty = waiting.isEmpty();
        current = connection;
        turnNanos = System.nanoTime();
        connection.onTurn();
    }

    private void onProgress() {
        progressNanos = System.nanoTime();
        lowestBytes = RequestQuota.admittedBytes();
    }
}
