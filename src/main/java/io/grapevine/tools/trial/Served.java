package io.grapevine.tools.trial;

/** For how long no node served anybody. For all threads. */
final class Served {

    /** Clients notice a shorter break hardly. */
    private static final long BREAK_NANOS = 500_000_000L;

    private long lastNanos;
    private long longestNanos;
    private long allNanos;

    Served(long startNanos) {
        lastNanos = startNanos;
    }

    /** A node has answered what was asked of it. */
    synchronized void onAnswer(long nowNanos) {
        long gap = nowNanos - lastNanos;
        if (gap >= BREAK_NANOS) {
            allNanos += gap;
            longestNanos = Math.max(longestNanos, gap);
        }
        if (gap > 0) {
            lastNanos = nowNanos;
        }
    }

    synchronized long longestNanos() {
        return longestNanos;
    }

    synchronized long allNanos() {
        return allNanos;
    }
}
