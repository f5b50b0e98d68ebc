package io.grapevine.node.atomic;

import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Release;
import io.grapevine.node.atomic.Operation.Renew;
import io.grapevine.node.atomic.Outcome.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Checks that no two clients hold a lock at the same time, if each counts its ttl from the moment when it asked. */
public final class LeaseCheck {

    private record Lease(long token, long fromNanos, long untilNanos) {}

    private LeaseCheck() {}

    public static @Nullable String violation(List<Observed> history) {
        List<Lease> leases = new ArrayList<>();
        for (Observed one : history) {
            LockEntry lock = one.outcome().lock();
            if (lock != null && one.outcome().status() == Status.DONE && (one.operation() instanceof Acquire || one.operation() instanceof Renew)) {
                long until = one.beganNanos() + TimeUnit.MILLISECONDS.toNanos(lock.ttlMillis());
                leases.add(new Lease(lock.token(), one.endedNanos(), Math.min(until, released(history, lock.token()))));
            }
        }
        for (Lease one : leases) {
            for (Lease other : leases) {
                if (one.token < other.token && one.fromNanos < other.untilNanos && other.fromNanos < one.untilNanos) {
                    return "held twice: " + one + " and " + other;
                }
            }
        }
        return null;
    }

    /** When a client gave the lock back: it does not count on it from the moment when it asked for that. */
    private static long released(List<Observed> history, long token) {
        return history.stream().filter(one -> one.operation() instanceof Release release && release.token() == token)
                .mapToLong(Observed::beganNanos).min().orElse(Long.MAX_VALUE);
    }
}
