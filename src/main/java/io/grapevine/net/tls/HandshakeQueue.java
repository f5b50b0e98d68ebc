package io.grapevine.net.tls;

import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The TLS handshakes that wait for one event loop, oldest first. A handshake takes milliseconds, and the same loop
 * serves gossip and the connected clients. So handshakes start in short turns, between which the loop polls its
 * sockets. The connection limits bound the queue. Only for the thread of its loop.
 */
final class HandshakeQueue {

    /** Bounds the later steps of handshakes too, which arrive at the pace of the first ones and are not queued. */
    static final int MAX_PER_TURN = 8;

    private static final long MAX_TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final FastThreadLocal<HandshakeQueue> OF_THREAD = new FastThreadLocal<>();

    private final EventExecutor loop;
    private final Set<Runnable> waiting = new LinkedHashSet<>();
    private boolean isScheduled;

    private HandshakeQueue(EventExecutor loop) {
        this.loop = loop;
    }

    /** @param loop the event loop of the calling thread */
    static HandshakeQueue of(EventExecutor loop) {
        if (!OF_THREAD.isSet()) {
            OF_THREAD.set(new HandshakeQueue(loop));
        }
        return OF_THREAD.get();
    }

    void add(Runnable handshake) {
        waiting.add(handshake);
        scheduleTurn();
    }

    void remove(Runnable handshake) {
        waiting.remove(handshake);
    }

    private void scheduleTurn() {
        if (!isScheduled && !waiting.isEmpty()) {
            isScheduled = true;
            long scheduledNanos = System.nanoTime();
            // With execute(), Netty would run one turn after the other without polling.
            loop.schedule(() -> runTurn(scheduledNanos), 0, TimeUnit.NANOSECONDS);
        }
    }

    /** A turn lasts as long as it has waited, so that a busy loop does not starve the handshakes either. */
    private void runTurn(long scheduledNanos) {
        long startNanos = System.nanoTime();
        long turnNanos = Math.min(startNanos - scheduledNanos, MAX_TURN_NANOS);
        try {
            for (int count = 0; count < MAX_PER_TURN && !waiting.isEmpty(); count++) {
                Runnable oldest = waiting.iterator().next();
                waiting.remove(oldest);
                oldest.run();
                if (System.nanoTime() - startNanos >= turnNanos) {
                    break;
                }
            }
        } finally {
            isScheduled = false;
            scheduleTurn();
        }
    }
}
