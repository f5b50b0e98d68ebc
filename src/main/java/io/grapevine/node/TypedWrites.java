package io.grapevine.node;

import io.grapevine.base.LogUnavailableException;
import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.membership.Membership;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.replication.Replication;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.Key;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Writes values that merge to the map of a node, and tells the other members. For callers that hold the node's lock.
 *
 * <p>Each write returns the entry with this node's copy. It throws a {@link LogUnavailableException} if it has to be in a log that cannot be written now, and a
 * {@link io.grapevine.base.CacheFullException} if the {@link MemoryGuard} refuses it.
 */
public final class TypedWrites {

    private static final long LOOK_NANOS = 500_000_000L;

    private final OrMap map;
    private final StrongEntries strong;
    private final Replication replication;
    private final LogGuard log;
    private final MemoryGuard memory;
    private final Membership membership;
    private final RemovedWriters removedWriters;
    private final WriteStaging staging;
    /** Whether all members know counters that have added up ended runs, as it was at the last look. */
    private boolean canAddUp;
    private long nextLookNanos;
    private boolean hasLooked;

    TypedWrites(NodeParts parts, LogGuard log) {
        this.map = parts.map;
        this.strong = StrongEntries.of(map);
        this.replication = parts.replication;
        this.log = log;
        this.memory = parts.memoryGuard;
        this.membership = parts.membership;
        this.removedWriters = parts.removedWriters;
        this.staging = parts.staging;
    }

    /** As {@link TypedCopies#beginWrite(OrMap, Now, List, TypedValue)}. The write adds up ended runs, unless this node may lack copies because it was full. */
    public Write begin(Now now, Key key, List<Entry> copies, TypedValue merged) {
        lookAtMembers(now);
        Write write = staging.adapt(key, TypedCopies.beginWrite(map, now, map.writerOf(key), copies, merged), merged);
        return new Write(write.origin(), write.timestamp(), write.unbroken(), map.shedCount() == 0 && canAddUp, now.wallMillis());
    }

    /** Whether writes must leave expired hash fields to {@link ExpiredFields}, because another replica may have renewed them. */
    public boolean keepsExpiredFields(List<Entry> copies) {
        for (Entry copy : copies) {
            if (copy.kind() == EntryKind.TYPED && !copy.isStrong() && TypedCopies.hasDeadlines(copy)) {
                return !replication.expiry().isOnlyReplica();
            }
        }
        return false;
    }

    /** Looks at the members now and then, because there may be thousands. */
    private void lookAtMembers(Now now) {
        if (!hasLooked || now.nanos() - nextLookNanos >= 0) {
            hasLooked = true;
            nextLookNanos = now.nanos() + LOOK_NANOS;
            canAddUp = (membership.self().ready() || !membership.connected()) && allMembersCan(MemberTraits.SYNC_WRITES);
        }
    }

    boolean allMembersCan(long capability) {
        return membership.members().stream().allMatch(member -> member.state() == MemberState.LEFT || member.can(capability));
    }

    /**
     * Writes a value in the place of all copies that this node has.
     *
     * @param complete true after a write to the value; if it only gets another ttl, what {@link TypedCopies#isComplete} says of the copies
     */
    public Entry put(Now now, Key key, TypedValue value, byte[] encoded, long leftNanos, boolean complete) {
        return put(now, key, letter(value), encoded, leftNanos, complete);
    }

    /** As {@link #put(Now, Key, TypedValue, byte[], long, boolean)}, for a {@linkplain TypedValue#isLarge large value}, which is held as it is. */
    public Entry put(Now now, Key key, TypedValue value, long leftNanos, boolean complete) {
        log.check(EntryKind.TYPED);
        if (memory.mustShrink()) {
            memory.checkTyped(staging.siblings(now, key), value);
        }
        strong.checkWrite(key);
        if (staging.takes(key)) {
            return stage(now, key, letter(value), new byte[0], value, leftNanos, complete);
        }
        return onWritten(now, map.putTyped(now, key, letter(value), value, leftNanos, complete));
    }

    /** Writes a value that has elements in the place of the only copy that this node has. */
    public Entry replace(Now now, Key key, Entry copy, byte[] encoded) {
        return put(now, key, (char) copy.typeLetter(), encoded, Math.max(1, copy.leftNanos(now.nanos())), true);
    }

