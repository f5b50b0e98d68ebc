package io.grapevine.driver;

import io.grapevine.base.LogThrottle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts and logs exceptions of the core. They are bugs, and must be noticed without stopping the node.
 *
 * <p>Only one in ten seconds is logged, with its stack trace, so that a peer that can trigger one cannot fill the disk.
 */
final class CoreFailures {

    private static final Logger LOG = LoggerFactory.getLogger(NodeDriver.class);
    private static final long WHOLE_EVERY_NANOS = 10_000_000_000L;

    private final String node;
    private final DriverCounters counters;
    private final LogThrottle throttle = new LogThrottle(WHOLE_EVERY_NANOS);

    CoreFailures(String node, DriverCounters counters) {
        this.node = node;
        this.counters = counters;
    }

    synchronized void onFailure(long nanos, String input, Throwable failure) {
        counters.coreFailures.increment();
        long count = throttle.count(nanos);
        if (count > 0) {
            LogContext.of(node, () -> LOG.atError()
                    .addKeyValue(LogContext.EVENT, "core-failure")
                    .setCause(failure)
                    .log("ALARM: a bug: could not process {}; the node skips it. Please report this ({} more since the last report)",
                            input, count - 1));
        }
    }
}
