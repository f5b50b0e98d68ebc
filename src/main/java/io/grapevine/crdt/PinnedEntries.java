package io.grapevine.crdt;

/** Knows which entries eviction must skip, and what they weigh: manifests, scripts and the entries of strong keys. For the writing thread. */
public final class PinnedEntries {

    private final SingleWriterCounter weightBytes = new SingleWriterCounter();
    private final SingleWriterCounter strongBytes = new SingleWriterCounter();

    PinnedEntries() {}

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
        if (keeps(entry)) {
            weightBytes.add((long) change * entry.weightBytes());
            strongBytes.add(entry.isStrong() ? (long) change * entry.weightBytes() : 0);
        }
    }

    /** Whether eviction must skip the entry. */
    boolean keeps(Entry entry) {
        EntryKind kind = entry.kind();
        return entry.isStrong() || (kind == EntryKind.MANIFEST || kind == EntryKind.SCRIPT) && !entry.isLocal();
    }
}
