package io.grapevine.replication.send;

import io.grapevine.base.Now;

/**
 * How long a delta takes to a peer, and its acknowledgement back, if nothing else waits there: the base delay of LEDBAT (RFC 6817). It is the shortest time of late,
 * because the path may become longer for good.
 *
 * <p>A queue at the peer must not be taken for a long path, however long it lasts. So a short time is forgotten only if deltas that travelled alone have not reached it, and if
 * those that had others before them took about as long. That may have to wait until clients write less for a moment. To send some alone on purpose, as BBR does, would be
 * wrong here: where several nodes write to a slow peer, they would find the queue of the others.
 */
final class BaseDelay {

    /** A time counts for so long, and until enough deltas have travelled alone. */
    private static final long KEPT_NANOS = 10_000_000_000L;
    /** A single one may have met a pause of the peer's process. */
    private static final int MIN_ALONE = 4;

    private long nanos = Long.MAX_VALUE;
    /** What follows is about the deltas since then. */
    private long sinceNanos;
    private int aloneCount;
    private long aloneNanos;
    private long othersNanos;

    /** {@link Long#MAX_VALUE} before the first acknowledgement. */
    long nanos() {
        return nanos;
    }

    /** @param wasAlone whether no other delta was on its way when this one was sent */
    void onArrival(Now now, long tookNanos, boolean wasAlone) {
        if (tookNanos <= nanos) {
            begin(now, tookNanos);
            return;
        }
        if (wasAlone) {
            aloneCount++;
            aloneNanos = Math.min(aloneNanos, tookNanos);
        } else {
            othersNanos = Math.min(othersNanos, tookNanos);
        }
        if (aloneCount >= MIN_ALONE && now.nanos() - sinceNanos >= KEPT_NANOS) {
            boolean queues = othersNanos != Long.MAX_VALUE && othersNanos > aloneNanos + aloneNanos / 4 + RttEstimator.GRANULARITY_NANOS;
            begin(now, queues ? nanos : Math.min(aloneNanos, othersNanos));
        }
    }

    private void begin(Now now, long shortestNanos) {
        nanos = shortestNanos;
        sinceNanos = now.nanos();
        aloneCount = 0;
        aloneNanos = Long.MAX_VALUE;
        othersNanos = Long.MAX_VALUE;
    }
}
