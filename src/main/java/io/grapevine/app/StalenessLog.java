package io.grapevine.app;

import io.grapevine.node.NodeEvent;
import io.grapevine.node.Staleness;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Logs that a node is stale, at most once a minute, and that its writes are not synchronous. For one thread. */
final class StalenessLog {

    /** A lease can lapse for a moment, for example in a garbage collection. */
    private static final int MIN_STALE_SECONDS = 2;
    /** Every node is stale while it starts. */
    private static final int START_SECONDS = 30;

    private static final int QUIET_SECONDS = 60;
    private static final int RECOUNT_SECONDS = 10;

    private final Supplier<@Nullable String> whyNotSynchronous;
    private final Consumer<NodeEvent> log;
    private long seconds;
    private long staleSeconds;
    private long quietUntilSeconds;
    private boolean wasFresh;
    private boolean hasLoggedStale;
    private boolean hasLoggedOutage;
    private boolean hasLoggedAsync;

    StalenessLog(Supplier<@Nullable String> whyNotSynchronous, Consumer<NodeEvent> log) {
        this.whyNotSynchronous = whyNotSynchronous;
        this.log = log;
    }

    void onSecond(Staleness staleness) {
        seconds++;
        if (staleness.isStale()) {
            onStale(staleness);
        } else {
            onFresh();
        }
        if (seconds % RECOUNT_SECONDS == 0) {
            checkReplication();
        }
    }

    /** A node is stale some seconds before it knows which members are dead, so that gets a line of its own. */
    void onOutage(Supplier<@Nullable String> outage) {
        String text = hasLoggedStale && !hasLoggedOutage ? outage.get() : null;
        if (text != null) {
            hasLoggedOutage = true;
            log.accept(new NodeEvent(NodeEvent.Level.WARN, "no-majority", text));
        }
    }

    private void onStale(Staleness staleness) {
        staleSeconds++;
        boolean lasts = staleSeconds >= (wasFresh ? MIN_STALE_SECONDS : START_SECONDS);
        if (lasts && !hasLoggedStale && seconds >= quietUntilSeconds && staleness != Staleness.LOADING) {
            hasLoggedStale = true;
            quietUntilSeconds = seconds + QUIET_SECONDS;
            log.accept(new NodeEvent(NodeEvent.Level.WARN, "node-stale", staleness.code() + ": " + staleness.reason()));
        }
    }

    private void onFresh() {
        if (hasLoggedStale) {
            log.accept(new NodeEvent(
                    NodeEvent.Level.INFO, "node-fresh", "this node was stale for " + staleSeconds + " s"));
        }
        hasLoggedStale = false;
        hasLoggedOutage = false;
        staleSeconds = 0;
        wasFresh = true;
    }

    private void checkReplication() {
        String reason = whyNotSynchronous.get();
        if (reason != null && !hasLoggedAsync) {
            log.accept(new NodeEvent(NodeEvent.Level.WARN, "writes-async", reason));
        } else if (reason == null && hasLoggedAsync) {
            log.accept(new NodeEvent(NodeEvent.Level.INFO, "writes-sync", "writes are synchronous again"));
        }
        hasLoggedAsync = reason != null;
    }
}
