package io.grapevine.cache;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How an operation on a lock ended.
 *
 * @param holder who holds the lock after the operation; null if nobody does, or nobody knows
 */
public record LockResult(Status status, @Nullable LockHolder holder) {

    /** The ways in which an operation ends. */
    public enum Status {
        /** The caller has the lock. */
        ACQUIRED,
        /** The caller keeps the lock for another ttl. */
        RENEWED,
        RELEASED,
        /** Somebody holds the lock: the answer to the question who does, or the reason why the caller did not get it. */
        HELD,
        /** Nobody holds the lock, or not with the token of the caller. */
        NOT_HELD,
        /** The memory for atomic keys and locks is full. */
        FULL,
        /** Nothing was changed: no majority of the voters answers, or too many operations wait. */
        UNAVAILABLE,
        /** The outcome is unknown: the change may or may not have been made. {@link Locks#get} tells who holds the lock. */
        UNKNOWN
    }

    /** The holder of a lock that somebody holds. */
    public LockHolder held() {
        return Objects.requireNonNull(holder, "nobody holds the lock");
    }
}