    /**
     * Writes a changed value in the place of the only copy that this node has.
     *
     * @param block that of the copy, with the changed value
     */
    public Entry rewrite(Now now, Entry copy, byte[] block) {
        strong.checkWrite(block);
        if (!copy.origin().equals(map.self()) && !copy.isStrong()) {
            return replace(now, map.keyAt(copy.address()), copy, Arrays.copyOfRange(block, copy.valueOffset(), block.length));
        }
        log.check(EntryKind.TYPED);
        if (memory.mustShrink()) {
            memory.checkTyped(List.of(copy), TypedCopies.decode(copy.typeLetter(), block, copy.valueOffset()));
        }
        if (staging.takes(block)) {
            return staging.put(now, map.keyAt(copy.address()), block, copy.deadlineNanos());
        }
        return onWritten(now, map.rewrite(now, copy, block));
    }

    /** As {@link OrMap#headOfCopy}. */
    public byte[] headOfCopy(byte[] key, TypedValue.Type type) {
        return map.headOfCopy(key, TypedCopies.letter(type));
    }

    /** Writes the first value of a key, as {@link OrMap#create} does. */
    public Entry create(Now now, long keyHash, byte[] block, long leftNanos) {
        log.check(EntryKind.TYPED);
        memory.refuseIf(memory.mustShrink());
        strong.checkWrite(block);
        if (staging.takes(block)) {
            Key key = map.keyAt(map.staged().packed(keyHash, block, 0, 0).address());
            return staging.put(now, key, block, VersionedEntry.deadlineNanos(now, leftNanos));
        }
        return onWritten(now, map.create(now, keyHash, block, leftNanos));
    }

    /** @param type as for {@link OrMap#putTyped(Now, Key, char, byte[], long, boolean)} */
    Entry put(Now now, Key key, char type, byte[] encoded, long leftNanos, boolean complete) {
        log.check(EntryKind.TYPED);
        if (memory.mustShrink() && !Character.isUpperCase(type)) {
            memory.checkTyped(staging.siblings(now, key), TypedCopies.decode(type, encoded, 0));
        }
        strong.checkWrite(key);
        if (staging.takes(key)) {
            return stage(now, key, type, encoded, null, leftNanos, complete);
        }
        return onWritten(now, map.putTyped(now, key, type, encoded, leftNanos, complete));
    }

    private Entry stage(Now now, Key key, char type, byte[] encoded, @Nullable TypedValue large, long leftNanos, boolean complete) {
        long deadlineNanos = VersionedEntry.deadlineNanos(now, leftNanos);
        return staging.put(now, key, timestamp -> map.staged().typed(now, key, type, encoded, large, timestamp, deadlineNanos, complete));
    }

    /** Writes a strong hash without its expired fields. For the leader. */
    void trimStrong(Now now, Key key, TypedValue rest, long leftNanos) {
        if (rest.isEmpty()) {
            map.remove(now, key);
        } else if (rest.isLarge()) {
            map.putTyped(now, key, letter(rest), rest, leftNanos, true);
        } else {
            map.putTyped(now, key, letter(rest), rest.encode(), leftNanos, true);
        }
    }

    /**
     * Writes a value in the place of some copies, as {@link OrMap#repairTyped}. Independent values of the key stay as
     * they are, with their own TTLs. That is no write of a client, so a full log does not refuse it. Nothing is written
     * if the value is too long for the protocol: then the copies stay as they are.
     */
    public void repair(Now now, Key key, List<Entry> replaced, TypedValue value, long leftNanos, boolean complete,
            long aboveTimestamp) {
        boolean isLarge = value.isLarge();
        if (!isLarge || value.mostEncodedBytes() <= EntryBlock.MAX_MERGED_VALUE_BYTES) {
            List<Entry> kept = map.siblings(key, now.nanos()).stream().filter(entry -> !replaced.contains(entry)
                    && entry.kind() == EntryKind.TYPED && TypedCopies.isOfType(entry, value.type())).toList();
            byte[] encoded = isLarge ? new byte[0] : value.encode();
            onWritten(now, map.repairTyped(now, key, letter(value), encoded, isLarge ? value : null,
                    Math.max(1, leftNanos), complete, aboveTimestamp, kept));
        }
    }

    /** A client's value has taken the place of these entries, without being made out of them. Their elements stay away. */
    public void onReplaced(Now now, Key key, List<Entry> replaced) {
        if (staging.takes(key)) {
            staging.markAsReplacement(key);
        }
        if (!replaced.isEmpty()) {
            staging.whenReleased(now, later -> replaced.forEach(entry -> removedWriters.add(later, entry)));
        }
    }

    static char letter(TypedValue value) {
        char letter = TypedCopies.letter(value.type());
        return value.isEmpty() ? Character.toUpperCase(letter) : letter;
    }

    /** Passes a put on to the other members, unless the Raft log does that. */
    Entry onWritten(Now now, MapChange change) {
        Entry written = Objects.requireNonNull(change.entry());
        if (!written.isStrong()) {
            replication.onOwnWrite(now, change);
        }
        return written;
    }
}
