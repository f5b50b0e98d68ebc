package io.grapevine.types;

/**
 * How much one command or patch writes to documents. All of it is written under the node's lock, so the limits decide how long other clients wait. Immutable.
 *
 * <p>A value counts once for each place that it is written to. Each method throws an {@link IllegalArgumentException} that names the limit, if the sum exceeds
 * it.
 */
public final class DocumentBudget {

    /** The most bytes of names, strings and numbers. No document is larger. */
    private static final long MAX_BYTES = 64 << 20;

    public static final DocumentBudget UNUSED = within(Json.MAX_VALUES, MAX_BYTES);

    private final long maxValues;
    private final long maxBytes;
    private final long values;
    private final long bytes;

    private DocumentBudget(long maxValues, long maxBytes, long values, long bytes) {
        this.maxValues = maxValues;
        this.maxBytes = maxBytes;
        this.values = values;
        this.bytes = bytes;
    }

    /** An unused budget with these limits, where they are lower than the usual ones. */
    public static DocumentBudget within(long maxValues, long maxBytes) {
        return new DocumentBudget(Math.min(Json.MAX_VALUES, maxValues), Math.min(MAX_BYTES, maxBytes), 0, 0);
    }

    /** Adds a value that is written to so many places. */
    public DocumentBudget plus(Json value, int places) {
        return plus((long) places * value.valueCount(), places * value.textBytes());
    }

    /** Adds values with so many bytes in all. */
    public DocumentBudget plus(long moreValues, long moreBytes) {
        if (values + moreValues > maxValues) {
            throw new IllegalArgumentException("the command would write at least " + (values + moreValues) + " JSON values; allowed: at most "
                    + maxValues + " at once");
        }
        if (bytes + moreBytes > maxBytes) {
            throw new IllegalArgumentException("the command would write at least " + (bytes + moreBytes) + " bytes of JSON; allowed: at most " + maxBytes
                    + " at once");
        }
        return new DocumentBudget(maxValues, maxBytes, values + moreValues, bytes + moreBytes);
    }
}
