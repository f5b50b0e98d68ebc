package io.grapevine.replication.send;

import io.grapevine.base.Now;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the round-trip time to a peer (RFC 6298). Until the peer has answered, the average of all other peers is used (RFC
 * 9040), and before any answer a fixed value.
 */
public final class RttEstimator {

    private static final long GUESSED_TIMEOUT_NANOS = 50_000_000L;
    private static final long MIN_TIMEOUT_NANOS = 10_000_000L;
    static final long MAX_TIMEOUT_NANOS = 10_000_000_000L;
    /**
     * The least margin above the average: an acknowledgement may be delayed, and an event loop may run a millisecond late (RFC
     * 6298 §2.3, G).
     */
    static final long GRANULARITY_NANOS = 2 * AckTracker.WAIT_NANOS;
    /** So long after an answer that had counted as lost, time-outs are long enough for others like it. */
    private static final long LATE_KEPT_NANOS = 2_000_000_000L;
    /** The longest time-outs that follow from that. After longer delays, it is better to send once too often. */
    private static final long MAX_LATE_NANOS = 100_000_000L;

    private final @Nullable RttEstimator all;
    private long smoothedNanos;
    private long varianceNanos;
    /** The latest of the answers that had counted as lost. */
    private long lateNanos;
    private long lateSinceNanos;

    /** An estimate over all peers. */
    public RttEstimator() {
        all = null;
    }

    /**
     * An estimate for one peer.
     *
     * @param all the estimate over all peers, which gets each measurement as well
     */
    public RttEstimator(RttEstimator all) {
        this.all = all;
    }

    public void measure(long measuredNanos) {
        long roundTripNanos = Math.min(measuredNanos, MAX_TIMEOUT_NANOS);
        if (smoothedNanos == 0) {
            smoothedNanos = roundTripNanos;
            varianceNanos = roundTripNanos / 2;
        } else {
            varianceNanos += (Math.abs(smoothedNanos - roundTripNanos) - varianceNanos) / 4;
            smoothedNanos += (roundTripNanos - smoothedNanos) / 8;
        }
        if (all != null) {
            all.measure(measuredNanos);
        }
    }

    /**
     * An answer came that had counted as lost, so the time-out was too short. The average forgets such a delay within milliseconds, because a busy peer answers
     * thousands of times a second; the next one would come as a surprise again.
     */
    void measureLate(Now now, long measuredNanos) {
        measure(measuredNanos);
        lateNanos = Math.max(lateNanos, Math.min(MAX_LATE_NANOS, measuredNanos + measuredNanos / 2));
        lateSinceNanos = now.nanos();
    }

    /** Forgets late answers when none has come for some time. */
    void onTime(Now now) {
        if (lateNanos > 0 && now.nanos() - lateSinceNanos > LATE_KEPT_NANOS) {
            lateNanos = 0;
        }
    }

    /** After this time an answer is late, but not lost yet. */
    long usualNanos() {
        if (smoothedNanos != 0) {
            return smoothedNanos + 4 * varianceNanos;
        }
        return all == null ? GUESSED_TIMEOUT_NANOS : all.usualNanos();
    }

    long smoothedNanos() {
        return smoothedNanos;
    }

    /** After this time an answer counts as lost. */
    public long timeoutNanos() {
        long usual = usualNanos();
        long late = smoothedNanos == 0 ? usual : Math.max(usual, smoothedNanos + GRANULARITY_NANOS);
        return Math.min(MAX_TIMEOUT_NANOS, Math.max(Math.max(MIN_TIMEOUT_NANOS, lateNanos), late));
    }
}
