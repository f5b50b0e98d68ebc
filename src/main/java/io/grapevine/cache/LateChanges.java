package io.grapevine.cache;

import com.google.common.base.Suppliers;
import io.grapevine.base.Now;
import io.grapevine.cache.values.RemovedElements;
import io.grapevine.crdt.Entry;
import io.grapevine.node.Node;
import io.grapevine.node.TypedCopies;
import io.grapevine.node.TypedWrites;
import io.grapevine.store.block.Key;
import io.grapevine.types.HashValue;
import io.grapevine.types.StreamValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

/**
 * Corrects a value when a change arrives that was made without knowing of a removal. The correction is a write of this
 * node, so nodes of every release show the same. Used only under the node's lock.
 */
final class LateChanges {

    private final ByteKeyCache cache;
    private final RemovedElements removed;

    LateChanges(ByteKeyCache cache, RemovedElements removed) {
        this.cache = cache;
        this.removed = removed;
    }

    /** A version has arrived from another node. Each value of its key is corrected alone, and keeps its own TTL. */
    void onMerged(Node node, Now now, Entry arrived) {
        List<Entry> versions = node.map().copies(arrived, now.nanos());
        boolean hasRemovedElements = removed.hasAny(arrived.keyHash());
        if (!hasRemovedElements && !mayUndoRemoval(node, versions)
                || cache.owners().oneWriter().has(arrived.address())
                || !cache.entries().merged(versions, now.nanos()).isReadable()) {
            return;
        }
        Key key = node.map().keyAt(arrived.address());
        TypedWrites writes = node.typedWrites();
        for (List<Entry> ofValue : writes.names().byValue(versions)) {
            TypedValue value = cache.entries().merged(ofValue, now.nanos()).stored();
            Supplier<Write> write = Suppliers.memoize(() -> writes.begin(now, key, ofValue, value));
            TypedValue rest = hasRemovedElements && ofValue.contains(arrived)
                    ? removed.without(key.hash(), value, write.get())
                    : value;
            for (Entry version : versions) {
                rest = rest.withoutAmountsRemovedBy(
                        cache.entries().merged(List.of(version), now.nanos()).stored(), write);
            }
            if (rest instanceof HashValue hash && isBesideOtherValue(ofValue, versions)) {
                // A hash that began after all fields had expired has their deadlines, and may end before this one.
                rest = hash.withFieldDeadlinesOf(
                        (HashValue)
                                cache.entries().merged(versions, now.nanos()).stored(),
                        write);
            }
            if (isOnlyBookkeeping(now, rest, ofValue, versions)) {
                rest = rest.tombstone();
            }
            if (rest != value) {
                long leftNanos =
                        rest.isEmpty() ? TypedCopies.EMPTIED_NANOS : TypedCopies.leftNanos(ofValue, now.nanos());
                writes.repair(now, key, ofValue, rest, leftNanos, !rest.isEmpty(), 0);
            }
        }
    }

    /**
     * Whether nothing is left of a removed value but the trace of a change, such as the trim of a stream or the TTL of
     * a removed field. It would keep the key alive, or pass its TTL on to the next value.
     */
    private boolean isOnlyBookkeeping(Now now, TypedValue value, List<Entry> ofValue, List<Entry> versions) {
        if (value instanceof StreamValue stream && !stream.isEmpty() && stream.length() == 0 && hasTombstone(ofValue)) {
            return true;
        }
        List<Entry> others =
                versions.stream().filter(version -> !ofValue.contains(version)).toList();
        if (!value.type().isCollection() || !isBesideOtherValue(ofValue, versions)) {
            return false;
        }
        TypedValue other = cache.entries().merged(others, now.nanos()).stored();
        return value.join(other.tombstone()).isEmpty()
                && other.join(value.tombstone()).size() == other.size();
    }

    /** A value that is about to be replaced does not count, because a correction would keep it alive. */
    private static boolean isBesideOtherValue(List<Entry> ofValue, List<Entry> versions) {
        return ofValue.size() < versions.size() && !Collections.disjoint(ofValue, TypedCopies.current(versions));
    }

    /** Avoids decoding the versions of one value, unless one of them can have removed a part of a number. */
    private static boolean mayUndoRemoval(Node node, List<Entry> versions) {
        if (versions.size() == 1) {
            return false;
        }
        TypedValue.Type type = TypedCopies.typeOf(versions.get(0));
        return hasTombstone(versions)
                || type.hasNumbers() && type != TypedValue.Type.COUNTER
                || versions.stream()
                                .map(version ->
                                        node.map().values().idOf(version).beginnings())
                                .distinct()
                                .count()
                        > 1;
    }

    private static boolean hasTombstone(List<Entry> versions) {
        return versions.stream().anyMatch(Entry::isEmptied);
    }
}
