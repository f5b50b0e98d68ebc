package io.grapevine.http.exchange;

import io.grapevine.net.tls.BufferBudget;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the unsent bytes of all responses without an end, such as change feeds. They have no leases, because requests
 * would wait behind them forever. As with subscribers, a client that falls behind is disconnected. Thread-safe.
 */
public final class StreamBuffers {

    private static final long MAX_BYTES = BufferBudget.ofProcess().maxBytes();
    private static final AtomicLong UNSENT_BYTES = new AtomicLong();

    private StreamBuffers() {}

    /** Writes a part of a response. Cuts the response if neither its socket nor the node has room for that part. */
    public static Future<Void> write(HttpExchange exchange, Buffer part) {
        int length = part.length();
        Future<Void> sent = exchange.watch(exchange.response().write(part));
        if (!sent.isComplete()) {
            sent.onComplete(done -> UNSENT_BYTES.addAndGet(-length));
            boolean isStalled = length > BufferBudget.FREE_BYTES || !exchange.isWritable();
            if (UNSENT_BYTES.addAndGet(length) > MAX_BYTES && isStalled) {
                exchange.loop().reportCut(exchange.route(), MAX_BYTES);
                exchange.abort();
            }
        }
        return sent;
    }
}
