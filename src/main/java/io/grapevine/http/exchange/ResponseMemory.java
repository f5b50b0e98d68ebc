package io.grapevine.http.exchange;

import io.grapevine.tls.BufferBudget;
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

    /** Returns false if the body must not be sent, because the request waits for memory. */
    boolean take(HttpExchange exchange, int bytes) {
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
