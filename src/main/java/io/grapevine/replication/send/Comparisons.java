package io.grapevine.replication.send;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;

/**
 * What this node has compared with one peer. Readiness, the lease, the roster and expiry all ask this record. A
 * comparison is an exchange, which counts from its start, or a pair of equal digests.
 */
public final class Comparisons {

    /** Under heavy writes, exchanges break off after they have fetched. That counts once this many have. */
    private static final int MAX_BROKEN_OFF_AFTER_FETCH = 3;

    private long begunNanos = Deadlines.NEVER;
    private boolean wasReady;
    private int brokenOffCount;

    private long fetchedNanos = Deadlines.NEVER;
    private long completeNanos = Deadlines.NEVER;
    private long completeWhileReadyNanos = Deadlines.NEVER;
    private long provenNanos = Deadlines.NEVER;

    // ---- inputs

    public void onBegun(Now now, boolean isPeerReady) {
        begunNanos = now.nanos();
        wasReady = isPeerReady;
    }

    /** @param hasTtls whether the exchange included a {@code TtlCheck} */
    public void onDone(boolean hasTtls) {
        brokenOffCount = 0;
        onComplete(begunNanos, wasReady);
        provenNanos = hasTtls ? latest(provenNanos, begunNanos) : provenNanos;
    }

    public void onBrokenOff(boolean hasFetched) {
        if (++brokenOffCount >= MAX_BROKEN_OFF_AFTER_FETCH && hasFetched) {
            fetchedNanos = latest(fetchedNanos, begunNanos);
        }
    }

    /** The peer's gossip has this node's digest. The message may be old, so it proves nothing to the lease. */
    public void onEqualDigest(Now now, boolean isPeerReady) {
        onComplete(now.nanos(), isPeerReady);
    }

    /** This node was paused, which is no reason to give up on the peer. */
    void onPause() {
        brokenOffCount = 0;
    }

    private void onComplete(long nanos, boolean isPeerReady) {
        fetchedNanos = latest(fetchedNanos, nanos);
        completeNanos = latest(completeNanos, nanos);
        completeWhileReadyNanos = isPeerReady ? latest(completeWhileReadyNanos, nanos) : completeWhileReadyNanos;
    }

    // ---- state

    public boolean hasBegunWithin(Now now, long nanos) {
        return begunNanos != Deadlines.NEVER && now.nanos() - begunNanos < nanos;
    }

    /** Whether the peer was ready when the last exchange began. */
    public boolean wasReady() {
        return wasReady;
    }

    /** How many exchanges have broken off since the last complete one. */
    public int brokenOffCount() {
        return brokenOffCount;
    }

    /** Whether the last exchange counts, given that it has fetched the peer's entries. */
    public boolean hasLastFetched() {
        return brokenOffCount == 0 || brokenOffCount >= MAX_BROKEN_OFF_AFTER_FETCH;
    }

    /** Whether this node has the entries that the peer had at a time. */
    public boolean hasFetchedSince(long nanos) {
        return isSince(fetchedNanos, nanos);
    }

    /** Whether it also has the peer's removals. */
    public boolean isCompleteSince(long nanos, boolean onlyWhileReady) {
        return isSince(onlyWhileReady ? completeWhileReadyNanos : completeNanos, nanos);
    }

    /** Whether it also has the peer's TTLs, from an exchange that began at that time or later. */
    public boolean isProvenSince(long nanos) {
        return isSince(provenNanos, nanos);
    }

    private static boolean isSince(long comparedNanos, long nanos) {
        return comparedNanos != Deadlines.NEVER && comparedNanos - nanos >= 0;
    }

    private static long latest(long oldNanos, long newNanos) {
        return oldNanos == Deadlines.NEVER ? newNanos : Deadlines.later(oldNanos, newNanos);
    }
}
