package io.grapevine.cache.values;

import io.grapevine.base.Now;
import io.grapevine.node.TypedCopies;
import io.grapevine.types.HashValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.util.concurrent.TimeUnit;

/**
 * How long the entry of a value lives. If all fields of a hash have deadlines, it ends soon after the last of them. The hash remembers the deadline that it
 * had before, for clients that ask and for the next field without one.
 *
 * @param leftNanos {@code Long.MAX_VALUE} for no deadline. It is longer than the fields live: until then the entry tells other nodes what has expired.
 */
public record ValueLifetime(TypedValue value, long leftNanos) {

    /** The same as {@code WriteOptions.FOREVER}. */
    private static final long FOREVER = Long.MAX_VALUE;

    /**
     * @param write the one that has changed the value
     * @param leftNanos what the entry had left, or gets
     * @param isNew whether a client has just said {@code leftNanos}, so that an earlier deadline is forgotten
     */
    public static ValueLifetime of(TypedValue value, Write write, Now now, long leftNanos, boolean isNew) {
        if (!(value instanceof HashValue hash) || !hash.hasDeadlines()) {
            return new ValueLifetime(value, leftNanos);
        }
        long given = leftNanos == FOREVER ? HashValue.NEVER : now.wallMillis() + TimeUnit.NANOSECONDS.toMillis(leftNanos);
        long own = isNew || hash.keyDeadline() == 0 ? given : hash.keyDeadline();
        long last = hash.lastDeadline();
        return last < own
                ? new ValueLifetime(hash.withKeyDeadline(write, own), TypedCopies.EMPTIED_NANOS + leftNanos(last, now))
                : new ValueLifetime(hash.withKeyDeadline(write, 0), own == given ? leftNanos : leftNanos(own, now));
    }

    private static long leftNanos(long deadline, Now now) {
        return deadline == HashValue.NEVER ? FOREVER : Math.max(1, TimeUnit.MILLISECONDS.toNanos(deadline - now.wallMillis()));
    }
}
