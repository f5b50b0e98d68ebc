package io.grapevine.types;

import io.grapevine.base.HeapLimits;

/**
 * How much one command or patch writes to documents. All of it is written under the node's lock, so the limits decide how long other clients wait. Immutable.
 *
 * <p>A value counts once for each place that it is written to. Each method throws an {@link IllegalArgumentException} that names the limit, if the sum exceeds
 * it.
 */
public final class DocumentBudget {

    public static final DocumentBudget UNUSED = new DocumentBudget(0, 0);

    public static final int MAX_VALUES = (int) Math.min(Json.MAX_VALUES, HeapLimits.JSON_VALUES);

    /** The most bytes of names, strings and numbers. */
    private static final long MAX_BYTES = Math.min(64 << 20, HeapLimits.EXPANDED_BYTES);

    private final long values;
    private final long bytes;

    private DocumentBudget(long values, long bytes) {
        this.values = values;
        this.bytes = bytes;
    }

    /** Adds a value that is written to so many places. */
    public DocumentBudget plus(Json value, int places) {
        return plus((long) places * value.valueCount(), places * value.textBytes());
    }

    /** Adds values with so many bytes in all. */
    public DocumentBudget plus(long moreValues, long moreBytes) {
        if (values + moreValues > MAX_VALUES) {
            throw new IllegalArgumentException("the command would write at least " + (values + moreValues) + " JSON values; allowed: at most "
                    + MAX_VALUES + " at once");
        }
        if (bytes + moreBytes > MAX_BYTES) {
            throw new IllegalArgumentException("the command would write at least " + (bytes + moreBytes) + " bytes of JSON; allowed: at most " + MAX_BYTES
                    + " at once");
        }
        return new DocumentBudget(values + moreValues, bytes + moreBytes);
    }
}
