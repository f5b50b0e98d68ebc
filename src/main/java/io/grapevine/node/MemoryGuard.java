package io.grapevine.node;

import io.grapevine.base.CacheFullException;
import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.replication.common.EvictionMode;
import io.grapevine.replication.common.ReplicationSettings;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.Key;
import io.grapevine.types.TypedValue;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Refuses writes of clients that need more room, while a cache that evicts nothing is full. As in Redis, that is decided before each command, so the last write
 * that is accepted may pass the limit.
 *
 * <p>The commands of a leader on strong keys are judged in the same way by the share of those keys once none of them may be evicted, and by
 * the room on the voters' disks. Nothing is evicted for a disk, because other files may have filled it.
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
    private final Seams seams;
    private final Supplier<List<String>> absentNames;
    private BooleanSupplier hasFieldTtls = () -> false;
    private volatile boolean isOn;
    private volatile boolean evictsTtlFirst;
    private volatile long maxBytes;
    private long hardLimitBytes;
    private Permit permit = Permit.GROW;
    private long writeCountAtStart;
    private long refusedCount;

    MemoryGuard(OrMap map, Seams seams, Supplier<List<String>> absentNames, long maxBytes,
            EvictionMode mode) {
        this.map = map;
        this.absentNames = absentNames;
        this.seams = seams;
        setLimit(maxBytes, mode);
    }

    /** For callers that hold the node's lock. */
    void setLimit(long bytes, EvictionMode mode) {
        isOn = mode == EvictionMode.NONE;
        evictsTtlFirst = mode == EvictionMode.TTL_FIRST;
        maxBytes = bytes;
        hardLimitBytes = ReplicationSettings.hardLimitBytes(bytes);
        seams.strong.setCacheBytes(bytes);
    }

    /** @param check whether any hash has fields with deadlines; thread-safe. Set before other threads get the guard */
    void setHasFieldTtls(BooleanSupplier check) {
        hasFieldTtls = check;
    }

    // ---- thread-safe

    /** {@code cache.maxBytes}. */
    public long maxBytes() {
        return maxBytes;
    }

    /** Whether entries without a ttl are evicted only when no others are left. */
    public boolean evictsTtlFirst() {
        return evictsTtlFirst;
    }

    /** Whether writes are ever refused. */
    public boolean isOn() {
        return isOn;
    }

    /** Whether writes are refused now. Messages do not count, because they are evicted, nor do expired entries. */
    public boolean isFull() {
        return isOn && usedBytes() > maxBytes && !map.expiry().isMakingRoom();
    }

    /** The refusal of a write. */
    public CacheFullException refusal() {
        String message = "the entries take " + map.counts().liveBytes() + " bytes, cache.maxBytes is " + maxBytes
                + ", and cache.evictionPolicy is noeviction: remove keys, or raise cache.maxBytes";
        return !countsDataForAbsentMember() ? new CacheFullException(message)
                : CacheFullException.dueToAbsentMember(message + ". " + describeAbsence() + " " + absenceAdvice());
    }

    /** Whether expired values take memory because a member is absent that this node knows by name. */
    public boolean retainsForAbsentMember() {
        return map.expiry().retained().bytes() > 0 && !absentNames.get().isEmpty();
    }

    /** Whether expired values or hash fields may count towards {@code cache.maxBytes}, because a member is absent. */
    public boolean countsDataForAbsentMember() {
        return map.expiry().retained().chargedBytes() > 0 || hasFieldTtls.getAsBoolean() && !absentNames.get().isEmpty();
    }

    /** A sentence that says for which members this node keeps expired values. */
    public String describeAbsence() {
        List<String> names = absentNames.get();
        String who = names.isEmpty() ? "an absent member" : "the absent member " + String.join(" or ", names);
        long bytes = map.expiry().retained().bytes();
        String what = bytes == 0 ? "Expired hash fields are not freed" : "Expired values take " + bytes + " bytes";
        return what + ", because " + who + " may have renewed them.";
    }

    /** A sentence that says how an operator ends the {@linkplain #describeAbsence absence}. */
    public String absenceAdvice() {
        List<String> names = absentNames.get();
        return names.isEmpty()
                ? "'grapevine doctor' names it."
                : "Start that member. If it is gone for good, run 'grapevine forget " + names.get(0) + "'.";
    }

    private long usedBytes() {
        return map.counts().liveBytes() - map.counts().messageBytes() + map.expiry().retained().chargedBytes();
    }

    // ---- for callers that hold the node's lock

    /** As {@link #isOn}, for the present command. */
    public boolean isOnForCommand() {
        return isOn || seams.strong.isWritable();
    }

    /** As {@link #isFull}, for the present command. */
    public boolean isFullForCommand() {
        return isFull() || seams.strong.excessBytes() > 0 || seams.strong.isDiskFull();
    }

    /** As {@link #refusal}, for the present command. */
    public CacheFullException refusalForCommand() {
        return Objects.requireNonNullElseGet(seams.strong.refusal(), this::refusal);
    }

    private boolean isPastHardLimit() {
        return isOn && usedBytes() + seams.target.addedBytes() > hardLimitBytes
                || seams.strong.excessBytes() > hardLimitBytes - maxBytes;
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
        Entry old = seams.target.peek(now, key);
        refuseIf(old == null || valueBytes > old.valueLength());
    }

    /** The same for a local entry, which takes room beside the shared one. */
    void checkLocal(Now now, Key key, long valueBytes) {
        Entry old = map.locals().get(key, now.nanos());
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
            refuseIf(after.size() >= old.size() && after.mostEncodedBytes() > old.mostEncodedBytes());
        }
    }

    void refuseIf(boolean grows) {
        if (grows) {
            refusedCount += seams.strong.isDiskFull() ? 0 : 1;
            throw refusalForCommand();
        }
    }

    private long writeCount() {
        return map.counts().puts() + map.counts().removes() + seams.strong.writeCount() + seams.target.writeCount();
    }
}
