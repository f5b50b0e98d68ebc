package io.grapevine.node.strong;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The hashes of the strong keys that a follower has read from its own memory, until it reports them to the leader. The leader chooses what to evict, and would
 * otherwise take the most popular keys for unused ones. Any thread records, and one thread drains. A lost hash only makes a key look less popular.
 */
public final class ReadReport {

    /** Past it, new hashes overwrite the oldest ones. A power of two. */
    private static final int MAX_HASHES = 4_096;

    private final AtomicLong recordedCount = new AtomicLong();
    /** Empty while nothing is recorded. */
    private volatile AtomicLongArray hashes = new AtomicLongArray(0);
    private long drainedCount;

    ReadReport() {}

    /** Starts or stops recording. */
    public void setOn(boolean isOn) {
        if (isOn != hashes.length() > 0) {
            hashes = new AtomicLongArray(isOn ? MAX_HASHES : 0);
            drainedCount = recordedCount.get();
        }
    }

    void record(long keyHash) {
        AtomicLongArray ring = hashes;
        if (ring.length() > 0) {
            ring.lazySet((int) recordedCount.getAndIncrement() & MAX_HASHES - 1, keyHash);
        }
    }

    /** How many reads were recorded since the last {@link #drain}. */
    public long count() {
        return recordedCount.get() - drainedCount;
    }

    /** Removes and returns the hashes, the oldest first. */
    public List<Long> drain() {
        AtomicLongArray ring = hashes;
        long end = recordedCount.get();
        List<Long> drained = new ArrayList<>();
        for (long next = Math.max(drainedCount, end - ring.length()); next < end; next++) {
            long keyHash = ring.getAndSet((int) next & MAX_HASHES - 1, 0);
            if (keyHash != 0) {
                drained.add(keyHash);
            }
        }
        drainedCount = end;
        return drained;
    }
}
