package io.grapevine.store.eviction;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;

/**
 * A sample of the keys that this node has served lately, as hashes, to be sent to their eviction owners.
 *
 * <p>Each hash has one place, and a place holds the last hash recorded there. Recording is thread-safe and not
 * synchronized. A hash that is already in its place is not written again, which keeps the cache line shared between
 * cores.
 */
public final class AccessSampler {

    private static final int PLACES = 256;
    private static final VarHandle PLACE = MethodHandles.arrayElementVarHandle(long[].class);

    private final long[] hashes = new long[PLACES];

    /** Thread-safe. */
    public void record(long keyHash) {
        int place = (int) keyHash & PLACES - 1;
        if ((long) PLACE.getOpaque(hashes, place) != keyHash) {
            PLACE.setOpaque(hashes, place, keyHash);
        }
    }

    /** The hashes that {@link #drain} would return, in no order. They stay. Thread-safe. */
    public List<Long> recent() {
        List<Long> sample = new ArrayList<>();
        for (int place = 0; place < PLACES; place++) {
            long keyHash = (long) PLACE.getOpaque(hashes, place);
            if (keyHash != 0) {
                sample.add(keyHash);
            }
        }
        return sample;
    }

    /** Removes and returns at most {@code limit} hashes, starting at the place {@code from}. */
    public List<Long> drain(int from, int limit) {
        List<Long> sample = new ArrayList<>();
        for (int i = 0; i < PLACES && sample.size() < limit; i++) {
            int place = from + i & PLACES - 1;
            long keyHash = (long) PLACE.getOpaque(hashes, place);
            if (keyHash != 0) {
                sample.add(keyHash);
                PLACE.setOpaque(hashes, place, 0L);
            }
        }
        return sample;
    }
}
