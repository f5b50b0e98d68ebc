package io.grapevine.store.eviction;

import java.util.Arrays;

/** Knows which tick it was a minute ago, or up to ten seconds before. For the writing thread. */
final class TickHistory {

    private static final int STEPS = 6;
    private static final long STEP_NANOS = 10_000_000_000L;

    /** The tick at the end of each of the last steps, the oldest first. */
    private final int[] ticks = new int[STEPS + 1];
    private long stepNanos;
    private boolean hasBegun;

    /** To be called often. */
    void pass(long nanos, int tick) {
        if (!hasBegun) {
            hasBegun = true;
            stepNanos = nanos;
        }
        long steps = Math.min(ticks.length, (nanos - stepNanos) / STEP_NANOS);
        if (steps > 0) {
            System.arraycopy(ticks, (int) steps, ticks, 0, ticks.length - (int) steps);
            Arrays.fill(ticks, ticks.length - (int) steps, ticks.length, tick);
            stepNanos += (nanos - stepNanos) / STEP_NANOS * STEP_NANOS;
        }
    }

    int minuteAgo() {
        return ticks[0];
    }
}
