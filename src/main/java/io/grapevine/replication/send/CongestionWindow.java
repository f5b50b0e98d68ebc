package io.grapevine.replication.send;

/**
 * How many datagrams a {@link DeltaQueue} may have in flight, and when one counts as lost. The window is counted in
 * datagrams, as the receiver's socket buffer is. It grows with each acknowledgement and halves with each loss
 * (Jacobson, "Congestion Avoidance and Control", 1988; RFC 6298 for the timeout).
 */
public final class CongestionWindow {

    /** If datagrams are lost at random, a smaller window does not help. */
    static final int MIN_DATAGRAMS = 4;

    private static final int INITIAL_DATAGRAMS = 10;
    public static final int MAX_DATAGRAMS = 40;
    /** The limit for a relay in another region. Most of its datagrams are on their way, and not in its buffer yet. */
    public static final int MAX_FAR_DATAGRAMS = 1_024;
    /** The window for a relay is {@link #MAX_DATAGRAMS} for each part of the round trip of this length. */
    private static final double FAR_STEP_NANOS = 5_000_000;

    private static final int MAX_BACKOFF = 6;
    /** Timeouts double up to this, so that a peer that returns soon gets its changes. */
    private static final long MAX_DOUBLED_NANOS = 1_000_000_000L;
    /** This many timeouts in a row may be chance: at 30 % loss, one datagram in 14 has as many. */
    private static final int CHANCE_TIMEOUTS = 3;
    /** The longest pause of a peer that the timeout allows for, so that a distant peer gets a lost change in time. */
    private static final long MAX_PAUSE_NANOS = 50_000_000L;

    private final RttEstimator roundTrip;
    private double size = INITIAL_DATAGRAMS;
    /** The last delta that had been sent when the window was halved. */
    private long halvedAt;

    private int backoff;
    private boolean isRelay;

    CongestionWindow(RttEstimator roundTrip) {
        this.roundTrip = roundTrip;
    }

    /** The peer is a relay in another region. */
    void onRelay() {
        isRelay = true;
    }

    /** @param reach what {@link #reach} was before the acknowledgement */
    void onArrival(double reach) {
        size = Math.min(MAX_DATAGRAMS * reach, size + reach / Math.max(1, size / 4));
    }

    void resetBackoff() {
        backoff = 0;
    }

    /** On a long link, several datagrams get lost in one round trip by chance. They count as one loss (RFC 6582). */
    void onLoss(long lostSequence, long lastSequence) {
        if (!isRelay || lostSequence > halvedAt) {
            halvedAt = lastSequence;
            size = Math.max(MIN_DATAGRAMS, size / 2);
        }
    }

    void onTimeout() {
        backoff = Math.min(backoff + 1, MAX_BACKOFF);
        size = Math.max(MIN_DATAGRAMS, size / 2);
    }

    /** Undoes one halving, because nothing was lost after all (RFC 4015). */
    void restore(double sizeBefore) {
        size = Math.max(size, Math.min(sizeBefore, 2 * size));
    }

    double size() {
        return size;
    }

    int allowed() {
        return isSlow() ? 1 : (int) size;
    }

    /** How many times as much may be in flight as to a near peer, so that distance does not limit the throughput. */
    double reach() {
        double most = MAX_FAR_DATAGRAMS / (double) MAX_DATAGRAMS;
        return isRelay ? Math.max(1, Math.min(most, roundTrip.usualNanos() / FAR_STEP_NANOS)) : 1;
    }

    /**
     * While nothing gets lost, a late acknowledgement more likely means a short pause, and gets another round trip (RFC
     * 8985 §7.2). A long link has almost no variance, and there a spurious timeout delays writes by several round trips.
     */
    long timeoutNanos() {
        long smoothed = roundTrip.smoothedNanos();
        long patient = isCongested() ? 0 : smoothed + Math.min(smoothed, MAX_PAUSE_NANOS);
        long base = Math.max(roundTrip.timeoutNanos(), patient);
        return Math.max(base, Math.min(MAX_DOUBLED_NANOS, base << Math.max(0, backoff - CHANCE_TIMEOUTS)));
    }

    boolean isRelay() {
        return isRelay;
    }

    /** Whether datagrams were lost of late. */
    boolean isCongested() {
        return isBackingOff() || size < INITIAL_DATAGRAMS;
    }

    boolean isBackingOff() {
        return backoff > 0;
    }

    /** Whether the peer may be dead. It then gets one datagram at a time, and only announcements of large entries. */
    boolean isSlow() {
        return backoff > CHANCE_TIMEOUTS;
    }
}
