package io.grapevine.crdt;

import io.grapevine.base.Now;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A hybrid logical clock (Kulkarni et al., "Logical Physical Clocks", 2014): milliseconds shifted left by 16 bits, and
 * below them the fraction of the millisecond in 16,384ths, which values that merge store in two bytes.
 *
 * <p><b>Safety</b> is that of a Lamport clock, and depends on no wall clock: each timestamp is above all that this node
 * has issued or received. An operation therefore ranks above every operation that its node knew of.
 *
 * <p><b>Wall clocks only order concurrent operations.</b> Each node follows the fastest one in the cluster, as far as
 * gossip tells of it. If a wrong one has carried this clock ahead, it continues from there at half speed until the wall
 * clocks have caught up. A clock that stood still instead would no longer tell which of two concurrent writes was
 * later.
 *
 * <p>Its timestamps order writes; they do not tell the time (docs/CONCEPTS.md, "Concurrent requests").
 */
public final class HybridClock {

    /** The bits below the milliseconds. Above 16 million writes a second the clock runs ahead of the wall clock. */
    static final int FRACTION_BITS = 16;

    private static final int USED_BITS = 14;
    private static final long MILLI_NANOS = 1_000_000;
    /** Wall clocks that differ by more than this contradict each other, and neither is followed on its word alone. */
    public static final long MAX_AHEAD_MILLIS = 300_000;

    /** No wall clock reaches this value before the year 3084. */
    public static final long HORIZON = 1L << 61;
    /** How far two touches are apart at random: 8 microseconds. */
    private static final int MAX_STEP = 128;
    /** The low bits of a {@linkplain #firstTtl first TTL}, which no touch has. */
    private static final long FIRST_TTL_BITS = MAX_STEP - 1;
    /** A clock that was ahead of the others counts for this long, and for as long again at most. */
    private static final long FOLLOWED_NANOS = 60_000_000_000L;

    /** For so long, the wall clock that a member has reported can contradict a jump of this node's. */
    private static final long WITNESS_NANOS = 600_000_000_000L;

    /** Where this node is among the living members, in an order that is the same for all of them. */
    public record Position(int index, int memberCount) {

        public static final Position ALONE = new Position(0, 1);
    }

    private final RandomGenerator random;
    private Supplier<Position> position = () -> Position.ALONE;
    private long last;
    /** A reading of this clock and its time, from which the clock continues at half speed if no wall clock is ahead. */
    private long anchor;
    private long anchorNanos;
    /** How far the fastest wall clock was ahead of this node's since {@link #aheadSinceNanos}, and in the time before. */
    private long aheadNanos;
    private long aheadBeforeNanos;
    private long aheadSinceNanos;
    /** The wall clock that a member has reported last, and when; 0 if none has. */
    private long witnessMillis;
    private long witnessNanos;

    HybridClock(RandomGenerator random) {
        this.random = random;
    }

    /** Sets who tells this node's current position, for each {@link #touch}. */
    public void setPosition(Supplier<Position> position) {
        this.position = position;
    }

    /** The milliseconds of a timestamp, for differences: no wall clock need ever have shown them. */
    public static long millis(long timestamp) {
        return timestamp >>> FRACTION_BITS;
    }

    /** The highest timestamp issued or received. */
    public long last() {
        return last;
    }

    /** What the clock shows, without issuing a timestamp. It never goes back. */
    public long at(Now now) {
        long continued = anchor == 0 ? 0 : plus(anchor, Math.max(0, now.nanos() - anchorNanos) / 2);
        long shown = Math.max(last, wall(now, continued));
        if (shown <= continued) {
            return continued;
        }
        anchor = shown;
        anchorNanos = now.nanos();
        return shown;
    }

    /** Issues the next timestamp, above all that were issued or received. */
    public long tick(Now now) {
        last = Math.max(last + 1, at(now));
        return last;
    }

    /**
     * As {@link #tick}, for a touch. Two nodes may touch an entry at the same time, and have to agree on which touch
     * was later. A touch carries no origin that could break a tie, so each member uses only the timestamps that equal
     * its {@link Position} modulo the number of members. A random step makes ties unlikely also while the members
     * disagree about who is alive.
     */
    public long touch(Now now) {
        int step = random.nextInt(MAX_STEP);
        long drawn = tick(now) + step;
        Position own = position.get();
        // With an odd stride, the successor of a first TTL is never another one.
        int stride = own.memberCount() | 1;
        long aligned = drawn + Math.floorMod(own.index() - drawn, stride);
        long next = isFirstTtl(aligned) ? aligned + stride : aligned;
        observe(next);
        return next;
    }

    /**
     * Issues what stands in for a touch when a write keeps the TTL that an entry was created with: the time of that entry, rounded up so
     * that {@link #isFirstTtl} can tell it from a touch. The next {@link #tick} is above it.
     */
    long firstTtl(long timestamp) {
        long marked = asFirstTtl(timestamp);
        observe(marked);
        return marked;
    }

    public static long asFirstTtl(long timestamp) {
        return timestamp | FIRST_TTL_BITS;
    }

    /** The next lower touch, which is a {@linkplain #firstTtl first TTL} only if the given one is. */
    static long touchBefore(long touch) {
        if (isFirstTtl(touch)) {
            return touch - MAX_STEP;
        }
        return isFirstTtl(touch - 1) ? touch - 2 : touch - 1;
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

    /**
     * Advances the clock to a received timestamp, if that is higher. Call this for every message of a member, and
     * before merging what any other sender knows.
     */
    public void observe(long timestamp) {
        last = Math.max(last, timestamp);
    }

    /**
     * Another member's wall clock showed this when it sent a message. The message was on its way for a while, so the clock is never taken for faster than it is.
     *
     * @param timestamp what {@link #at} returned there. Where it follows no other clock, it has the fraction of the millisecond
     */
    public void observeWall(Now now, long wallMillis, long timestamp) {
        witnessMillis = wallMillis;
        witnessNanos = now.nanos();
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

    /** The fastest wall clock. If this node's has jumped far ahead, and a member contradicts it, that member's. */
    private long wall(Now now, long continued) {
        if (witnessMillis != 0 && now.wallMillis() - (continued >>> FRACTION_BITS) > MAX_AHEAD_MILLIS) {
            long sinceNanos = now.nanos() - witnessNanos;
            long witnessed = witnessMillis + sinceNanos / MILLI_NANOS;
            if (sinceNanos < WITNESS_NANOS && now.wallMillis() - witnessed > MAX_AHEAD_MILLIS) {
                return witnessed << FRACTION_BITS;
            }
        }
        return timestamp(now.wallMillis(), now.wallNanos() + Math.max(aheadNanos, aheadBeforeNanos));
    }

    private static long plus(long timestamp, long nanos) {
        long fraction = Math.min(timestamp & (1 << FRACTION_BITS) - 1, (1 << USED_BITS) - 1);
        long later = timestamp(timestamp >>> FRACTION_BITS, (fraction * MILLI_NANOS >> USED_BITS) + nanos);
        return Math.max(timestamp, later);
    }

    private static long timestamp(long millis, long nanos) {
        return (millis + nanos / MILLI_NANOS << FRACTION_BITS) + (nanos % MILLI_NANOS << USED_BITS) / MILLI_NANOS;
    }
}
