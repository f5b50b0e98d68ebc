package io.grapevine.cache.values;

import io.grapevine.base.Now;
import io.grapevine.crdt.VersionedEntry;
import java.time.Instant;
import java.util.function.Supplier;

/**
 * Converts deadlines of the monotonic clock to Unix time in nanoseconds.
 *
 * <p>The wall clock ticks in milliseconds, so the same deadline would differ a little in each answer if it were computed anew. So
 * the difference of the two clocks is kept until it is off by more than 5 ms. Thread-safe.
 */
public final class UnixTime {

    private static final long TOLERANCE_NANOS = 5_000_000;
    /** More than a millisecond's worth. The clock of a test may stand still. */
    private static final int MAX_LOOKS = 50_000;

    private final Supplier<Now> clock;
    private volatile long offsetNanos;
    private volatile boolean known;

    public UnixTime(Supplier<Now> clock) {
        this.clock = clock;
    }

    /** Converts a deadline. Returns 2^63 - 1 for deadlines after the year 2262 and for {@link VersionedEntry#FOREVER}. */
    public long nanosOf(long deadlineNanos) {
        if (deadlineNanos == VersionedEntry.FOREVER) {
            return Long.MAX_VALUE;
        }
        Now now = clock.get();
        long leftNanos = deadlineNanos - now.nanos();
        long wallNanos = now.nanos() + offset(now);
        return leftNanos > Long.MAX_VALUE - wallNanos ? Long.MAX_VALUE : wallNanos + leftNanos;
    }

    /** Converts the deadline of an entry that expires, whenever that is. */
    public Instant instantOf(long deadlineNanos) {
        Now now = clock.get();
        return Instant.ofEpochSecond(0, now.nanos() + offset(now)).plusNanos(deadlineNanos - now.nanos());
    }

    /** Converts a Unix time in milliseconds to a deadline. */
    long deadlineOf(long unixMillis) {
        return unixMillis * 1_000_000 - offset(clock.get());
    }

    /** What has to be added to the monotonic clock. */
    public long offset() {
        return offset(clock.get());
    }

    private long offset(Now now) {
        long kept = offsetNanos;
        if (!known || Math.abs(difference(now) - kept) > TOLERANCE_NANOS) {
            kept = difference(nextTick(now));
            offsetNanos = kept;
            known = true;
        }
        return kept;
    }

    private static long difference(Now now) {
        return now.wallMillis() * 1_000_000 - now.nanos();
    }

    /** Waits until the wall clock ticks, for a millisecond at most, because only then it is exact. */
    private Now nextTick(Now now) {
        Now next = now;
        for (int i = 0; i < MAX_LOOKS && next.wallMillis() == now.wallMillis(); i++) {
            next = clock.get();
        }
        return next;
    }
}
