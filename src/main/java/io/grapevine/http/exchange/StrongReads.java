package io.grapevine.http.exchange;

import io.grapevine.cache.strong.ReadBarrier;
import io.grapevine.cache.strong.StrongKeys;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;

/**
 * Lets a plain read of strong keys wait until this node has all that was answered before. If no leader confirms that in time, the read gets the local copy,
 * as that of a merged key does. {@link ConsistentRequests} answers those that must be refused instead.
 */
public final class StrongReads {

    private static final long LEADER_MILLIS = 1_000;
    /** Enough for a leader to hand over, and not much for each read during a partition. */
    private static final long NO_LEADER_MILLIS = 100;

    private StrongReads() {}

    /** Runs a read on the event loop of the request, if its client still waits then. */
    public static void afterBarrier(HttpExchange exchange, HttpExchange.Step read) {
        Vertx vertx = exchange.loop().vertx();
        Context context = vertx.getOrCreateContext();
        StrongKeys keys = exchange.loop().cache().strongKeys();
        Promise<Void> over = Promise.promise();
        ReadBarrier barrier = keys.barrier(() -> context.runOnContext(ended -> over.tryComplete()));
        long timer = vertx.setTimer(keys.hasLeader() ? LEADER_MILLIS : NO_LEADER_MILLIS, late -> over.tryComplete());
        over.future().onSuccess(done -> {
            vertx.cancelTimer(timer);
            barrier.end();
            if (!exchange.isClosed()) {
                exchange.runGuarded(read);
            }
        });
    }
}
