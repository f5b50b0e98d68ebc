package io.grapevine.node.strong;

import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.SharedStore;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.store.block.EntryKind;
import java.util.ArrayList;
import java.util.List;

/**
 * Merged entries that are out of the map while the Raft log is replayed. The snapshot may be newer than the replayed records, and have keys that were strong then and
 * are merged now. If the old records ended these entries, their dead dots would remove the keys from all nodes. For the writing thread.
 */
final class ParkedEntries {

    private record Parked(VersionedEntry version, long deadlineNanos) {}

    private final OrMap map;
    private final SharedStore store;
    private final List<Parked> parked = new ArrayList<>();

    ParkedEntries(OrMap map, SharedStore store) {
        this.map = map;
        this.store = store;
    }

    /** Takes an entry and the other copies of its value out of the map. Their dots become unknown. */
    void park(Now now, Entry merged) {
        if (merged.isLive()) {
            List<Entry> copies = merged.kind() == EntryKind.TYPED ? map.copies(merged, now.nanos()) : List.of(merged);
            copies.stream().filter(copy -> !copy.isStrong()).forEach(copy -> parked.add(new Parked(copy.version(now), copy.deadlineNanos())));
            store.forget(merged);
        }
    }

    /** Merges them again, so that the prefixes which are now in force decide about them. */
    void putBack(Now now) {
        for (Parked next : parked) {
            long leftNanos = next.deadlineNanos == VersionedEntry.FOREVER ? VersionedEntry.FOREVER : Math.max(0, next.deadlineNanos - now.nanos());
            VersionedEntry version = next.version;
            map.merge(now, VersionedEntry.of(version.dot(), version.timestamp(), version.touch(), leftNanos, version.content()), List.of());
        }
    }
}
