package io.grapevine.cache.traffic;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** A {@link Sampler} for any thread. Threads count in stripes of their own. If two share a stripe, they may lose a count, which does no harm. */
final class SharedSampler {

    private static final int STRIPES = 64;
    /** Two stripes never share a cache line. */
    private static final int STRIPE_BITS = 4;
    private static final VarHandle COUNT = MethodHandles.arrayElementVarHandle(long[].class);

    private final long[] counts = new long[STRIPES << STRIPE_BITS];
    private long phase;

    /** As {@link Sampler#next}. */
    int next() {
        int stripe = ((int) Thread.currentThread().threadId() & STRIPES - 1) << STRIPE_BITS;
        long count = (long) COUNT.getOpaque(counts, stripe);
        COUNT.setOpaque(counts, stripe, count + 1);
        return Sampler.weight(count, phase);
    }

    synchronized void restart() {
        for (int stripe = 0; stripe < counts.length; stripe += 1 << STRIPE_BITS) {
            phase += (long) COUNT.getAndSet(counts, stripe, 0L);
        }
    }
}
