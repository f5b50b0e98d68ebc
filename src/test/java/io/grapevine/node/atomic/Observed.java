package io.grapevine.node.atomic;

import io.grapevine.base.Bytes;
import io.grapevine.node.atomic.Outcome.Status;

/**
 * An operation as its client saw it.
 *
 * @param endedNanos when the answer came
 */
public record Observed(Operation operation, long beganNanos, long endedNanos, Outcome outcome) {

    /** The value of an entry whose answer shows only the version, as HTTP does when a condition fails. */
    static final Bytes HIDDEN = Bytes.of("(hidden)");
    /** The lock of an answer that does not say who holds it, if anybody does. */
    static final LockEntry HIDDEN_LOCK = new LockEntry(0, 0, 0, Bytes.EMPTY);

    /** Whether it concerns a lock; otherwise a key. */
    public boolean isOfLock() {
        return operation.isOfLock();
    }

    /** Whether the client cannot tell if it was done. It may be done at any time after it began, or never. */
    public boolean isUnknown() {
        return outcome.status() == Status.UNKNOWN;
    }

    /** Whether it was certainly never done, for lack of voters. */
    public boolean isRefused() {
        return outcome.status() == Status.UNAVAILABLE;
    }

    @Override
    public String toString() {
        return beganNanos / 1_000 + "-" + (isUnknown() ? "?" : endedNanos / 1_000) + " " + operation + " -> " + outcome;
    }
}
