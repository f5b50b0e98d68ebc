package io.grapevine.http;

/** Measures how late an event loop runs a periodic timer, which is how long a new request waits there. Used only on that event loop. */
final class LoopLag {

    /** How often the timer fires. Each wake-up of an idle event loop takes about 0.1 ms of CPU time. */
    static final long INTERVAL_MILLIS = 1_000;

    private static final long INTERVAL_NANOS = INTERVAL_MILLIS * 1_000_000;

    private long lastNanos;

    LoopLag(long nanos) {
        lastNanos = nanos;
    }

    /** Records that the timer fired, and returns how late it was, at least 0. Ticks that were missed follow at once, and count as on time. */
    long onTick(long nanos) {
        long late = nanos - lastNanos - INTERVAL_NANOS;
        lastNanos = nanos;
        return Math.max(0, late);
    }
}
