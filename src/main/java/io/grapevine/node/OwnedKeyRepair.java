package io.grapevine.node;

import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.EntryKind;
import io.grapevine.crdt.Key;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.OwnedKeys;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.replication.Replication;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Tells the other nodes how keys are that only this node may write, if another one has written them all the same: {@link OwnedKeys}. For callers that hold the node's lock. */
final class OwnedKeyRepair {

    private final OrMap map;
    private final Replication replication;
    private final TypedWrites typedWrites;
    private @Nullable OwnedKeys owned;

    OwnedKeyRepair(OrMap map, Replication replication, TypedWrites typedWrites) {
        this.map = map;
        this.replication = replication;
        this.typedWrites = typedWrites;
    }

    void set(Predicate<byte[]> addresses) {
        OwnedKeys keys = new OwnedKeys(addresses);
        owned = keys;
        map.setOwnedKeys(keys);
    }

    void afterInput(Now now) {
        OwnedKeys keys = owned;
        if (keys == null || !keys.hasNews()) {
            return;
        }
        Set<Key> keysToWrite = new LinkedHashSet<>();
        keys.takeKept().forEach(entry -> keysToWrite.add(map.keyAt(entry.address())));
        List<VersionedEntry> refused = keys.takeRefused();
        replication.setTogether(now, true);
        try {
            keysToWrite.forEach(key -> write(now, key, map.siblings(key, now.nanos())));
            refused.forEach(write -> replication.onOwnWrite(now, new MapChange(map.keyAt(write.address()), null, List.of(write.dot()), RemovalCause.OUTRANKED, null)));
        } finally {
            replication.setTogether(now, false);
        }
    }

    /** As {@link Node#restore}. */
    boolean restore(Now now, Map<Key, List<Entry>> images) {
        if (images.isEmpty()) {
            return false;
        }
        replication.setTogether(now, true);
        try {
            images.forEach((key, copies) -> write(now, key, copies));
        } finally {
            replication.setTogether(now, false);
        }
        return true;
    }

    /** Writes what these entries have in the place of all that the key has. */
    private void write(Now now, Key key, List<Entry> entries) {
        List<Entry> copies = entries.stream().filter(copy -> copy.leftNanos(now.nanos()) > 0).toList();
        if (copies.isEmpty()) {
            MapChange removal = map.remove(now, key);
            if (removal != null) {
                replication.onOwnWrite(now, removal);
            }
            return;
        }
        Entry shown = copies.get(0);
        long leftNanos = shown.leftNanos(now.nanos());
        if (shown.kind() != EntryKind.TYPED) {
            replication.onOwnWrite(now, map.put(now, key, shown.contentType(), shown.value(), leftNanos));
            return;
        }
        typedWrites.rewrite(now, key, copies, leftNanos);
    }
}
