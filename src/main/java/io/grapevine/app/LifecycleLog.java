package io.grapevine.app;

import io.grapevine.driver.EventLog;
import io.grapevine.driver.LogContext;
import io.grapevine.node.NodeEvent;
import io.grapevine.node.Readiness;
import io.vertx.core.Vertx;
import java.util.Locale;
import java.util.function.Supplier;

/** Logs that a node is ready or no longer so, that it is stopping, and that it has stopped. Thread-safe. */
final class LifecycleLog {

    private static final long UNREADY_POLL_MILLIS = 50;
    private static final long READY_POLL_MILLIS = 1_000;

    private final Vertx vertx;
    private final String name;
    private final Supplier<Readiness> readiness;
    /** Not that of the driver, whose loop ends before the node does. */
    private final EventLog log = new EventLog();

    private boolean isReady;
    private boolean isStopping;
    private long sinceNanos = System.nanoTime();
    private long timer = -1;

    LifecycleLog(Vertx vertx, String name, Supplier<Readiness> readiness) {
        this.vertx = vertx;
        this.name = name;
        this.readiness = readiness;
    }

    /** Watches the node's readiness until it stops. */
    synchronized void watch() {
        if (!isStopping) {
            timer = vertx.setTimer(isReady ? READY_POLL_MILLIS : UNREADY_POLL_MILLIS, id -> {
                onReadiness(readiness.get());
                watch();
            });
        }
    }

    private synchronized void onReadiness(Readiness current) {
        if (current.ready() != isReady && !isStopping) {
            isReady = current.ready();
            String seconds = restartClock();
            if (isReady) {
                write(NodeEvent.Level.INFO, "node-ready", "this node is ready after " + seconds);
            } else {
                write(NodeEvent.Level.WARN, "node-unready", "this node is no longer ready: " + current.reason());
            }
        }
    }

    /** Only the first call counts. */
    synchronized void onStopping() {
        if (!isStopping) {
            isStopping = true;
            vertx.cancelTimer(timer);
            sinceNanos = System.nanoTime();
            write(NodeEvent.Level.INFO, "node-stopping", "this node is stopping");
        }
    }

    synchronized void onStopped() {
        write(NodeEvent.Level.INFO, "node-stopped", "this node has stopped after " + restartClock());
    }

    /** Returns the time since the last change. */
    private String restartClock() {
        long beganNanos = sinceNanos;
        sinceNanos = System.nanoTime();
        return String.format(Locale.ROOT, "%.1f s", (sinceNanos - beganNanos) / 1e9);
    }

    private void write(NodeEvent.Level level, String kind, String text) {
        LogContext.of(name, () -> log.accept(new NodeEvent(level, kind, text)));
    }
}
