package io.grapevine.http.exchange;

import io.grapevine.cache.CacheEntry;
import io.grapevine.net.tls.BufferBudget;
import io.netty.util.internal.PlatformDependent;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Counts the body of one response in the {@link BufferBudget} until its client has taken it. If there is no room for the answer to a read, the body is
 * dropped, and the request is handled again when there is. For the event loop of the request.
 */
public final class ResponseMemory {

    private static final long NO_TIMER = -1;
    private static final long HEAP_BYTES = Runtime.getRuntime().maxMemory();
    /** A body is copied to direct memory when it is sent. */
    private static final long MAX_BODY_BYTES = PlatformDependent.maxDirectMemory() / 4 * 3;

    private BufferBudget.@Nullable Lease lease;
    /** Null if the request must not be handled twice. */
    private @Nullable Consumer<ResponseMemory> retry;
    private long timer = NO_TIMER;

    /** @param again handles the request from its beginning, with this object */
    public void retryBy(Consumer<ResponseMemory> again) {
        retry = again;
    }

    /** Takes over the lease of what the body is going to be made of. */
    public void adopt(BufferBudget.Lease of) {
        lease = of;
    }

    /**
     * Makes the text of a value that merges, if there is memory for it. Returns false if the request waits or was refused.
     *
     * @param copies how many times the text is on the heap until the body is complete
     */
    public boolean render(HttpExchange exchange, CacheEntry entry, int copies) {
        if (entry.type() == null) {
            return true;
        }
        long estimate = entry.listedLength();
        // All copies may take a third of the heap, and a little over half of what the entries leave free.
        long freeBytes = HEAP_BYTES - exchange.loop().cache().bytes();
        long maxBytes = Math.min(MAX_BODY_BYTES, Math.min(HEAP_BYTES / 3, freeBytes / 9 * 5) / copies);
        if (estimate <= maxBytes && !take(exchange, estimate * copies)) {
            return false;
        }
        if (estimate > maxBytes || !isRenderedWithin(entry, maxBytes)) {
            exchange.refuseWithReason(413, "the value has more than " + maxBytes + " bytes as JSON, which is what the node's memory allows for this answer;"
                    + " read it in parts, with Redis commands such as HSCAN or LRANGE");
            return false;
        }
        return true;
    }

    private static boolean isRenderedWithin(CacheEntry entry, long maxBytes) {
        try {
            return entry.valueLength() <= maxBytes;
        } catch (IllegalArgumentException e) {
            // The estimate was far too low.
            return false;
        }
    }

    /** Returns false if the body must not be sent, because the request waits for memory. */
    public boolean take(HttpExchange exchange, long bytes) {
        if (lease == null && bytes <= BufferBudget.FREE_BYTES) {
            return true;
        }
        BufferBudget budget = BufferBudget.ofProcess();
        BufferBudget.Lease own = lease == null ? budget.lease(exchange.executor(), () -> onGranted(exchange)) : lease;
        lease = own;
        if (own.request(retry == null ? bytes : 0, bytes)) {
            return true;
        }
        exchange.response().headers().clear();
        exchange.response().closeHandler(gone -> {
            endWait(exchange);
            release();
        });
        int timeoutMillis = exchange.loop().settings().bodyTimeoutMillis();
        // Shortly before the connection counts as idle.
        int waitMillis = Math.min(timeoutMillis, exchange.loop().settings().idleTimeoutMillis() / 10 * 9);
        timer = exchange.loop().vertx().setTimer(waitMillis, over -> {
            timer = NO_TIMER;
            release();
            exchange.header(HttpHeaders.RETRY_AFTER, "1").refuseWithReason(503, budget.timeoutReason(waitMillis));
        });
        return false;
    }

    private void onGranted(HttpExchange exchange) {
        Consumer<ResponseMemory> again = retry;
        if (endWait(exchange) && again != null) {
            again.accept(this);
        }
    }

    /** Returns whether the request was waiting. */
    private boolean endWait(HttpExchange exchange) {
        boolean waited = timer != NO_TIMER;
        if (waited) {
            exchange.loop().vertx().cancelTimer(timer);
            timer = NO_TIMER;
        }
        return waited;
    }

    /** @param sent completes when the client has the body, or has gone */
    void releaseAfter(Future<Void> sent) {
        if (lease != null) {
            sent.onComplete(done -> release());
        }
    }

    /** No body is going to be sent, or it has left. */
    public void release() {
        if (lease != null) {
            lease.release();
        }
    }
}
