package io.grapevine.crdt;

import org.jspecify.annotations.Nullable;

/**
 * Knows which entries must not be evicted to make room for others, and what they weigh. Manifests, replies and scripts always stay. Entries of {@linkplain #set
 * some keys} stay while all pinned entries are within a limit. Past it they can go, because a node refuses no write for lack of room. For the writing thread.
 */
public final class PinnedEntries {

    /** Tells keys of clients apart, always in the same way. */
    @FunctionalInterface
    public interface Keys {

        /** Whether the key is one of them, which stands in an array. */
        boolean contain(int database, byte[] bytes, int from, int length);
    }

    private final SingleWriterCounter weightBytes = new SingleWriterCounter();
    private @Nullable Keys keys;
    private long limitBytes;

    PinnedEntries() {}

    /** Pins the entries of these keys. To be called while the map is empty. */
    void set(Keys pinned, long maxBytes) {
        keys = pinned;
        limitBytes = maxBytes;
    }

    /** What all pinned entries weigh. Thread-safe. */
    long weightBytes() {
        return weightBytes.get();
    }

    /** @param change 1 for an entry that has come into an index, -1 for one that has left it */
    void count(Entry entry, int change) {
        EntryKind kind = entry.kind();
        if (isNeverEvicted(entry, kind) || hasKeyOf(entry, kind) && !entry.isEmptied()) {
            weightBytes.add((long) change * entry.weightBytes());
        }
    }

    /** Whether the entry has to stay at the moment. */
    boolean keeps(Entry entry) {
        EntryKind kind = entry.kind();
        return isNeverEvicted(entry, kind) || weightBytes.get() <= limitBytes && hasKeyOf(entry, kind);
    }

    static boolean isNeverEvicted(Entry entry) {
        return isNeverEvicted(entry, entry.kind());
    }

    private static boolean isNeverEvicted(Entry entry, EntryKind kind) {
        return (kind == EntryKind.MANIFEST || kind == EntryKind.SCRIPT) && !entry.isLocal();
    }

    private boolean hasKeyOf(Entry entry, EntryKind kind) {
        return keys != null && !entry.isLocal() && kind.isOfClients() && hasKeyOf(entry);
    }

    /** Whether an entry of a client has one of the {@linkplain #set pinned keys}. */
    boolean hasKeyOf(EntryBlock entry) {
        Keys pinned = keys;
        return pinned != null && pinned.contain(entry.database(), entry.block(), entry.shownKeyOffset(), entry.shownKeyLength());
    }
}
