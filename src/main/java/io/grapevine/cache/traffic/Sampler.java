package io.grapevine.cache.traffic;

/**
 * Chooses the events that are worth a closer look. It takes the first {@value #EXACT_COUNT} after a {@link #restart}, then every second one until their number has
 * doubled, then every fourth, and so on. With a restart each second, a million events a second give about 1,800 samples.
 *
 * <p>The choice follows multiples of the golden ratio, so that a client that repeats a sequence of keys or commands has each of them sampled equally often. For one thread.
 */
public final class Sampler {

    private static final int EXACT_BITS = 8;
    /** Up to so many events between two restarts, all are sampled. */
    public static final int EXACT_COUNT = 1 << EXACT_BITS;
    private static final int MAX_SHIFT = 16;
    private static final long GOLDEN = 0x9e37_79b9_7f4a_7c15L;

    private long count;
    private long phase;

    /** Counts an event. Returns for how many events it stands as a sample, or 0 if it is not sampled. */
    public int next() {
        return weight(count++, phase);
    }

    public void restart() {
        phase += count;
        count = 0;
    }

    /** @param index how many events came before this one since the restart */
    static int weight(long index, long phase) {
        int shift = Math.min(MAX_SHIFT, Long.SIZE - Long.numberOfLeadingZeros(index >>> EXACT_BITS));
        return shift == 0 || (index + phase) * GOLDEN >>> Long.SIZE - shift == 0 ? 1 << shift : 0;
    }
}
