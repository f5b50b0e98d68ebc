package io.grapevine.http.exchange;

import io.grapevine.cache.Scan;
import io.grapevine.cache.eventloop.ScanQueue;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import java.util.function.BooleanSupplier;

/** Answers requests that a {@link Scan} takes. For one event loop. */
public final class ScanRequests {

    private final ScanQueue scans;
    private final String what;

    /** @param what the requests are for, as clients are told when too many wait */
    public ScanRequests(Vertx vertx, String what) {
        this.what = what;
        this.scans = new ScanQueue((task, delayNanos) -> {
            if (delayNanos == 0) {
                vertx.runOnContext(now -> task.run());
            } else {
                vertx.setTimer(delayNanos / 1_000_000, timer -> task.run());
            }
        });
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
