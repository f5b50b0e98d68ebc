package io.grapevine.cache;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * How many reads of clients have found their key, and how many have not.
 *
 * <p>Thread-safe. Threads count in places of their own, without waiting for each other. If there are very many, two may share a place and lose a read.
 */
public final class ReadCounts {

    private static final int PLACES = 64;
    /** Two places never share a cache line. */
    private static final int PLACE_BITS = 4;
    private static final VarHandle COUNT = MethodHandles.arrayElementVarHandle(long[].class);

    private final long[] counts = new long[PLACES << PLACE_BITS];

    /** Counts a read. */
    public void onRead(boolean found) {
        int place = ((int) Thread.currentThread().threadId() & PLACES - 1) << PLACE_BITS | (found ? 1 : 0);
        COUNT.setOpaque(counts, place, (long) COUNT.getOpaque(counts, place) + 1);
    }

    /** Reads that found their key. */
    public long hits() {
        return sum(1);
    }

    /** Reads of keys that were not there. */
    public long misses() {
        return sum(0);
    }

    private long sum(int from) {
        long sum = 0;
        for (int place = from; place < counts.length; place += 1 << PLACE_BITS) {
            sum += (long) COUNT.getOpaque(counts, place);
        }
        return sum;
    }
}
