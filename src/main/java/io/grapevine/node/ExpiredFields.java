package io.grapevine.node;

import io.grapevine.base.Deadlines;
import io.grapevine.base.LongTable;
import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.membership.Membership;
import io.grapevine.replication.expiry.ExpiryRounds;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.Key;
import io.grapevine.types.HashValue;
import io.grapevine.types.TypedValue;
import java.util.List;

/**
 * Frees the memory of expired hash fields. Readers stop seeing a field at its deadline, but it stays in the value until the hash is written. So the node that wrote the hash last
 * writes it again without its expired fields. If that node is gone, the member with the lowest origin does.
 *
 * <p>That write removes the fields on all nodes, so it waits until {@link ExpiryRounds} has confirmed that no other replica has given them a later deadline.
 * For the same reason, a deadline counts here only when it has {@linkplain ClusterClock#surelyPassedMillis surely
 * passed}.
 */
final class ExpiredFields {

    /** The time between two passes over the table. */
    private static final long PASS_NANOS = 250_000_000L;
    private static final long MILLI_NANOS = 1_000_000L;
    private static final long SLICE_NANOS = 1_000_000L;
    private static final int SLOTS_PER_SLICE = 1 << 16;
    /** A slice decodes hashes of about this weight together. */
    private static final int BYTES_PER_SLICE = 128 << 10;
    /** A hash that is left to another node, or to a later time, is looked at again after this time. */
    private static final long RECHECK_MILLIS = 5_000;
    /** The time of a hash that has changed since the last look: at once. */
    private static final long CHANGED = 1;

    private final OrMap map;
    private final Membership membership;
    private final ClusterClock clock;
    private final ExpiryRounds expiry;
    private final TypedWrites writes;
    /** When to look at each hash whose fields have deadlines, in Unix milliseconds, by the hash of its key. */
    private final LongTable dueMillis = new LongTable();
    /** No row is due before this time, but for those that the running pass has not reached. */
    private long earliestMillis = Long.MAX_VALUE;
    /** Where the running pass continues; 0 if none is running. */
    private int nextSlot;
    private long nextNanos;
    /** The Unix time up to which the running slice removes fields. */
    private long passedMillis;
    private boolean isLowestOrigin;
    private volatile boolean hasHashes;

    ExpiredFields(NodeParts parts, TypedWrites writes, Now now) {
        this.map = parts.map;
        this.membership = parts.membership;
        this.clock = parts.clock;
        this.expiry = parts.replication.expiry();
        this.writes = writes;
        this.nextNanos = now.nanos();
    }

    void onLive(Entry copy) {
        if (TypedCopies.hasDeadlines(copy)) {
            schedule(copy.keyHash(), CHANGED);
        }
    }

    void onLastGone(Entry copy) {
        if (dueMillis.size() > 0 && dueMillis.get(copy.keyHash()) != LongTable.ABSENT) {
            unschedule(copy.keyHash());
        }
    }

    /** Whether any hash has fields with deadlines. Thread-safe. */
    boolean hasHashes() {
        return hasHashes;
    }

    long nextWakeupNanos() {
        return dueMillis.size() == 0 ? Deadlines.NEVER : nextNanos;
    }

    void onWakeup(Now now) {
        if (Deadlines.isDue(now.nanos(), nextNanos)) {
            removeDue(now);
        }
    }

    /** Continues the pass over all hashes by one slice, or begins one if a hash is due. */
    void removeDue(Now now) {
        nextNanos = now.nanos() + PASS_NANOS;
        passedMillis = clock.surelyPassedMillis(now);
        if (nextSlot == 0) {
            if (earliestMillis > passedMillis) {
                return;
            }
            earliestMillis = Long.MAX_VALUE;
            isLowestOrigin = !membership.connected() || membership.peers().stream().allMatch(peer -> peer.origin().compareTo(map.self()) > 0);
        }
        int slotCount = dueMillis.slotCount();
        int end = Math.min(slotCount, nextSlot + SLOTS_PER_SLICE);
        long bytes = 0;
        while (nextSlot < end && bytes < BYTES_PER_SLICE && dueMillis.slotCount() == slotCount) {
            long due = dueMillis.valueAt(nextSlot);
            if (due != LongTable.ABSENT && due <= passedMillis) {
                bytes += look(now, dueMillis.keyAt(nextSlot));
            } else if (due != LongTable.ABSENT) {
                earliestMillis = Math.min(earliestMillis, due);
            }
            nextSlot++;
        }
        if (nextSlot < dueMillis.slotCount()) {
            nextNanos = now.nanos() + SLICE_NANOS;
        } else {
            nextSlot = 0;
        }
    }

