package io.grapevine.cache;

import org.jspecify.annotations.Nullable;

/** How an operation on an atomic key ended. */
public final class AtomicResult {

    /** The ways in which an operation ends. */
    public enum Status {
        /** The key was read. */
        FOUND,
        /** A value was written under a key that did not exist. */
        CREATED,
        /** The value replaced another one. */
        REPLACED,
        REMOVED,
        /** The key does not exist, so there was nothing to read or to remove. */
        NOT_FOUND,
        /** Nothing was changed, because the condition did not hold. */
        PRECONDITION_FAILED,
        /** Nothing was added, because the value is not a whole number, or the sum would not fit in 64 bits. */
        NOT_A_NUMBER,
        /** Nothing was written, because there is no room: all atomic keys and locks share 64 MiB. */
        FULL,
        /** The operation was not done, and never will be: no majority of the voters answers, or too many operations wait. */
        UNAVAILABLE,
        /** Nobody knows whether the change was made, or will still be made. Read the key before you try again. */
        UNKNOWN
    }

    private final Status status;
    private final @Nullable AtomicValue current;

    AtomicResult(Status status, @Nullable AtomicValue current) {
        this.status = status;
        this.current = current;
    }

    public Status status() {
        return status;
    }

    /** Whether the operation did what it was asked for: the value was read, written or removed. */
    public boolean isDone() {
        return switch (status) {
            case FOUND, CREATED, REPLACED, REMOVED -> true;
            case NOT_FOUND, PRECONDITION_FAILED, NOT_A_NUMBER, FULL, UNAVAILABLE, UNKNOWN -> false;
        };
    }

    /** Whether the voters answered, so that {@link #current} is known. */
    public boolean isKnown() {
        return status != Status.UNAVAILABLE && status != Status.UNKNOWN;
    }

    /**
     * What the key held after the operation; null if it does not exist.
     *
     * @throws IllegalStateException if nobody knows: the status is {@code UNAVAILABLE} or {@code UNKNOWN}
     */
    public @Nullable AtomicValue current() {
        if (!isKnown()) {
            throw new IllegalStateException("the voters did not answer (" + status + "), so nobody knows what the key holds");
        }
        return current;
    }

    @Override
    public String toString() {
        return current == null ? status.toString() : status + " " + current;
    }
}
