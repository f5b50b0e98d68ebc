package io.grapevine.crdt;

import io.grapevine.base.Now;
import java.util.random.RandomGenerator;

/**
 * A hybrid logical clock (Kulkarni et al., "Logical Physical Clocks", 2014): the wall clock's milliseconds shifted left
 * by 16 bits, and below them the fraction of the millisecond in 16,384ths: values that merge store it in two bytes. It does not go back, nor fall behind a
 * timestamp that it has received, unless that is {@linkplain #MAX_AHEAD_MILLIS far ahead}.
 *
 * <p>Wall clocks differ between machines. So each node follows the fastest one in the cluster, as far as gossip tells of it: of two writes that were made one after the
 * other on two nodes, the later one then has the higher timestamp, even if neither node has heard of the other's.
 *
 * <p>Its timestamps order writes; they do not tell the time (docs/CONCEPTS.md, "Last write wins").
 */
final class HybridClock {

    /** The bits below the milliseconds. Above 16 million writes a second the clock runs ahead of the wall clock. */
    static final int FRACTION_BITS = 16;

    private static final int USED_BITS = 14;
    private static final long MILLI_NANOS = 1_000_000;
    /**
     * A clock that is further ahead of this node's wall clock is wrong, and this node does not follow it. Only a write that replaces an entry with such a timestamp gets one above that.
     */
    static final long MAX_AHEAD_MILLIS = 300_000;
    /** No wall clock reaches this value before the year 3084. */
    static final long HORIZON = 1L << 61;
    /** How far two touches are apart at random: 8 microseconds. */
    private static final int MAX_STEP = 128;
    /** The low bits of a {@linkplain #firstTtl first TTL}, which no touch has. */
    private static final long FIRST_TTL_BITS = MAX_STEP - 1;
    /** A clock that was ahead of the others counts for this long, and for as long again at most. */
    private static final long FOLLOWED_NANOS = 60_000_000_000L;

    private long last;
    /** The highest timestamp that this clock follows. There is no limit before it has been asked for the time. */
    private long limit = Long.MAX_VALUE;
    /** The highest timestamp above the limit that was issued or received. */
    private long farAhead;
    /** What the next timestamp has to exceed; 0 if it replaces nothing. */
    private long replaced;
    /** How far the fastest wall clock was ahead of this node's since {@link #aheadSinceNanos}, and in the time before. */
    private long aheadNanos;
    private long aheadBeforeNanos;
    private long aheadSinceNanos;

    /** The highest timestamp issued or received, but for those far ahead. */
    long last() {
        return last;
    }

    /** The highest timestamp issued or received at all, or what the clock shows, if that is higher. */
    long highest(Now now) {
        return Math.max(farAhead, at(now));
    }

    /** What messages carry: the clock, or the highest timestamp at all if no wall clock gets there. Receivers take such timestamps for damage until they have heard of them. */
    long ofMessages(long shown) {
        return farAhead > HORIZON ? farAhead : shown;
    }

    /** What the clock shows, without issuing a timestamp. */
    long at(Now now) {
        long wall = wall(now);
        if (last > limit) {
            // This node's own wall clock was wrong.
            farAhead = Math.max(farAhead, last);
            last = 0;
        }
        return Math.max(last, wall);
    }

    /** Issues the next timestamp, above all that were issued or received, but for those far ahead. */
    long tick(Now now) {
        long shown = at(now);
        long old = replaced;
        replaced = 0;
        if (old > limit) {
            farAhead = Math.max(farAhead, old) + 1;
            return farAhead;
        }
        last = Math.max(Math.max(last, old) + 1, shown);
        return last;
    }

    /**
     * As {@link #tick}, for a touch. Two nodes may touch an entry at the same time, and have to agree on which touch was later. So a part of the timestamp is drawn at
     * random, and hardly ever the same.
     */
    long touch(Now now, RandomGenerator random) {
        int step = random.nextInt(MAX_STEP);
        long drawn = tick(now) + step;
        long next = isFirstTtl(drawn) ? drawn + 1 : drawn;
        observe(next);
        return next;
    }

    /**
     * Issues what stands in for a touch when a write keeps the TTL that an entry was created with: the time of that entry, rounded up so
     * that {@link #isFirstTtl} can tell it from a touch. The next {@link #tick} is above it.
     */
    long firstTtl(long timestamp) {
        long marked = timestamp | FIRST_TTL_BITS;
        exceed(marked);
        return marked;
    }

    static boolean isFirstTtl(long touch) {
        return (touch & FIRST_TTL_BITS) == FIRST_TTL_BITS;
    }

    /**
     * Issues a timestamp for a write that amends an entry. It is above that of the entry, but the time since then counts 65,536 times less than for other
     * writes. So all puts of that time rank above it, and of two such writes the later one wins.
     */
    long amend(long timestamp, long wallMillis) {
        long next = timestamp + 1 + Math.max(0, wallMillis - (timestamp >>> FRACTION_BITS));
        observe(next);
        return next;
    }

    /** Advances the clock to a received timestamp, if that is higher and not far ahead. */
    void observe(long timestamp) {
        if (timestamp <= limit) {
            last = Math.max(last, timestamp);
        } else {
            farAhead = Math.max(farAhead, timestamp);
        }
    }

    /** The next timestamp has to be above that of an entry which it replaces, however far ahead that is. */
    void exceed(long timestamp) {
        replaced = Math.max(replaced, timestamp);
    }

    /**
     * Another member's wall clock showed this when it sent a message. The message was on its way for a while, so the clock is never taken for faster than it is.
     *
     * @param timestamp what {@link #at} returned there. Where it follows no other clock, it has the fraction of the millisecond
     */
    void observeWall(Now now, long wallMillis, long timestamp) {
        if (wallMillis - now.wallMillis() > MAX_AHEAD_MILLIS) {
            return;
        }
        long fraction = timestamp >>> FRACTION_BITS == wallMillis ? (timestamp & (1 << USED_BITS) - 1) * MILLI_NANOS >> USED_BITS : 0;
        if (now.nanos() - aheadSinceNanos >= FOLLOWED_NANOS) {
            aheadBeforeNanos = aheadNanos;
            aheadNanos = 0;
            aheadSinceNanos = now.nanos();
        }
        aheadNanos = Math.max(aheadNanos, (wallMillis - now.wallMillis()) * MILLI_NANOS + fraction - now.wallNanos());
    }

    private long wall(Now now) {
        limit = now.wallMillis() + MAX_AHEAD_MILLIS << FRACTION_BITS;
        long nanos = now.wallNanos() + Math.max(aheadNanos, aheadBeforeNanos);
        return (now.wallMillis() + nanos / MILLI_NANOS << FRACTION_BITS) + (nanos % MILLI_NANOS << USED_BITS) / MILLI_NANOS;
    }
}