    /** Removes the expired fields of one hash if that is up to this node, and schedules the next look. Returns the weight of the hash. */
    private long look(Now now, long keyHash) {
        Entry newest = map.newest(keyHash, now.nanos());
        List<Entry> copies = newest == null || newest.kind() != EntryKind.TYPED ? List.of() : map.copies(newest, now.nanos());
        if (newest == null || copies.stream().noneMatch(TypedCopies::hasDeadlines)) {
            unschedule(keyHash);
        } else if (newest.isStrong()) {
            lookAtStrong(now, newest);
            return newest.weightBytes();
        } else if (!isResponsibleFor(newest)) {
            schedule(keyHash, passedMillis + RECHECK_MILLIS);
        } else if (TypedCopies.mergeIfReadable(copies) instanceof HashValue merged) {
            Key key = map.keyAt(newest.address());
            long nextMillis = HashValue.NEVER;
            for (List<Entry> value : writes.names().byValue(copies)) {
                boolean isOnlyValue = value.size() == copies.size();
                nextMillis = Math.min(nextMillis, removeExpired(now, key, value, merged, isOnlyValue));
            }
            if (nextMillis == HashValue.NEVER) {
                unschedule(keyHash);
            } else {
                schedule(keyHash, nextMillis);
            }
            return newest.weightBytes();
        } else {
            unschedule(keyHash);
        }
        return Entry.OVERHEAD_BYTES;
    }

    /** Only the leader writes a strong hash, while it may write. Until then the hash stays due. */
    private void lookAtStrong(Now now, Entry entry) {
        HashValue hash = (HashValue) TypedCopies.merge(List.of(entry));
        HashValue rest = hash.at(passedMillis);
        if (rest == hash) {
            schedule(entry.keyHash(), hash.firstDeadline());
        } else if (writes.isLeaderWriting()) {
            writes.trimStrong(now, map.keyAt(entry.address()), rest, Math.max(1, entry.leftNanos(now.nanos())));
        } else {
            schedule(entry.keyHash(), CHANGED);
        }
    }

    private boolean isResponsibleFor(Entry newest) {
        boolean isWriterGone = !membership.connected() || membership.peer(newest.origin()) == null;
        return (newest.origin().equals(map.self()) || isLowestOrigin && isWriterGone) && !map.isStrong(newest.head());
    }

    /**
     * Returns when to look at the hash again; {@link HashValue#NEVER} if there is no need.
     *
     * @param copies those of one value
     * @param merged all copies of the key together
     */
    private long removeExpired(Now now, Key key, List<Entry> copies, HashValue merged, boolean isOnlyValue) {
        HashValue hash = isOnlyValue ? merged : (HashValue) TypedCopies.merge(copies);
        if (!hash.hasDeadlines()) {
            return HashValue.NEVER;
        }
        long confirmedMillis = expiry.confirmedMillis(now, passedMillis);
        HashValue rest = hash.withoutExpired(confirmedMillis, expiry.horizonTimestamp(), merged);
        if (rest.isEmpty()) {
            TypedValue emptied = rest.cleared(TypedCopies.beginWrite(map, now, copies, rest));
            writes.repair(now, key, copies, emptied, TypedCopies.EMPTIED_NANOS, true, 0);
            return HashValue.NEVER;
        }
        long presentNanos = TypedCopies.leftNanos(copies, now.nanos());
        long leftNanos = leftNanos(clock.correct(now), presentNanos, rest);
        if (rest != hash || leftNanos != presentNanos) {
            writes.repair(now, key, copies, rest, leftNanos, TypedCopies.isComplete(copies), 0);
        }
        long nextMillis = rest.firstDeadlineAfter(confirmedMillis);
        boolean isAnyHeld = rest.firstDeadline() <= confirmedMillis;
        if (isAnyHeld || nextMillis <= passedMillis) {
            expiry.request();
        }
        return isAnyHeld ? Math.min(nextMillis, passedMillis + RECHECK_MILLIS) : nextMillis;
    }

    /**
     * The TTL that the entry of a hash needs. If an earlier release has written it, that ends a minute after the last
     * field. If the expiry is still not confirmed by half that time, the key gets its own TTL back: only this entry
     * knows which fields were removed.
     */
    private static long leftNanos(Now now, long left, HashValue hash) {
        long own = hash.keyDeadline() == HashValue.NEVER ? VersionedEntry.FOREVER
                : Math.min(hash.keyDeadline() - now.wallMillis(), VersionedEntry.MAX_LEFT_NANOS / MILLI_NANOS) * MILLI_NANOS;
        return left < TypedCopies.EMPTIED_NANOS / 2 && own > TypedCopies.EMPTIED_NANOS / 2 ? own : left;
    }

    private void schedule(long keyHash, long unixMillis) {
        dueMillis.put(keyHash, unixMillis);
        hasHashes = true;
        earliestMillis = Math.min(earliestMillis, unixMillis);
    }

    private void unschedule(long keyHash) {
        dueMillis.remove(keyHash);
        hasHashes = dueMillis.size() > 0;
        // Rows may have moved to slots that the running pass has behind it.
        earliestMillis = CHANGED;
    }
}
