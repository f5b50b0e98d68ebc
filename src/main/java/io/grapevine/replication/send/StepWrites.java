package io.grapevine.replication.send;

import io.grapevine.crdt.Entry;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.store.block.Key;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The keys that one atomic step, such as a transaction or a script, has removed, and those in which it has stored a
 * whole value. The step may have moved a value from any of the former to any of the latter.
 *
 * <p>Changes to existing collections do not count. They travel as differences, so a removal could not share their
 * delta, and most scripts of job queues would take a second round trip.
 */
final class StepWrites {

    /** The most pairs of a removed and a stored key. The writes of a larger step are sent in any order. */
    private static final int MAX_PAIRS = 256;

    private final OrMap map;
    private final Map<Long, Key> removed = new LinkedHashMap<>();
    /** Key hashes, so that a step without removals allocates nothing. */
    private final long[] stored = new long[MAX_PAIRS + 1];

    private int storedCount;

    StepWrites(OrMap map) {
        this.map = map;
    }

    void add(MapChange change) {
        Entry entry = change.entry();
        if (entry == null) {
            if (change.cause() == RemovalCause.REMOVED) {
                addRemoved(change.key());
            }
        } else if (entry.isEmptied()) {
            addRemoved(map.keyAt(entry.address()));
        } else if (entry.kind().isOfClients() && storedCount < stored.length) {
            Entry old = change.replaced();
            if (entry.isPlainValue() || old == null || old.isEmptied() || !old.isSameType(entry)) {
                stored[storedCount++] = entry.keyHash();
            }
        }
    }

    /** A command such as {@code RENAME} has named the target of this key itself. */
    void onMoved(Key source) {
        removed.remove(source.hash());
    }

    /** Returns 0 if there are too many. */
    int pairCount() {
        int count = removed.size() * storedCount;
        return count > MAX_PAIRS ? 0 : count;
    }

    Collection<Key> removedKeys() {
        return removed.values();
    }

    long[] storedHashes() {
        return Arrays.copyOf(stored, storedCount);
    }

    void clear() {
        if (!removed.isEmpty()) {
            removed.clear();
        }
        storedCount = 0;
    }

    private void addRemoved(Key key) {
        if (removed.size() <= MAX_PAIRS) {
            removed.put(key.hash(), key);
        }
    }
}
