package io.grapevine.cache.threads;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** Blocks a program's thread after a write, while the other nodes cannot keep up. */
public final class BackPressure {

    /** How often a blocked thread checks whether the peers have caught up. */
    private static final long CHECK_NANOS = 10_000_000;

    private BackPressure() {}

    /**
     * Waits for the node's write delay, or until that has dropped to 0, or until the thread is interrupted. The delay is only an estimate, and is many times
     * too long after a peer has been slow for a moment.
     */
    public static void await(LongSupplier writeDelayNanos) {
        long leftNanos = writeDelayNanos.getAsLong();
        long endNanos = System.nanoTime() + leftNanos;
        while (leftNanos > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(Math.min(leftNanos, CHECK_NANOS));
            leftNanos = writeDelayNanos.getAsLong() == 0 ? 0 : endNanos - System.nanoTime();
        }
    }
}
