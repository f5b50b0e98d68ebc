package io.grapevine.crdt;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.ValueId;

/**
 * The TTL of one version of a key, with the time at which it was set. {@link TtlMerge} says how those of two versions
 * merge.
 *
 * @param timestamp of the version
 * @param touch {@link Entry#touch}; 0 if the write of the version has set the TTL itself, or if no request has set one
 * @param deadlineNanos on this node's monotonic clock
 */
record Ttl(long timestamp, long touch, long deadlineNanos) {

    /** Two nodes' deadlines for one TTL differ by the delay of a message. More than this is not taken for a delay. */
    static final long MAX_DELAY_NANOS = 1_000_000_000L;

    static Ttl of(Entry entry) {
        return new Ttl(entry.timestamp(), entry.touch(), entry.deadlineNanos());
    }

    static Ttl of(Now now, VersionedEntry version) {
        return new Ttl(version.timestamp(), version.touch(), VersionedEntry.deadlineNanos(now, version.leftNanos()));
    }

    /** Whether a version with this timestamp and touch has kept a TTL that was set before it was written. */
    static boolean isInherited(long timestamp, long touch) {
        return touch != 0 && touch < timestamp;
    }

    /** Identifies the request that set the TTL. A write that keeps the TTL gets this as its touch. */
    long id() {
        return touch == 0 ? HybridClock.asFirstTtl(timestamp) : touch;
    }

    boolean expires() {
        return deadlineNanos != VersionedEntry.FOREVER;
    }

    /** When the TTL of this version of a value was set. Changes to a value without a TTL set nothing. */
    long setAt(ValueId value) {
        if (touch != 0 || expires()) {
            return touch != 0 ? touch : timestamp;
        }
        return value.isExclusive() ? value.firstBegan() : value.began();
    }

    boolean hasExpired(Now now) {
        return expires() && Deadlines.isDue(now.nanos(), deadlineNanos);
    }

    /** Whether a client has touched this version after the TTL of the other one was set. */
    boolean overrides(Ttl other, ValueId otherValue) {
        return !HybridClock.isFirstTtl(touch) && touch > other.setAt(otherValue);
    }

    /** Whether both were set by the same write or touch, and differ only by the delay of a message. */
    boolean isSame(Ttl other) {
        return (touch != 0 || other.touch != 0) && id() == other.id() && endsWith(other);
    }

    /** Whether both deadlines are equal, but for the delay of a message. */
    boolean endsWith(Ttl other) {
        return deadlineNanos == VersionedEntry.FOREVER || other.deadlineNanos == VersionedEntry.FOREVER
                ? deadlineNanos == other.deadlineNanos
                : Math.abs(deadlineNanos - other.deadlineNanos) < MAX_DELAY_NANOS;
    }

    /** This version with the TTL of another one. */
    Ttl adopt(Ttl other) {
        return new Ttl(timestamp, other.touch, other.deadlineNanos);
    }

    /** Another deadline, which other replicas do not learn of. */
    Ttl until(long otherDeadlineNanos) {
        return new Ttl(timestamp, touch, otherDeadlineNanos);
    }

    /**
     * A later deadline that is replicated like a touch. It counts as set just after this one, so it loses to every
     * touch that this node has missed, and it {@linkplain #overrides overrides} nothing.
     */
    Ttl extendTo(long laterDeadlineNanos) {
        return new Ttl(timestamp, extensionId(), laterDeadlineNanos);
    }

    long extensionId() {
        return HybridClock.asFirstTtl(id() + 1);
    }
}
