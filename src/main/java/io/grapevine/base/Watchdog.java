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

    /** The watched thread calls this after each step, and every few seconds while it has no work. */
    public void onProgress() {
        silentTicks.set(0);
    }

    /** Returns whether {@link #isStalled} has changed. */
    public boolean onTick() {
        boolean wasStalled = isStalled;
        isStalled = silentTicks.incrementAndGet() > STALL_SECONDS;
        return isStalled != wasStalled;
    }

    public boolean isStalled() {
        return isStalled;
    }
}
