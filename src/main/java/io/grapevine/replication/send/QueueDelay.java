package io.grapevine.replication.send;

import io.grapevine.base.Now;

/**
 * Estimates how long a change that is written now will take to reach a peer: as long as the peer takes for all changes before it (RFC 8033 §4.3). Unlike the time
 * that the oldest change has waited, this is right while the queue grows.
 *
 * <p>It is 0 while changes arrive soon, and for peers for which no writer should wait: those far away, those that do not answer, and those that take very few
 * changes.
 */
final class QueueDelay {

    /**
     * A peer keeps up if changes take no longer than this, besides the way and the acknowledgement for which they may have waited. The rate at which it takes them then
     * says nothing of the rate that it could take.
     */
    private static final long SOON_NANOS = 5_000_000L;
    /** If nothing was acknowledged for so long, the peer stands still. */
    private static final long STILL_NANOS = 50_000_000L;
    /** A peer is far away if answers never come faster. */
    private static final long FAR_NANOS = 20_000_000L;
    /** A peer that takes longer for each change is too slow to wait for. Exchanges bring it what its queue has no room for. */
    private static final double MAX_CHANGE_NANOS = 1_000_000;
    private static final long FIRST_WINDOW_NANOS = 5_000_000L;
    private static final long WINDOW_NANOS = 20_000_000L;
    private static final double NEWEST_SHARE = 0.25;

    private final BaseDelay base = new BaseDelay();
    /** When changes were last acknowledged, and how long they had taken. */
    private long arrivedNanos;
    private long tookNanos;
    /** How much longer than the base delay that last delta took. */
    private long queuedNanos;
    /** How long the peer takes for each change; 0 until that is known. */
    private double changeNanos;
    /** The changes since {@link #windowSinceNanos}; negative while they are not counted. */
    private long windowChanges = -1;
    private long windowSinceNanos;

    /**
     * Changes were acknowledged.
     *
     * @param writtenNanos when the newest delta's first change was made
     * @param sentNanos when that delta was sent
     * @param wasAlone whether no other delta was on its way then
     */
    void onArrival(Now now, int changes, long writtenNanos, long sentNanos, boolean wasAlone) {
        boolean stoodStill = now.nanos() - arrivedNanos > STILL_NANOS;
        base.onArrival(now, now.nanos() - sentNanos, wasAlone);
        queuedNanos = now.nanos() - sentNanos - base.nanos();
        arrivedNanos = now.nanos();
        tookNanos = now.nanos() - writtenNanos;
        if (keepsUp()) {
            windowChanges = -1;
        } else if (windowChanges < 0 || stoodStill) {
            windowChanges = 0;
            windowSinceNanos = now.nanos();
        } else {
            windowChanges += changes;
            measure(now.nanos() - windowSinceNanos);
        }
    }

    /** The round trip without any queue; {@link Long#MAX_VALUE} before the first acknowledgement. */
    long baseNanos() {
        return base.nanos();
    }

    /** For how long the last acknowledged delta has waited behind others, on the link or at the peer. */
    long queuedNanos() {
        return queuedNanos;
    }

    private boolean keepsUp() {
        return base.nanos() > FAR_NANOS || tookNanos < SOON_NANOS + 2 * base.nanos();
    }

    private void measure(long lastedNanos) {
        if (lastedNanos >= (changeNanos == 0 ? FIRST_WINDOW_NANOS : WINDOW_NANOS)) {
            double measured = (double) lastedNanos / Math.max(1, windowChanges);
            changeNanos = changeNanos == 0 ? measured : changeNanos + (measured - changeNanos) * NEWEST_SHARE;
            windowChanges = -1;
        }
    }

    /** @param changesBefore how many changes wait for the peer or are on their way to it */
    long nanos(Now now, int changesBefore) {
        boolean isWaitedFor = !keepsUp() && now.nanos() - arrivedNanos <= STILL_NANOS
                && changeNanos <= MAX_CHANGE_NANOS;
        return isWaitedFor ? (long) (changesBefore * changeNanos) : 0;
    }
}
