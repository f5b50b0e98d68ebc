package io.grapevine.caspaxos;

import io.grapevine.atomic.Bytes;
import io.grapevine.atomic.LockEntry;
import io.grapevine.atomic.Operation.Acquire;
import io.grapevine.atomic.Operations;
import io.grapevine.atomic.Outcome;
import io.grapevine.atomic.Outcome.Status;
import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Finds out which locks have expired. No clock of another node is trusted: a lock has expired for this node once it has seen the same
 * renewal for the whole ttl, by its own monotonic clock.
 *
 * <p>The watch begins when a client of this node does not get the lock.
 */
final class LockWatch {

    /** The most locks that are watched. Past it, the longest watched is forgotten, and its watch begins again. */
    static final int MAX_LOCKS = 4_096;

    private record WatchedLock(long renewal, long expiryNanos) {}

    private final Map<Bytes, WatchedLock> watched = new LinkedHashMap<>();

    /** Begins all watches again. */
    void clear() {
        watched.clear();
    }

    /** The renewal of a lock that has expired; 0 if there is none. */
    long expired(Now now, Bytes name) {
        WatchedLock lock = watched.get(name);
        return lock != null && Deadlines.isDue(now.nanos(), lock.expiryNanos) ? lock.renewal : 0;
    }

    void onOutcome(Now now, Acquire asked, Outcome outcome) {
        LockEntry held = outcome.lock();
        if (outcome.status() != Status.CONDITION_FAILED || held == null) {
            return;
        }
        WatchedLock before = watched.get(asked.key());
        if (before != null && before.renewal == held.renewal()) {
            return;
        }
        if (before == null && watched.size() >= MAX_LOCKS) {
            watched.remove(watched.keySet().iterator().next());
        }
        watched.put(asked.key(), new WatchedLock(held.renewal(), Deadlines.after(now.nanos(), Operations.lifetimeNanos(held.ttlMillis()))));
    }
}
