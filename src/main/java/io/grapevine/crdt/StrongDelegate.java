package io.grapevine.crdt;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.store.block.Key;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes over the keys that are strong, and so no part of the CRDT. Their entries are in the same store, so that reads find both kinds alike, and the map passes their
 * writes on. For the writing thread, unless a method says otherwise.
 */
public interface StrongDelegate {

    /** The writer of all strong entries and of the values in them, whichever node leads. */
    Origin ORIGIN = new Origin(0x5354_524f_4e47_0000L, 0);

    /** Whether any key is strong. Thread-safe. */
    boolean hasPrefixes();

    /** Whether a key is strong. Thread-safe. */
    boolean isActive(Key key);

    /** As {@link #isActive(Key)}, for the key in a block. */
    boolean isActive(byte[] block);

    // ---- writes

    /** @param content a block or a {@code LargeContent} */
    MapChange put(Now now, long keyHash, Object content, long deadlineNanos);

    /** Gives an entry another ttl. It keeps its timestamp, and so its version. */
    Entry touch(Now now, Entry old, long deadlineNanos);

    /** Removes a key, if it has an entry. Does nothing outside of a command of the leader: replication also calls this, for merged entries that come late. */
    void remove(Now now, Key key);

    /** See {@link OrMap#setWriteObserver}. */
    void setWriteObserver(@Nullable WriteObserver observer);

    /** The ttl of a strong entry has run out. It stays in the store. */
    void onDue(Entry entry);

    /** How many entries this node has evicted as the leader. Thread-safe. */
    long evictedCount();

    // ---- merged entries under strong prefixes

    /**
     * Whether a merged entry must stay out of the map, because its key is strong here. Its dot stays unknown: this node
     * may be behind in the log, and the key may be merged again by now.
     */
    boolean excludes(VersionedEntry merged);

    // ---- reads

    /** See {@link OrMap#peekCommitted}. Thread-safe. */
    @Nullable Entry peekCommitted(Key key, long nowNanos);

    /** Counts a read of a strong key. Thread-safe. */
    void onRead(long keyHash);

    /** What a list of keys shows in the place of a strong entry from the key index; null for nothing. */
    @Nullable Entry listedFor(Entry entry);

    /** Visits the entries that a list of keys shows although the key index lacks them, because their removal is uncommitted. */
    void visitRemoved(Consumer<Entry> visitor);
}
