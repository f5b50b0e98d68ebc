package io.grapevine.crdt;

import io.grapevine.base.LargeValue;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.store.DigestTree;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Loads entries into the processor's cache, for callers that are about to read or replace them one after the other.
 * Memory that was not used lately, or that another core wrote last, is slow to read, but many reads can be on their
 * way at once. The caller has to use the numbers that the methods return, or the JIT would remove the reads.
 */
public final class Prefetch {

    private final EntryStore store;

    Prefetch(EntryStore store) {
        this.store = store;
    }

    /**
     * Loads the entries of the keys with these hashes. Thread-safe.
     *
     * @param found as long as the other array; gets the places of most of the entries, for the other methods
     */
    public long entries(long[] keyHashes, int[] found) {
        return store.keys().look(keyHashes, found);
    }

    /** Loads what changes in the digests and elsewhere when these entries are replaced. For the writing thread. */
    public long digests(long[] keyHashes, int[] found) {
        return store.removalLog().look(keyHashes) + DigestTree.look(store.slots(), found);
    }

    /** Loads expired entries that are about to be freed. For the writing thread. */
    public void expired(Origin origin, LongRangeSet numbers) {
        store.prefetchExpired(origin, numbers);
    }

    /** Loads the entries of dots that are about to die. For the writing thread. */
    public void removal(List<Dot> dots) {
        store.prefetchRemoval(dots);
    }

    /** The large value at a place, or another one, or null. Only to prefetch parts of it. Thread-safe. */
    public @Nullable LargeValue value(int found) {
        return store.slots().peekLargeValue(found);
    }
}
