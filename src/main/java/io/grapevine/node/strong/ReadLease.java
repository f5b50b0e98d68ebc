package io.grapevine.node.strong;

import io.grapevine.crdt.Entry;
import io.grapevine.store.KeyIndex;
import io.grapevine.store.block.Key;

/**
 * The time during which any thread of the leader may answer reads of strong keys from the committed entries, because no other node can be the leader. Thread-safe,
 * and takes no lock.
 *
 * <p>A read that is allowed takes effect between that check and its look at the entry. At the check, the committed entries had every write that was answered, and
 * they only advance. So the read stays correct if the lease ends before it has looked.
 */
public final class ReadLease {

    private static final long NONE = Long.MIN_VALUE;

    private final KeyIndex<Entry> keys;
    private final UncommittedWrites uncommitted;
    private volatile long endNanos = NONE;

    ReadLease(KeyIndex<Entry> keys, UncommittedWrites uncommitted) {
        this.keys = keys;
        this.uncommitted = uncommitted;
    }

    /** @param untilNanos on the node's monotonic clock */
    public void grant(long untilNanos) {
        endNanos = untilNanos;
    }

    public void revoke() {
        endNanos = NONE;
    }

    /** Whether this node has had a lease since it last lost the lead. It may have run out. */
    public boolean isGranted() {
        return endNanos != NONE;
    }

    /**
     * Whether a strong key may be read at this time. A key with an uncommitted write has to wait, because a record becomes visible one key after the other. So
     * does one whose ttl has run out, because clients hear of an expiry only when it is committed.
     */
    public boolean allows(Key key, long nowNanos) {
        long end = endNanos;
        return end != NONE && end - nowNanos > 0
                // A merged entry may be left from before its prefix became strong.
                && keys.findAll(key.hash(), entry -> !entry.isStrong() || entry.isExpired(nowNanos)).isEmpty()
                && !uncommitted.has(key)
                // A rollback between the two looks revokes the lease first.
                && endNanos == end;
    }
}
