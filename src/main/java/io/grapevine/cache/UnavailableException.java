package io.grapevine.cache;

/**
 * A write or a command has not run, and never will: mostly a strong key has no leader, or a node that is catching up
 * lacks the merged key that was to be changed. It is safe to repeat it.
 */
public final class UnavailableException extends IllegalStateException {

    private static final long serialVersionUID = 1L;

    /** @hidden */
    @SuppressWarnings("InvalidBlockTag")
    public UnavailableException(String message) {
        super(message);
    }
}
