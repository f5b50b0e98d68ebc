package io.grapevine.node;

import io.grapevine.base.Now;
import io.grapevine.base.ValueId;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.replication.OutgoingWrites;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.Key;
import io.grapevine.types.TypedValue;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps ended values and removed elements from coming back (docs/CONCEPTS.md, "Concurrent requests").
 *
 * <p>A node that has not heard of a removal and changes the value sends a version with all its old content. A tombstone
 * ends that version, or hides the removed elements of a collection. But it lives for a minute at most, and there is
 * none after a put or a removal by prefix. So before a node merges a version with content that is among its
 * {@link EndedValues}, it writes the tombstone again, which then reaches all nodes like any other write. Reporting the
 * version's dot as dead would not do, because its writer may have replaced it by then.
 */
final class RemovedValues {

    private final OrMap map;
    private final EndedValues removed;
    private final TypedWrites writes;
    private final OutgoingWrites outgoing;
    /** Copies that have ended in the current input, and may have hidden elements of the copies beside them. */
    private final ArrayDeque<Entry> ended = new ArrayDeque<>();

    RemovedValues(OrMap map, EndedValues removed, TypedWrites writes, OutgoingWrites outgoing) {
        this.outgoing = outgoing;
        this.map = map;
        this.removed = removed;
        this.writes = writes;
    }

    /** To be called before an entry of another node is merged, or an expired one is renewed. */
    void beforeMerge(Now now, VersionedEntry arriving) {
        outgoing.removeExpiredUnderPrefix(now, arriving);
        if (removed.isEmpty() || arriving.isEmptied() || arriving.leftNanos() == 0 || !mayHaveEndedContent(arriving)) {
            return;
        }
        Key key = map.keyAt(arriving.address());
        List<Entry> present = map.siblings(key, now.nanos());
        OrMap.State state = map.dots().state(arriving.dot());
        if (state == OrMap.State.LIVE || state == OrMap.State.DEAD || map.isStrong(key)
                || map.values().winnerOver(arriving, present) != null) {
            return;
        }
        ValueId id = map.values().idOf(arriving);
        if (removed.hasEnded(key.hash(), arriving, present)) {
            end(now, key, arriving, id);
            return;
        }
        List<Entry> copies = present.stream()
                .filter(entry -> entry.isSameType(arriving) && id.isSameValue(map.values().idOf(entry))).toList();
        TypedValue tombstone = isGuarded(arriving) && hasRemovedWriter(arriving, copies)
                ? tombstoneFor(key, TypedCopies.mergeIfReadable(List.of(arriving))) : null;
        if (tombstone != null && copies.isEmpty()) {
            writes.repair(now, key, copies, tombstone.named(id), arriving.leftNanos(), false, arriving.timestamp());
        } else if (tombstone != null) {
            apply(now, key, copies, TypedCopies.mergeIfReadable(copies), tombstone);
        }
    }

    private boolean mayHaveEndedContent(VersionedEntry arriving) {
        long endedUntil = arriving.kind().isOfClients() ? removed.endedUntil(map.keyHash(arriving)) : 0;
        return endedUntil > 0 && map.values().idOf(arriving).began() <= endedUntil
                || isGuarded(arriving) && hasRemovedWriter(arriving, List.of());
    }

    private void end(Now now, Key key, VersionedEntry arriving, ValueId id) {
        TypedValue value = TypedCopies.mergeIfReadable(List.of(arriving));
        if (value != null) {
            TypedValue tombstone = value.tombstone().named(id.ended());
            writes.repair(now, key, List.of(), tombstone, TypedCopies.EMPTIED_NANOS, false, arriving.timestamp());
        } else if (arriving.isPlainValue()) {
            outgoing.cancel(now, arriving);
        }
    }

    /** As {@link io.grapevine.crdt.CopyObserver#onEndedBesideOthers}. */
    void onEndedBesideOthers(Entry copy) {
        if (!removed.isEmpty() && isGuarded(copy)) {
            ended.add(copy);
        }
    }

    /** Removes what the end of copies has uncovered. */
    void afterInput(Now now) {
        for (Entry copy = ended.poll(); copy != null; copy = ended.poll()) {
            Key key = map.keyAt(copy.address());
            List<Entry> present = map.siblings(key, now.nanos());
            List<Entry> tombstones = present.stream().filter(Entry::isEmptied).toList();
            for (List<Entry> copies : writes.names().byValue(present)) {
                if (copies.stream().anyMatch(other -> isGuarded(other) && hasRemovedWriter(other, tombstones))) {
                    TypedValue value = TypedCopies.mergeIfReadable(copies);
                    apply(now, key, copies, value, tombstoneFor(key, value));
                }
            }
        }
    }

    private boolean isGuarded(EntryBlock entry) {
        return entry.kind() == EntryKind.TYPED && !map.isStrong(entry.head());
    }

    /**
     * Whether writes of one of a copy's writers were removed.
     *
     * @param present the copies in the map. Removed writes that one of them contains do not count: the merge with it drops them
     */
    private boolean hasRemovedWriter(EntryBlock copy, List<Entry> present) {
        long keyHash = copy instanceof VersionedEntry arriving ? map.keyHash(arriving) : ((Entry) copy).keyHash();
        boolean[] found = {false};
        TypedCopies.visitWriters(copy, (since, run, last) -> {
            long until = removed.removedUntil(keyHash, since, run);
            found[0] |= until > 0 && present.stream().noneMatch(other -> TypedCopies.containsWrite(other, since, run, until));
        });
        return found[0];
    }

    private @Nullable TypedValue tombstoneFor(Key key, @Nullable TypedValue value) {
        return value == null ? null : value.tombstone((since, run) -> removed.removedUntil(key.hash(), since, run));
    }

    /**
     * Writes a tombstone beside the copies of a value, or in their place if it leaves nothing of them. A new version
     * would escape a shorter TTL that this node has not heard of yet. Does nothing if the value or the tombstone is
     * null.
     */
    private void apply(Now now, Key key, List<Entry> copies, @Nullable TypedValue value, @Nullable TypedValue tombstone) {
        if (value == null || tombstone == null) {
            return;
        }
        TypedValue rest = value.join(tombstone);
        if (rest.isEmpty()) {
            writes.repair(now, key, copies, rest, TypedCopies.EMPTIED_NANOS, false, 0);
        } else {
            writes.repair(now, key, List.of(), tombstone.named(writes.names().idOf(copies)),
                    TypedCopies.leftNanos(copies, now.nanos()), false, TypedCopies.latestTimestamp(copies));
        }
    }
}
