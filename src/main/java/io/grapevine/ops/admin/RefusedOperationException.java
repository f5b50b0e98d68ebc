package io.grapevine.ops.admin;

/** An operation was not carried out. The message tells the operator why, and what to do. */
public final class RefusedOperationException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public enum Category {
        /** What the operation names does not exist. */
        UNKNOWN,
        /** The operation would be wrong in the present state of the cluster. */
        CONFLICT,
        /** The same operation may succeed later, or at another node. */
        UNAVAILABLE
    }

    private final Category category;

    RefusedOperationException(Category category, String message) {
        super(message, null, false, false);
        this.category = category;
    }

    public Category category() {
        return category;
    }
}
