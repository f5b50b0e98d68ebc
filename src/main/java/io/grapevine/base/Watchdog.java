package io.grapevine.base;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Detects a thread that is stuck, as in a call to a disk that neither answers nor fails. It counts the ticks of a timer
 * instead of reading a clock, so a pause of the whole process is no stall. Thread-safe; one thread ticks.
 */
public final class Watchdog {

    public static final long TICK_MILLIS = 1_000;
    /** A thread is stalled after so many ticks without progress. */
    public static final int STALL_SECONDS = 10;

    private final AtomicLong silentTicks = new AtomicLong();
    private volatile boolean isStalled;
    private long countedNanos;

    /** The watched thread calls this after each step, and every few seconds while it has no work. */
    public void onProgress() {
        silentTicks.set(0);
    }

    /**
     * Returns whether {@link #isStalled} has changed.
     *
     * @param nodeNanos when the node last ran. A tick counts only if that has advanced, because a timer makes up for
     *     the ticks of a pause, and because the thread may merely wait for the node's lock
     */
    public boolean onTick(long nodeNanos) {
        if (Math.abs(nodeNanos - countedNanos) < TICK_MILLIS * 1_000_000 / 2) {
            return false;
        }
        countedNanos = nodeNanos;
        boolean wasStalled = isStalled;
        isStalled = silentTicks.incrementAndGet() > STALL_SECONDS;
        return isStalled != wasStalled;
    }

    public boolean isStalled() {
        return isStalled;
    }
}
