package io.grapevine.cache;

/**
 * The deadline of one request for a lock. The request may take several operations: an attempt each time that the lock may be free, and renewals after a slow
 * grant. They share the deadline, so that their timeouts do not add up.
 *
 * @param waitNanos how long the client waits while somebody else holds the lock
 * @param insists whether it also waits that long without a quorum. Its attempts then need only the minimum timeouts
 */
record LockDeadline(long beganNanos, long waitNanos, boolean insists) {

    /** The minimum timeout of an attempt if there is no quorum. */
    private static final long MIN_ABSENT_NANOS = 1_000_000_000L;
    /** The same with a quorum. That is enough for an election, and for voters that are far away. */
    private static final long MIN_ANSWER_NANOS = 4_000_000_000L;
    /** The minimum timeout of a renewal. It is shorter, because a leader has just answered. */
    private static final long MIN_RENEWAL_NANOS = 1_000_000_000L;

    /** How much longer the client waits for a lock that somebody else holds; not positive once that time is over. */
    long waitLeftNanos(long nowNanos) {
        return waitNanos - (nowNanos - beganNanos);
    }

    /** The same locks, with the timeouts of an attempt that begins now. */
    Locks forAttempt(Locks locks, long nowNanos) {
        AtomicCalls calls = locks.calls();
        return locks.withWait(timeoutNanos(insists ? MIN_ABSENT_NANOS : calls.absentNanos(), MIN_ABSENT_NANOS, nowNanos),
                timeoutNanos(insists ? MIN_ANSWER_NANOS : calls.answerNanos(), MIN_ANSWER_NANOS, nowNanos));
    }

    /** The same locks, with the timeouts of a renewal that begins now. */
    Locks forRenewal(Locks locks, long nowNanos) {
        AtomicCalls calls = locks.calls();
        long leftNanos = timeoutNanos(calls.answerNanos(), MIN_RENEWAL_NANOS, nowNanos);
        return locks.withWait(Math.min(calls.absentNanos(), leftNanos), Math.min(calls.answerNanos(), leftNanos));
    }

    /** Whether both the client's wait and the timeout of a single operation are over. */
    boolean hasPassed(Locks locks, long nowNanos) {
        return timeoutNanos(locks.calls().answerNanos(), 0, nowNanos) == 0;
    }

    /** @param singleNanos the timeout that a single operation would have. It counts from the beginning of the request */
    private long timeoutNanos(long singleNanos, long minNanos, long nowNanos) {
        return Math.max(Math.min(singleNanos, minNanos), Math.max(waitNanos, singleNanos) - (nowNanos - beganNanos));
    }
}
