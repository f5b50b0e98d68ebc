package io.grapevine.crdt;

import java.util.List;

/**
 * Knows which entries eviction must skip, and what they weigh: manifests, scripts and the entries of strong keys. Merged entries of keys that are about to be
 * strong are skipped too, up to a limit, because a node cannot refuse them. For the writing thread.
 */
public final class PinnedEntries {

    private final SingleWriterCounter weightBytes = new SingleWriterCounter();
    private final SingleWriterCounter strongBytes = new SingleWriterCounter();
    private KeyPrefixes pending = new KeyPrefixes(List.of());
    private long pendingLimitBytes;

    PinnedEntries() {}

    /** To be called while the map is empty. */
    void setPending(KeyPrefixes prefixes, long limitBytes) {
        pending = prefixes;
        pendingLimitBytes = limitBytes;
    }

    /** What all pinned entries weigh. Thread-safe. */
    long weightBytes() {
        return weightBytes.get();
    }

    /** The part of that in strong entries. Thread-safe. */
    long strongBytes() {
        return strongBytes.get();
    }

    /** @param change 1 for an entry that has come into an index, -1 for one that has left it */
    void count(Entry entry, int change) {
        if (isNeverEvicted(entry) || isPending(entry)) {
            weightBytes.add((long) change * entry.weightBytes());
            strongBytes.add(entry.isStrong() ? (long) change * entry.weightBytes() : 0);
        }
    }

    /** Whether eviction must skip the entry. */
    boolean keeps(Entry entry) {
        return isNeverEvicted(entry) || isPending(entry) && weightBytes.get() <= pendingLimitBytes;
    }

    private boolean isPending(Entry entry) {
        return !pending.isEmpty() && !entry.isLocal() && entry.kind().isOfClients()
                && pending.find(entry.database(), entry.head(), entry.shownKeyOffset(), entry.shownKeyLength()) != KeyPrefixes.NONE;
    }

    private static boolean isNeverEvicted(Entry entry) {
        EntryKind kind = entry.kind();
        return entry.isStrong() || (kind == EntryKind.MANIFEST || kind == EntryKind.SCRIPT) && !entry.isLocal();
    }
}
