package io.grapevine.http.exchange;

import io.grapevine.cache.Scan;
import io.grapevine.cache.eventloop.ScanQueue;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.internal.ContextInternal;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Answers requests that a {@link Scan} takes. For one event loop. */
public final class ScanRequests {

    private final ScanQueue scans;
    private final String what;

    /** @param what the requests are for, as clients are told when too many wait */
    public ScanRequests(Vertx vertx, String what) {
        this.what = what;
        this.scans = new ScanQueue(timer(vertx));
    }

    /**
     * Netty schedules the slices, because the timers of Vert.x have only whole milliseconds. A slice without a delay is
     * scheduled too: an event loop runs the tasks that a task submits for up to a second before it reads its sockets.
     */
    static ScanQueue.Timer timer(Vertx vertx) {
        return (task, delayNanos) -> {
            ContextInternal context = (ContextInternal) vertx.getOrCreateContext();
            context.nettyEventLoop().schedule(() -> context.dispatch(task), delayNanos, TimeUnit.NANOSECONDS);
        };
    }

    /** Runs a scan for which nobody waits, as long as no request does. */
    public void startIdle(Scan scan) {
        scans.add(() -> scans.isAlone() && scan.step(), scan::pauseNanos, Runnable::run);
    }

    /**
     * Runs a scan, or refuses the request.
     *
     * @param endsWithExchange whether it stops when the client has disconnected
     * @param onDone sends the response
     */
    public void start(HttpExchange exchange, Scan scan, boolean endsWithExchange, Runnable onDone) {
        BooleanSupplier isWanted = () -> !endsWithExchange || !exchange.isClosed();
        BooleanSupplier step = () -> isWanted.getAsBoolean() && exchange.requestWait().call(scan::step);
        boolean added = scans.add(step, scan::pauseNanos, result -> exchange.runGuarded(() -> {
            result.run();
            if (isWanted.getAsBoolean()) {
                onDone.run();
            }
        }));
        if (!added) {
            exchange.header(HttpHeaders.RETRY_AFTER, "1");
            exchange.refuse(503, "too many requests for " + what + " are waiting; retry later");
        }
    }
}
