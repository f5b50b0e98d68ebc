package io.grapevine.replication.send;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;

/**
 * Decides when the changes that replies wait for may leave while earlier deltas are in flight. They leave at once, up
 * to a rate of one group of deltas in half a millisecond. Above that rate they share the next group, which keeps the
 * deltas large under load. This is a token bucket, so that writes which happen to arrive together do not wait.
 */
final class GroupCommit {

    private static final long INTERVAL_NANOS = 500_000;
    private static final int BURST = 3;
    private static final long MAX_BUSY_ROUND_TRIP_NANOS = 4 * INTERVAL_NANOS;

    /** When the next group may leave; {@code NEVER} before the first one. */
    private long dueNanos = Deadlines.NEVER;

    private long lastNanos;

    /**
     * Whether a link is so short that the next group can wait for the acknowledgement. That comes within the interval,
     * unless the nodes are short of CPU time, and then more datagrams would only cost throughput. The smoothed round
     * trip ends this when the link turns slow, which the base delay shows only much later.
     */
    static boolean isClockedByAcks(long baseNanos, long smoothedNanos) {
        return baseNanos < INTERVAL_NANOS / 2 && smoothedNanos < MAX_BUSY_ROUND_TRIP_NANOS;
    }

    /** All deltas that leave at one moment are one group, which one acknowledgement serves. */
    void onSent(Now now) {
        long fullNanos = now.nanos() - (BURST - 1) * INTERVAL_NANOS;
        if (dueNanos == Deadlines.NEVER) {
            dueNanos = fullNanos + INTERVAL_NANOS;
        } else if (now.nanos() != lastNanos) {
            dueNanos = Deadlines.earlier(now.nanos(), Deadlines.later(dueNanos, fullNanos)) + INTERVAL_NANOS;
        }
        lastNanos = now.nanos();
    }

    boolean isDue(Now now) {
        return now.nanos() == lastNanos || Deadlines.isDue(now.nanos(), dueNanos);
    }

    long dueNanos() {
        return dueNanos;
    }
}
