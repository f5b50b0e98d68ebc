package io.grapevine.node.atomic;

import org.jspecify.annotations.Nullable;

/**
 * How an operation ended.
 *
 * @param entry the key after the operation; null if it does not exist
 * @param lock the lock after the operation; null if nobody holds it
 * @param created whether the operation wrote a key that did not exist
 */
public record Outcome(Status status, @Nullable AtomicEntry entry, @Nullable LockEntry lock, boolean created) {

    /** The ways in which an operation ends. */
    public enum Status {
        DONE,
        /** There is no such key, or the lock is not held with this token. Nothing was changed. */
        NOT_FOUND,
        /** The condition does not hold, or somebody else holds the lock. Nothing was changed. */
        CONDITION_FAILED,
        /** The value is not a whole number, or the sum would not fit in 64 bits. Nothing was changed. */
        NOT_A_NUMBER,
        /** There is no room for the key or the lock. Nothing was changed. */
        FULL,
        /** The operation was not done, and will not be: no majority of the voters answers. */
        UNAVAILABLE,
        /** Nobody knows: the operation was done, or will still be done, or never. */
        UNKNOWN
    }

    public static final Outcome UNAVAILABLE = new Outcome(Status.UNAVAILABLE, null, null, false);
    public static final Outcome UNKNOWN = new Outcome(Status.UNKNOWN, null, null, false);
    public static final Outcome DONE = new Outcome(Status.DONE, null, null, false);

    public static Outcome of(Status status, @Nullable AtomicEntry entry) {
        return new Outcome(status, entry, null, false);
    }

    public static Outcome of(Status status, @Nullable LockEntry lock) {
        return new Outcome(status, null, lock, false);
    }
}
