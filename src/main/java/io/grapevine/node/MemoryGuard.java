package io.grapevine.node;

import io.grapevine.base.CacheFullException;
import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.EntryBlock;
import io.grapevine.crdt.Key;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.StrongEntries;
import io.grapevine.replication.EvictionMode;
import io.grapevine.replication.ReplicationSettings;
import io.grapevine.types.TypedValue;
import java.util.List;

/**
 * Refuses writes of clients that need more room, while a cache that evicts nothing is full. As in Redis, that is decided before each command, so the last write
 * that is accepted may pass the limit.
 *
 * <p>The commands of a leader on strong keys are judged in the same way by the share of those keys, whatever the cache does with merged ones.
 *
 * <p>A command that has written something is not stopped halfway, unless it takes the cache past its hard limit.
 */
public final class MemoryGuard {

    /** What the present command may do. */
    private enum Permit {
        /** The cache has room, or the command has written already: anything, up to the hard limit. */
        GROW,
        /** Only what needs no more room. */
        SHRINK,
        /** Anything. */
        UNLIMITED
    }

    private final OrMap map;
    private volatile boolean isOn;
    private volatile boolean evictsTtlFirst;
    private volatile long maxBytes;
    private long hardLimitBytes;
    private Permit permit = Permit.GROW;
    private long writeCountAtStart;
    private long refusedCount;
    private boolean evictsStrong;

    MemoryGuard(OrMap map, long maxBytes, EvictionMode mode) {
        this.map = map;
        setLimit(maxBytes, mode);
    }

    /** For callers that hold the node's lock. */
    void setLimit(long bytes, EvictionMode mode) {
        isOn = mode == EvictionMode.NONE;
        evictsTtlFirst = mode == EvictionMode.TTL_FIRST;
        maxBytes = bytes;
        hardLimitBytes = ReplicationSettings.hardLimitBytes(bytes);
        map.strong().setCacheBytes(bytes);
    }

    // ---- thread-safe

    /** {@code cache.maxBytes}. */
    long maxBytes() {
        return maxBytes;
    }

    boolean evictsTtlFirst() {
        return evictsTtlFirst;
    }

    /** Whether writes are ever refused. */
    public boolean isOn() {
        return isOn;
    }

    /** Whether writes are refused now. Messages do not count: they are evicted. */
    public boolean isFull() {
        return isOn && usedBytes() > maxBytes;
    }

    /** The refusal of a write. */
    public CacheFullException refusal() {
        return new CacheFullException("the entries take " + map.liveBytes() + " bytes, cache.maxBytes is " + maxBytes
                + ", and cache.evictionPolicy is noeviction: remove keys, or raise cache.maxBytes");
    }

    private long usedBytes() {
        return map.liveBytes() - map.messageBytes();
    }

    // ---- for callers that hold the node's lock

    /** Sets whether the leader evicts strong keys instead of refusing writes to them. */
    public void setStrongEviction(boolean evicts) {
        evictsStrong = evicts;
    }

    /** As {@link #isOn}, for the present command. */
    public boolean isOnForCommand() {
        return isOn || guardsStrong();
    }

    /** As {@link #isFull}, for the present command. */
    public boolean isFullForCommand() {
        return isFull() || guardsStrong() && map.strong().isFull();
    }

    private boolean guardsStrong() {
        return map.strong().isWritable() && !evictsStrong;
    }

    private boolean isPastHardLimit() {
        StrongEntries strong = map.strong();
        return isOn && usedBytes() > hardLimitBytes || guardsStrong() && strong.bytes() - strong.maxBytes() > hardLimitBytes - maxBytes;
    }

    /** The next writes are those of another command. */
    public void onCommand() {
        if (isOnForCommand()) {
            permit = isFullForCommand() ? Permit.SHRINK : Permit.GROW;
            writeCountAtStart = writeCount();
        }
    }

    /** Runs a command that has been checked as a whole, or that only moves or removes data: none of its writes is refused. */
    public void allowAllIn(Runnable part) {
        Permit before = permit;
        permit = Permit.UNLIMITED;
        try {
            part.run();
        } finally {
            permit = before;
        }
    }

    /** Whether the present command may only make writes that need no more room. */
    public boolean mustShrink() {
        return isOnForCommand() && switch (permit) {
            case GROW -> isPastHardLimit() && writeCount() != writeCountAtStart;
            case SHRINK -> isPastHardLimit() || writeCount() == writeCountAtStart;
            case UNLIMITED -> false;
        };
    }

    long refusedCount() {
        return refusedCount;
    }

    /** Checks a write of a plain value. To be called if it {@link #mustShrink}. */
    void checkPlain(Now now, Key key, long valueBytes) {
        Entry old = map.peek(key, now.nanos());
        refuseIf(old == null || valueBytes > old.valueLength());
    }

    /** The same for a local entry, which takes room beside the shared one. */
    void checkLocal(Now now, Key key, long valueBytes) {
        Entry old = map.local(key, now.nanos());
        refuseIf(old == null || valueBytes > old.valueLength());
    }

    /**
     * Checks a write of a value that merges. To be called if it {@link #mustShrink}. A removal of elements passes even if it takes some bytes to remember it.
     *
     * @param before the entries that it replaces
     */
    void checkTyped(List<Entry> before, TypedValue after) {
        if (after.isEmpty()) {
            return;
        }
        refuseIf(before.isEmpty());
        if (before.get(0).isPlainValue() || TypedCopies.typeOf(before.get(0)) != after.type()) {
            refuseIf(after.mostEncodedBytes() > before.stream().mapToLong(EntryBlock::valueLength).sum());
        } else {
            TypedValue old = TypedCopies.merge(before);
            refuseIf(after.size() >= old.size() && after.weightBytes() > old.weightBytes());
        }
    }

    void refuseIf(boolean grows) {
        if (grows) {
            refusedCount++;
            throw refusal();
        }
    }

    private long writeCount() {
        return map.putCount() + map.removeCount() + map.strong().writeCount();
    }
}
