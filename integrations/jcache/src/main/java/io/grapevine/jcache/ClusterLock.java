package io.grapevine.jcache;

import io.grapevine.cache.Acks;
import io.grapevine.cache.Cache;
import io.grapevine.cache.HeldLock;
import io.grapevine.cache.WriteResult;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import javax.cache.CacheException;
import org.jspecify.annotations.Nullable;

/** Keeps other nodes from changing an entry that this one looks at and then changes. There is one only for strong keys, and where the config names voters. Used by one thread. */
final class ClusterLock {

    /** How long others wait for the lock if this node is killed. */
    private static final Duration TTL = Duration.ofSeconds(10);
    private static final Duration WAIT = Duration.ofSeconds(30);
    /** Long enough for the members to find out that one of them is dead. */
    private static final Duration LONGEST_SPREAD = Duration.ofSeconds(30);
    private static final long PAUSE_NANOS = 1_000_000;

    private static final RareLog LOG = new RareLog(ClusterLock.class);

    private final Cache store;
    private final String id;
    private final HeldLock held;
    private @Nullable WriteResult last;

    private ClusterLock(Cache store, String id, HeldLock held) {
        this.store = store;
        this.id = id;
        this.held = held;
    }

    /** @throws CacheException if others keep the lock, or no majority of the voters answers */
    static ClusterLock take(Cache store, String id) {
        HeldLock held = store.locks().tryLock(id, TTL, WAIT);
        if (held == null) {
            throw new CacheException(id + " was not changed: others kept it locked for " + WAIT.toSeconds() + " s, or no majority of the voters answers");
        }
        return new ClusterLock(store, id, held);
    }

    void onWrite(WriteResult written) {
        last = written.isDone() ? written : last;
    }

    /** Releases the lock when all living members have what was written: the next one to have it reads its own memory. */
    void release() {
        try {
            if (last != null) {
                awaitMembers(last);
            }
        } finally {
            held.release();
        }
    }

    private void awaitMembers(WriteResult written) {
        long endNanos = System.nanoTime() + LONGEST_SPREAD.toNanos();
        // Only so many writes are waited for at a time. The others ask again.
        while (!store.acks(written, Acks.LIVING, LONGEST_SPREAD).toCompletableFuture().join().isReached()) {
            if (System.nanoTime() - endNanos > 0) {
                LOG.warn("Not all members have answered within {} that they have {}; they will get it", LONGEST_SPREAD, id);
                return;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
