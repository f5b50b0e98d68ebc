package io.grapevine.tools.sim;

import io.grapevine.base.Check;

/**
 * The quality of the network during the whole run.
 *
 * @param loss share of datagrams that are lost, 0 to 1; stream frames are delayed instead, as by TCP
 * @param duplication share of datagrams that arrive twice, 0 to 1
 * @param reordering share of datagrams that are delayed by up to ten times {@code maxDelayNanos} more, 0 to 1
 * @param minDelayNanos the shortest delay from one host to another
 * @param maxDelayNanos the longest; the delay of each datagram is random between the two
 */
public record LinkConditions(double loss, double duplication, double reordering, long minDelayNanos, long maxDelayNanos) {

    /** A reordered datagram is delayed by up to this many times the longest delay. */
    static final int HELD_BACK = 10;

    private static final long MAX_DELAY_NANOS = 3_600_000_000_000L;

    public static final LinkConditions LAN = new LinkConditions(0, 0, 0, 100_000, 500_000);

    public LinkConditions {
        Check.share("loss", loss);
        Check.share("duplication", duplication);
        Check.share("reordering", reordering);
        ScenarioDurations.check("minDelayNanos", minDelayNanos, 0, MAX_DELAY_NANOS);
        ScenarioDurations.check("maxDelayNanos", maxDelayNanos, minDelayNanos, MAX_DELAY_NANOS);
    }

    public LinkConditions withLoss(double loss) {
        return new LinkConditions(loss, duplication, reordering, minDelayNanos, maxDelayNanos);
    }

    /** The same delays, without loss, duplication or reordering. */
    LinkConditions healed() {
        return new LinkConditions(0, 0, 0, minDelayNanos, maxDelayNanos);
    }
}
