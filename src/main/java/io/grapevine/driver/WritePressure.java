package io.grapevine.driver;

import io.grapevine.base.Now;
import io.grapevine.base.WriteTimeline;
import io.grapevine.replication.OutgoingWrites;

/** Whether the peers keep up with this node's writes, as of the last input. Threads read it without the node's lock. */
public final class WritePressure {

    /** The delay while the window is full. It stays full for so long only if writers that cannot wait refill it. */
    public static final long FULL_WINDOW_NANOS = 2 * WriteTimeline.MAX_HELD_NANOS;

    private volatile long backlogDelayNanos;
    private volatile boolean isWindowFull;

    WritePressure() {}

    public static WritePressure of(NodeDriver driver) {
        return driver.pressure();
    }

    /** Called under the node's lock. It stores only changes, to spare the CPU caches of the readers. */
    void update(Now now, OutgoingWrites writes) {
        long delayNanos = writes.writeDelayNanos(now);
        if (delayNanos != backlogDelayNanos) {
            backlogDelayNanos = delayNanos;
        }
        boolean isFull = writes.isWindowFull(now);
        if (isFull != isWindowFull) {
            isWindowFull = isFull;
        }
    }

    /** The delay that the peers' queues ask for, whether replies wait for those changes or not. */
    long backlogDelayNanos() {
        return backlogDelayNanos;
    }

    /** See {@link io.grapevine.replication.AckWindow}. */
    public boolean isWindowFull() {
        return isWindowFull;
    }

    /** How long new writes should wait, unless this drops to 0 before. It is 0 while the peers keep up. */
    public long delayNanos() {
        return isWindowFull ? FULL_WINDOW_NANOS : backlogDelayNanos;
    }
}
