package io.grapevine.base;

import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable value of many parts, which the map holds as it is and not as bytes. A change makes another value that shares most of its memory with this one.
 * So neither a change nor telling other nodes of it costs as much as the whole value.
 */
public interface LargeValue {

    /** A hash over all that the value contains. Equal values have equal hashes, whatever their history is. */
    long contentHash();

    /** The same, computed from all parts of the value as they are in memory now. It differs if something has changed them. Takes time for the whole value. */
    long computedHash();

    /** About how much memory the value takes, the same on all nodes. */
    long weightBytes();

    /** Estimates how much of {@link #weightBytes} is in parts that another value has, too. Looks at a sample of the parts, the same on all nodes. */
    long sharedBytes(LargeValue other);

    /** Writes the whole value. Equal values have equal bytes. */
    byte[] encode();

    /** As {@link #encode}, in one array that begins with other bytes. */
    byte[] encodeAfter(byte[] head);

    /**
     * As {@link #encode}, without memory for the whole value.
     *
     * @param pieces gets an array, which it must not keep, and how many bytes at its start are the next piece
     */
    void encodeInPieces(ObjIntConsumer<byte[]> pieces);

    /** How many parts the value has. */
    int partCount();

    /**
     * Finds what was changed since an earlier version. If this value was made out of that one, it takes time for the changes only.
     *
     * @return bytes for {@link #changed}; null if they would be more than {@code mostBytes}, or if this is no later version of the other value
     */
    byte @Nullable [] changesSince(LargeValue earlier, int mostBytes);

    /**
     * As {@link #changesSince}, in a form that is short even if the changed parts are long. Returns null also if that
     * form has no advantage.
     */
    byte @Nullable [] patchSince(LargeValue earlier, int mostBytes);

    /** The memory that this version shares with no other one, however little was changed. */
    long unsharedBytes();

    /**
     * Makes a later version out of this one.
     *
     * @param changes what {@link #changesSince} has returned for this version. The caller compares the {@link #contentHash}.
     * @return null if these are no such changes
     */
    @Nullable LargeValue changed(byte[] changes);

    /**
     * How much was changed since an earlier version, in the bytes of {@link #weightBytes}: at least what the two values do not share. Takes no time. It counts only if
     * somebody had asked for that weight before the changes, as the map does.
     *
     * @return {@link Long#MAX_VALUE} if this is no later version of the other value
     */
    long changedBytesSince(@Nullable LargeValue earlier);

    /** What all parts weighed that were ever added or removed, here and in the values that this one was made out of. Otherwise as {@link #changedBytesSince}. */
    long changedBytes();

    /** Whether this value contains all that was written to another one, so that the two differ by later writes only. Does not look at the parts. */
    boolean containsWritesOf(@Nullable LargeValue other);

    /** Computes what else the first reader would have to wait for. Later values that are made out of this one have it, too. */
    void prepare();

    /** Returns an equal value that shares memory with another one where both are equal, so that comparing and merging the two takes time for the rest only. */
    LargeValue sharing(LargeValue other);
}
