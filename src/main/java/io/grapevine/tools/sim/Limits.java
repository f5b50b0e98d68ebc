package io.grapevine.tools.sim;

import io.grapevine.base.Check;

/**
 * Optional limits on the costs of a run. Exceeding one is a violation like any other.
 *
 * @param maxSpreadNanos how long it may take until the last replica has a write, or a newer one
 * @param maxCopies how often each key and value may be sent for each node that lacked it: all bytes sent from the first
 *         write until all were equal, divided by the bytes put and by those nodes
 * @param maxIdleBytesPerSecond UDP payload that a node may send per second without writes and faults; if this is set, the
 *         run takes longer, to measure it
 */
public record Limits(long maxSpreadNanos, double maxCopies, double maxIdleBytesPerSecond) {

    public static final Limits NONE =
            new Limits(Long.MAX_VALUE, Double.POSITIVE_INFINITY, Double.POSITIVE_INFINITY);

    public Limits {
        Check.that(maxSpreadNanos > 0, "maxSpreadNanos", ScenarioDurations.format(maxSpreadNanos), "more than 0s");
        Check.that(maxCopies > 0, "maxCopies", maxCopies, "more than 0");
        Check.that(maxIdleBytesPerSecond > 0, "maxIdleBytesPerSecond", maxIdleBytesPerSecond, "more than 0");
    }
}
