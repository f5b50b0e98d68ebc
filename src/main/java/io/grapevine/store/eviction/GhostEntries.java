package io.grapevine.store.eviction;

/**
 * Remembers how evicted entries were used, in two to four bytes for each entry of a full cache, so that those which come back are not taken for new ones. Each hash has
 * one place, and a place has the last one that was evicted there. One key of 64 may be taken for another. For the writing thread.
 */
final class GhostEntries {

    private static final int MIN_PLACES = 1_024;
    private static final int MAX_PLACES = 1 << 28;

    /** A place has the time of the last use, a part of the hash, and the class of {@link HitDensity}. */
    private static final int CLASS_BITS = 3;
    private static final int TAG_BITS = 6;
    private static final int TIME_MASK = (1 << Short.SIZE - TAG_BITS - CLASS_BITS) - 1;
    /** The time is in steps of 16 ticks. */
    private static final int STEP_BITS = 4;

    private short[] places = {};

    /** Adapts to the number of entries. If that has changed a lot, all is forgotten. */
    void fit(int entries) {
        int wanted = Math.max(MIN_PLACES, 2 * Integer.highestOneBit(Math.min(entries, MAX_PLACES / 2)));
        if (places.length < wanted || places.length > 4 * wanted) {
            places = new short[wanted];
        }
    }

    /** @param recency that of the evicted entry */
    void add(long keyHash, int recency) {
        int lastTick = Recency.lastTick(recency);
        int usedClass = HitDensity.classOf(Recency.uses(recency, lastTick));
        places[place(keyHash)] = (short) ((lastTick >> STEP_BITS & TIME_MASK) << TAG_BITS + CLASS_BITS | tag(keyHash) << CLASS_BITS | usedClass);
    }

    /** Forgets an entry that comes back, and returns about what its {@link Recency} was; {@link Recency#LOWEST} if it is unknown. */
    int take(long keyHash, int tick) {
        int place = place(keyHash);
        int found = places.length == 0 ? 0 : places[place] & 0xffff;
        if (found == 0 || (found >> CLASS_BITS & (1 << TAG_BITS) - 1) != tag(keyHash)) {
            return Recency.LOWEST;
        }
        places[place] = 0;
        int steps = (tick >> STEP_BITS) - (found >> TAG_BITS + CLASS_BITS) & TIME_MASK;
        return Recency.of(HitDensity.usesIn(found & (1 << CLASS_BITS) - 1), tick - Math.max(1, steps << STEP_BITS));
    }

    private int place(long keyHash) {
        return (int) keyHash & places.length - 1;
    }

    private static int tag(long keyHash) {
        return (int) (keyHash >>> Integer.SIZE) & (1 << TAG_BITS) - 1;
    }
}
