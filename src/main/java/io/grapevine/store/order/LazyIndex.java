package io.grapevine.store.order;

import io.grapevine.store.KeyIndex;
import io.grapevine.store.StoredEntry;
import java.util.OptionalLong;

/**
 * A secondary index of the keys that clients know, which exists only while it is in use. For the writing thread.
 *
 * <p>Keeping an index costs time for each key that is added or removed. So a reader has it {@linkplain #prepare built}, which takes time for each entry of the
 * map, and it is dropped when it has cost as much again since it was last used.
 */
public abstract class LazyIndex {

    protected final KeyIndex<?> shared;
    protected final KeyIndex<?> local;
    /** While the index is built, it has the keys with a lower hash, as an unsigned number. It has all those with the same upper half, or none. */
    private long position;
    private boolean complete;
    private long changes;

    protected LazyIndex(KeyIndex<?> shared, KeyIndex<?> local) {
        this.shared = shared;
        this.local = local;
    }

    /** Notes that an entry has come into a key index, where there was none under its stored key. */
    public final void add(StoredEntry entry) {
        if (isKept(entry)) {
            insert(entry);
            countChange();
        }
    }

    /** Notes that an entry has left its key index, and no other took its place. */
    public final void remove(StoredEntry entry) {
        if (isKept(entry)) {
            delete(entry);
            countChange();
        }
    }

    private boolean isKept(StoredEntry entry) {
        return (complete || Long.compareUnsigned(entry.keyHash(), position) < 0) && entry.kind().isOfClients();
    }

    private void countChange() {
        if (++changes > shared.count()) {
            clear();
            position = 0;
            complete = false;
        }
    }

    /**
     * Builds a part of the index.
     *
     * @param maxEntries for how many entries, about
     * @return whether it is complete; it stays so until the next change of the map, and mostly for much longer
     */
    public final boolean prepare(int maxEntries) {
        changes = 0;
        if (!complete) {
            shared.lookAhead(position, maxEntries);
        }
        for (int left = maxEntries; !complete && left > 0; left--) {
            OptionalLong first = Listing.firstHashAtOrAfter(shared, local, position);
            if (first.isEmpty()) {
                complete = true;
            } else {
                int half = HashHalves.of(first.getAsLong());
                loadAll(shared, half);
                loadAll(local, half);
                position = HashHalves.lowest(half + 1);
                complete = position == 0;
            }
        }
        return complete;
    }

    private void loadAll(KeyIndex<?> index, int half) {
        for (StoredEntry entry = index.firstOfHalf(HashHalves.lowest(half)); entry != null; entry = index.nextWithHalf(entry)) {
            if (entry.kind().isOfClients()) {
                load(entry);
            }
        }
    }

    protected final boolean isComplete() {
        return complete;
    }

    final boolean isHalfBuilt() {
        return complete || position < 0;
    }

    /** As {@link #insert}, while the index is built. Entries come in the order of their hashes. */
    void load(StoredEntry entry) {
        insert(entry);
    }

    protected abstract void insert(StoredEntry entry);

    protected abstract void delete(StoredEntry entry);

    /** Frees the memory of the index. */
    protected abstract void clear();
}
