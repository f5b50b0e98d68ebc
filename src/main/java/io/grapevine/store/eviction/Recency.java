package io.grapevine.store.eviction;

/**
 * How often and how recently an entry was used, in one int: a count that halves from time to time (LRFU: Lee et al., "LRFU: A Spectrum of Policies", 2001), and
 * the tick of the last use. {@link EntryUses} counts the ticks.
 *
 * <p>Readers update it without synchronization. An update may get lost, but the int is never torn.
 */
public final class Recency {

    /** That of an entry which is evicted before all others. */
    public static final int LOWEST = 0;

    private static final int COUNT_BITS = 14;
    private static final int COUNT_MASK = (1 << COUNT_BITS) - 1;
    /** That of an entry which is evicted after all others. */
    public static final int HIGHEST = COUNT_MASK;

    private static final int COUNT_MAX = COUNT_MASK - 1;
    private static final int TICK_MASK = (1 << Integer.SIZE - COUNT_BITS) - 1;
    /** The count halves every 256 ticks. */
    private static final int PERIOD_BITS = 8;
    /** What one use adds. More than 1, so that a few uses still count some periods later. */
    private static final int USE = 16;

    private Recency() {}

    /** The updated value after one more use; a new entry starts at {@link #LOWEST}. */
    static int used(int word, int tick) {
        return (tick & TICK_MASK) << COUNT_BITS | Math.min(COUNT_MAX, count(word, tick) + USE);
    }

    /** That of an entry which was last used at this tick. */
    static int of(int uses, int tick) {
        return (tick & TICK_MASK) << COUNT_BITS | Math.min(COUNT_MAX, uses * USE);
    }

    /** The tick of the last use, without its highest bits. */
    static int lastTick(int word) {
        return word >>> COUNT_BITS;
    }

    /** How often the entry was used lately: what was in an earlier period counts half, and so on. */
    static int uses(int word, int tick) {
        return count(word, tick) / USE;
    }

    /** Orders entries by how often they were used lately, and then by the last use. */
    static long order(int word, int tick) {
        return (long) count(word, tick) << Integer.SIZE | TICK_MASK - age(word, tick);
    }

    /** How many ticks ago the entry was last used, up to 262,143. What has not been used for longer looks younger than it is, which hardly ever matters. */
    static int age(int word, int tick) {
        return passed(tick, lastTick(word), TICK_MASK);
    }

    private static int count(int word, int tick) {
        int periods = passed(tick >> PERIOD_BITS, lastTick(word) >> PERIOD_BITS, TICK_MASK >> PERIOD_BITS);
        return (word & COUNT_MASK) >> Math.min(COUNT_BITS, periods);
    }

    /** A thread that has not heard of the latest tick may see -1, which counts as 0. */
    private static int passed(int now, int then, int mask) {
        int passed = now - then & mask;
        return passed == mask ? 0 : passed;
    }
}
