package io.grapevine.types;

/** Reports a write that the value does not allow. The value is unchanged, and the message is meant for the user. */
public final class RefusedWriteException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    /** Why a write is refused. */
    public enum Why {
        /** The present value is not an integer, or not a number. */
        NOT_A_NUMBER,
        /** The present value does not have the bytes of a HyperLogLog. */
        NOT_A_HYPERLOGLOG,
        /** It begins like one, and goes on otherwise. */
        DAMAGED_HYPERLOGLOG,
        /** The result would be out of range. */
        OVERFLOW,
        /** The document would have too many objects and arrays in each other. */
        TOO_DEEP,
        /** Not reported any more. It remains for programs that refer to it. */
        TOO_MANY_WRITERS
    }

    private final Why why;

    RefusedWriteException(Why why, String message) {
        super(message);
        this.why = why;
    }

    public Why why() {
        return why;
    }
}
