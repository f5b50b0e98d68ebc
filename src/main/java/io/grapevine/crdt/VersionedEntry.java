package io.grapevine.crdt;

import io.grapevine.base.ChunkedBytes;
import io.grapevine.base.KeyedHash;
import io.grapevine.base.LargeValue;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.base.VersionContext;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.LargeContent;
import io.grapevine.store.block.LargeDifference;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An entry as it travels between replicas: with its dot, and with the remaining ttl instead of a deadline.
 *
 * <p>The sender computes the remaining ttl when it writes the bytes. The receiver turns it into a deadline on its own
 * monotonic clock (docs/CONCEPTS.md, "Expiry").
 */
public sealed class VersionedEntry implements Version permits TouchedVersion {

    /** The ttl of an entry that never expires. */
    public static final long FOREVER = Long.MAX_VALUE;

    /** The longest ttl in nanoseconds, about 290 years: the distance between a deadline and any reading of the clock then fits into a long. */
    public static final long MAX_LEFT_NANOS = Long.MAX_VALUE - (1L << 56);

    private final Dot dot;
    private final long timestamp;
    private final long leftNanos;
    /** As in {@link Entry}. {@link #hold} replaces it, before others get this object. */
    private Object content;
    /** What {@link #wholeBlock} has returned for a large value. */
    private byte @Nullable [] whole;
    /** What {@link #encodedLength} has returned. */
    private int encodedLength;
    /** What {@link #keyHash} has returned. */
    private long keyHash;
    private @Nullable VersionContext context;

    /**
     * @param timestamp the hybrid logical timestamp, which together with the dot is the rank
     * @param leftNanos the remaining ttl, at least 0, or {@link #FOREVER}
     * @param content a block in the format of {@link EntryBlock}, or a {@link LargeContent}; shared, not copied
     */
    public VersionedEntry(Dot dot, long timestamp, long leftNanos, Object content) {
        if (leftNanos < 0) {
            throw new IllegalArgumentException("a remaining ttl is at least 0 ns, not " + leftNanos);
        }
        this.dot = dot;
        this.timestamp = timestamp;
        this.leftNanos = leftNanos;
        this.content = content;
    }

    /**
     * As the constructor, for an entry that may have been touched.
     *
     * @param touch {@link Entry#touch}
     */
    public static VersionedEntry of(Dot dot, long timestamp, long touch, long leftNanos, Object content) {
        return touch == 0 ? new VersionedEntry(dot, timestamp, leftNanos, content)
                : new TouchedVersion(dot, timestamp, touch, 0, leftNanos, content);
    }

    /** This entry with a {@link #creation}, which only an entry with a touch can have. 0 changes nothing. */
    public VersionedEntry createdAt(long creation) {
        return creation == 0 || touch() == 0 ? this
                : new TouchedVersion(dot, timestamp, touch(), creation, leftNanos, content);
    }

    /**
     * Makes an entry out of one that it has replaced.
     *
     * @return null if this is not the difference between the two
     */
    public static @Nullable VersionedEntry of(Dot dot, long timestamp, long touch, long leftNanos, LargeDifference difference, EntryBlock earlier) {
        LargeContent content = difference.apply(earlier);
        return content == null ? null : of(dot, timestamp, touch, leftNanos, content);
    }

    /** This entry with another time left. */
    VersionedEntry withLeft(long otherLeftNanos) {
        return withTouch(touch(), otherLeftNanos);
    }

    /** This entry as it is after a touch. */
    public VersionedEntry withTouch(long otherTouch, long otherLeftNanos) {
        return of(dot, timestamp, otherTouch, otherLeftNanos, content).createdAt(creation());
    }

    /** This entry with a large value that was read from it. */
    VersionedEntry holding(LargeValue large) {
        return of(dot, timestamp, touch(), leftNanos, withoutBytes(large));
    }

    /** Takes a large value that was read from the block into its place. */
    void hold(LargeValue large) {
        content = withoutBytes(large);
    }

    private LargeContent withoutBytes(LargeValue large) {
        return new LargeContent(Arrays.copyOf(head(), valueOffset()), large);
    }

    /** The hash by which the entry is found. Remembered, because it is needed before the merge, and then again. */
    long keyHash(KeyedHash by) {
        if (keyHash == 0) {
            keyHash = EntryKind.hash(by, head(), HEADER_BYTES, keyLength());
        }
        return keyHash;
    }

    /** What an {@link Entry} of this version holds. */
    public Object content() {
        return content;
    }

    /** The deadline, on this node's monotonic clock, of an entry that has so much time left; {@link #FOREVER} if it never expires. */
    public static long deadlineNanos(Now now, long leftNanos) {
        if (leftNanos == FOREVER) {
            return FOREVER;
        }
        long deadline = now.nanos() + Math.min(leftNanos, MAX_LEFT_NANOS);
        return deadline == FOREVER ? deadline - 1 : deadline;
    }

    /** The inverse of {@link #deadlineNanos}: the time until a deadline, and 0 once it has passed. */
    public static long nanosUntil(long deadlineNanos, long nowNanos) {
        return deadlineNanos == FOREVER ? FOREVER : Math.max(0, deadlineNanos - nowNanos);
    }

    /** The TTL that is left after a message has waited on this node. */
    public static long leftAfter(long leftNanos, long waitedNanos) {
        return leftNanos == FOREVER ? FOREVER : Math.max(0, leftNanos - waitedNanos);
    }

    public Dot dot() {
        return dot;
    }

    @Override
    public Origin origin() {
        return dot.origin();
    }

    @Override
    public long timestamp() {
        return timestamp;
    }

    @Override
    public @Nullable VersionContext context(CopyReader reader) {
        if (context == null && kind() == EntryKind.TYPED) {
            context = reader.contextOf(this);
        }
        return context;
    }

    /** As {@link Entry#touch}. */
    public long touch() {
        return 0;
    }

    @Override
    public long creation() {
        return 0;
    }

    public long leftNanos() {
        return leftNanos;
    }

    @Override
    public Object storedBlock() {
        return content instanceof LargeContent large ? large.head() : content;
    }

    @Override
    public byte[] head() {
        return content instanceof byte[] block ? block : ChunkedBytes.prefix(storedBlock());
    }

    @Override
    public @Nullable LargeValue largeValue() {
        return content instanceof LargeContent large ? large.value() : null;
    }

    /** Remembers the block, because a message is measured before it is written. */
    @Override
    public byte[] wholeBlock() {
        byte[] known = whole;
        if (known == null) {
            known = Version.super.wholeBlock();
            whole = known;
        }
        return known;
    }

    /** The length of {@link #wholeBlock}. For a large value, the first call takes as long, but needs no memory. */
    public int encodedLength() {
        LargeValue large = largeValue();
        if (large != null && encodedLength == 0) {
            int[] length = {blockLength()};
            large.encodeInPieces((piece, count) -> length[0] = Math.addExact(length[0], count));
            encodedLength = length[0];
        }
        return large == null ? blockLength() : encodedLength;
    }

    /** Dot and timestamp. Keys and values must not get into logs. */
    @Override
    public String toString() {
        return dot + "@" + timestamp;
    }
}
