package io.grapevine.strong.wire;

/**
 * Counts the time during which this process was running. After a pause, a node would otherwise take its own silence for that of all other nodes.
 * The clock never runs faster than real time, so a timeout that it measures is never too short.
 */
public final class AwakeClock {

    /** The service runs at least every 100 ms. A longer gap than this was a pause. */
    private static final long MAX_STEP_NANOS = 150_000_000L;

    private final long maxStepNanos;
    private long lastRealNanos;
    private long nanos;

    public AwakeClock(long realNanos) {
        this(realNanos, MAX_STEP_NANOS);
    }

    /** @param maxStepNanos the most that one gap between two calls of {@link #advance} counts */
    public AwakeClock(long realNanos, long maxStepNanos) {
        this.maxStepNanos = maxStepNanos;
        this.lastRealNanos = realNanos;
    }

    public void advance(long realNanos) {
        nanos += Math.max(0, Math.min(maxStepNanos, realNanos - lastRealNanos));
        lastRealNanos = realNanos;
    }

    /** Begins at 0. */
    public long nanos() {
        return nanos;
    }
}
