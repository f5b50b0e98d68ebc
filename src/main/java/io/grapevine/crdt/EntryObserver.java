package io.grapevine.crdt;

import io.grapevine.store.block.EntryKind;
import org.jspecify.annotations.Nullable;

/**
 * Is notified of every shared entry of some {@linkplain EntryKind kinds} that becomes live or stops being live on this replica, on whichever node it
 * was written. The copies of a value that merges count as one entry.
 *
 * <p>The writing thread calls it while it holds the lock, so it has to be quick and must neither throw nor call the map.
 */
public interface EntryObserver {

    /** @param old the entry of that key that was replaced; null if there was none */
    void onLive(Entry entry, @Nullable Entry old);

    /** @param cause why the entry died; null if this node shed it */
    void onGone(Entry entry, @Nullable RemovalCause cause);

    /**
     * A value has lost a version whose writes its other versions contain. Clients see the same value under another
     * ETag. Mostly this follows the {@link #onLive} of the write that has replaced the version.
     *
     * @param remaining one of the versions that stay
     */
    default void onVersionReplaced(Entry remaining) {}

    /** The map has finished an input: each write so far has ended all versions that it replaces. */
    default void onFlush() {}

    /**
     * Tells an observer what an entry that became live means to clients, who do not see emptied values.
     *
     * @param old what clients saw before
     */
    static void tell(EntryObserver listening, Entry entry, @Nullable Entry old) {
        Entry seen = old == null || old.isEmptied() ? null : old;
        if (!entry.isEmptied()) {
            listening.onLive(entry, seen);
        } else if (seen != null) {
            listening.onGone(seen, RemovalCause.REMOVED);
        }
    }
}
