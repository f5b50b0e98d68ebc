package io.grapevine.cache.values;

import io.grapevine.types.HashValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.util.concurrent.TimeUnit;

/**
 * A value that is to be written, and the TTL of its entry.
 *
 * <p>Build d1f46f1d and earlier ones let the entry of a hash end soon after its last field, and record the key's own
 * deadline in a hidden field. A concurrent touch could not change that field. So the next write moves the deadline back
 * to the entry.
 *
 * @param leftNanos {@code Long.MAX_VALUE} for no deadline
 */
public record ValueLifetime(TypedValue value, long leftNanos) {

    /** The same as {@code WriteOptions.FOREVER}. */
    private static final long FOREVER = Long.MAX_VALUE;

    /**
     * @param write the one that has changed the value
     * @param leftNanos what the entry had left, or gets
     * @param isNew whether a client has just said {@code leftNanos}, so that an earlier deadline is forgotten
     */
    public static ValueLifetime of(TypedValue value, Write write, long leftNanos, boolean isNew) {
        if (!(value instanceof HashValue hash) || hash.keyDeadline() == 0) {
            return new ValueLifetime(value, leftNanos);
        }
        long ownNanos = isNew ? leftNanos : leftNanos(hash.keyDeadline(), write.wallMillis());
        return new ValueLifetime(hash.withKeyDeadline(write, 0), ownNanos);
    }

    private static long leftNanos(long deadline, long nowMillis) {
        return deadline == HashValue.NEVER ? FOREVER : Math.max(1, TimeUnit.MILLISECONDS.toNanos(deadline - nowMillis));
    }
}
