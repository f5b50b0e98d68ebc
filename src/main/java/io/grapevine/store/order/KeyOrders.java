package io.grapevine.store.order;

import io.grapevine.store.KeyIndex;
import io.grapevine.store.StoredEntry;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The keys that clients know, in order, for each database. For the writing thread.
 *
 * <p>There is an order only while somebody reads it: keeping it costs time for each key that comes or goes. Who wants to read it has it {@linkplain #prepare
 * made}, which takes some time for each entry of the map. It is dropped when it has cost as much again since it was last used.
 */
public final class KeyOrders {

    /** For somebody who looks around in the console. */
    private static final int MAX_LISTS_WITHOUT = 3;

    private final KeyIndex<?> shared;
    private final KeyIndex<?> local;
    private final SortedMap<Integer, KeyOrder> byDatabase = new TreeMap<>();
    /** While the order is made, keys with a lower hash are in it, as an unsigned number. All those with the same upper half are, or none. */
    private long position;
    private boolean complete;
    private long changes;
    /** How many lists were found without it. */
    private int listsWithout;

    public KeyOrders(KeyIndex<?> shared, KeyIndex<?> local) {
        this.shared = shared;
        this.local = local;
    }

    /** Notes that an entry has come into an index, where there was none under its stored key. */
    public void add(StoredEntry entry) {
        if (isKept(entry)) {
            of(entry).add(entry);
            countChange();
        }
    }

    /** Notes that an entry has left its index, and no other took its place. */
    public void remove(StoredEntry entry) {
        if (isKept(entry)) {
            of(entry).remove(entry);
            countChange();
        }
    }

    private boolean isKept(StoredEntry entry) {
        return (complete || Long.compareUnsigned(entry.keyHash(), position) < 0) && entry.kind().isOfClients();
    }

    private void countChange() {
        if (++changes > shared.count()) {
            drop();
        }
    }

    private void drop() {
        byDatabase.clear();
        position = 0;
        complete = false;
        listsWithout = 0;
    }

    /** Whether a list may look at all entries, instead of having the order made first. Only a few lists get this answer. */
    public boolean mayListWithout() {
        // While less than half of the order is made.
        return !complete && position >= 0 && listsWithout++ < MAX_LISTS_WITHOUT;
    }

    /**
     * Makes a part of the order.
     *
     * @param maxEntries for how many entries, about
     * @return whether it is complete; it stays so until the next change of the map, and mostly for much longer
     */
    public boolean prepare(int maxEntries) {
        changes = 0;
        if (!complete) {
            shared.lookAhead(position, maxEntries);
        }
        for (int left = maxEntries; !complete && left > 0; left--) {
            StoredEntry first = shared.firstAtOrAfter(position);
            StoredEntry other = local.count() == 0 ? null : local.firstAtOrAfter(position);
            if (first == null || other != null && Long.compareUnsigned(other.keyHash(), first.keyHash()) < 0) {
                first = other;
            }
            if (first == null) {
                complete = true;
            } else {
                int half = HashHalves.of(first);
                // Ranges are cut while few of their keys are there, so that few keys have to be read again.
                int most = Math.max(KeyOrder.LEAST_TO_CUT, (int) ((half & 0xffffffffL) * KeyOrder.MAX_KEYS >>> Integer.SIZE));
                addAll(shared, half, most);
                addAll(local, half, most);
                position = HashHalves.lowest(half + 1);
                complete = position == 0;
            }
        }
        return complete;
    }

    private void addAll(KeyIndex<?> index, int half, int most) {
        for (StoredEntry entry = index.firstOfHalf(HashHalves.lowest(half)); entry != null; entry = index.nextWithHalf(entry)) {
            if (entry.kind().isOfClients()) {
                of(entry).add(entry, most);
            }
        }
    }

    boolean isComplete() {
        return complete;
    }

    /** The order of a database, once all are complete; null if it has never had an entry. */
    @Nullable KeyOrder of(int database) {
        return byDatabase.get(database);
    }

    private KeyOrder of(StoredEntry entry) {
        return byDatabase.computeIfAbsent(entry.database(), number -> new KeyOrder(number, shared, local));
    }
}
