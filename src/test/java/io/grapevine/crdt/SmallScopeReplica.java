package io.grapevine.crdt;

import io.grapevine.base.Origin;
import io.grapevine.crdt.SmallScopeOperation.Version;
import java.util.List;
import java.util.Map;

/**
 * The state of one replica in a {@link SmallScope}. Two replicas in equal states behave alike from then on. Sets of
 * dots are the {@linkplain #bit bits} of an int.
 *
 * @param held the entries of the dots in {@code live}, in the order of their bits
 * @param expiredTouches for each dot that has ever expired here, the latest touch with which it did
 * @param operations the ids of those that clients made on this replica, in order
 * @param shown for each key the bit of the dot shown; 0 if there is none
 * @param digestsOf by origin
 */
record SmallScopeReplica(int index, long clock, Dots dots, List<Version> held, Map<Dot, Long> expiredTouches,
        List<Integer> operations, List<Integer> shown, long digest, List<Long> digestsOf) {

    static final int COUNT = 3;
    static final int MAX_WRITES = 5;
    static final int DOTS = COUNT * MAX_WRITES;
    /** The clock after the last operation, when it has no effect any more. */
    static final long CLOCKLESS = -1;

    /**
     * @param live the dots with an entry, which includes the {@code hidden} ones
     * @param hidden the dots with an expired entry, which includes the {@code retained} ones
     * @param confirmed the dots that died in a round of this replica
     */
    record Dots(int seen, int live, int hidden, int retained, int lapsed, int confirmed) {

        int dead() {
            return seen & ~live;
        }

        int unexpired() {
            return live & ~hidden;
        }
    }

    /** The entry of a live dot. */
    Version version(int bit) {
        return held.get(Integer.bitCount(dots.live & bit - 1));
    }

    /** The latest touch with which a dot has expired here; -1 if it never has. */
    long expiredTouch(Dot dot) {
        return expiredTouches.getOrDefault(dot, -1L);
    }

    static Origin origin(int index) {
        return new Origin(index + 1, index + 1);
    }

    static int bit(Dot dot) {
        return 1 << ((int) dot.origin().high() - 1) * MAX_WRITES + (int) dot.number() - 1;
    }

    static int bits(List<Dot> dots) {
        int bits = 0;
        for (Dot dot : dots) {
            bits |= bit(dot);
        }
        return bits;
    }

    /** The bits of all dots that an origin can have. */
    static int bitsOf(int origin) {
        return (1 << MAX_WRITES) - 1 << origin * MAX_WRITES;
    }

    /** The dot of the lowest bit. */
    static Dot dot(int bits) {
        int position = Integer.numberOfTrailingZeros(bits);
        return new Dot(origin(position / MAX_WRITES), position % MAX_WRITES + 1);
    }
}
