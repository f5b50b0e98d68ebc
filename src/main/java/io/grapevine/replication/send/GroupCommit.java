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

    /** When the next group may leave; {@code NEVER} before the first one. */
    private long dueNanos = Deadlines.NEVER;

    private long lastNanos;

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
