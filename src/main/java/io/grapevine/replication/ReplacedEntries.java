package io.grapevine.replication;

import io.grapevine.base.BytePatch;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Patch;
import io.grapevine.store.block.EntryKind;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers long entries that were replaced here lately. A peer that still has such an entry needs only what has changed, which often fits into a datagram. And where
 * several nodes write one value at the same time, a peer may tell of its change to a copy that was just replaced here.
 */
final class ReplacedEntries {

    private static final int MAX_ENTRIES = 1_024;
    /** The most bytes that all of them have together. */
    private static final int MAX_BYTES = 4 << 20;

    private final Map<Dot, Entry> entries = new LinkedHashMap<>();
    private final int leastBytes;
    private int bytes;

    /** The last patch that was computed. All peers need the same one. */
    private @Nullable Entry lastOld;
    private @Nullable Entry lastNew;
    private @Nullable BytePatch lastPatch;

    /** @param payloadBytes shorter entries fit into a datagram as they are */
    ReplacedEntries(int payloadBytes) {
        leastBytes = payloadBytes / 2;
    }

    void add(Entry replaced) {
        int length = replaced.wholeBytes();
        if (length < leastBytes || length > Patch.MAX_BLOCK_BYTES || replaced.isLocal()) {
            return;
        }
        if (entries.put(replaced.dot(), replaced) == null) {
            bytes += length;
        }
        Iterator<Entry> oldest = entries.values().iterator();
        while (bytes > MAX_BYTES || entries.size() > MAX_ENTRIES) {
            bytes -= oldest.next().wholeBytes();
            oldest.remove();
        }
    }

    /** An entry has come from a peer, in the place of others. Only copies of values that merge can be written by several nodes for long. */
    void onArrival(OrMap map, VersionedEntry arrived, List<Dot> kills) {
        if (arrived.kind() == EntryKind.TYPED && arrived.largeValue() == null && arrived.wholeBytes() >= leastBytes) {
            for (Dot kill : kills) {
                Entry entry = map.dots().entry(kill);
                if (entry != null && entry.largeValue() == null) {
                    add(entry);
                }
            }
        }
    }

    /** The entry of a dot, even if it was replaced lately. */
    @Nullable Entry recent(OrMap map, Dot dot) {
        Entry entry = map.dots().entry(dot);
        return entry == null ? entries.get(dot) : entry;
    }

    /**
     * A patch for an entry, in at most {@code maxBytes}; null if there is none.
     *
     * @param version the entry as it is sent
     * @param kills the dots that the entry has replaced, the oldest first: the first one is what the peer has, if it has any
     */
    @Nullable Patch patch(OrMap map, Entry entry, VersionedEntry version, List<Dot> kills, int hops, int maxBytes) {
        if (entry.wholeBytes() > Patch.MAX_BLOCK_BYTES) {
            return null;
        }
        for (Dot kill : kills) {
            Entry old = entries.get(kill);
            if (old != null) {
                BytePatch patch = difference(old, entry, maxBytes);
                byte[] block = version.wholeBlock();
                return patch == null ? null
                        : new Patch(version.dot(), version.timestamp(), version.touch(), version.leftNanos(), kill, block.length, map.blockHash(block), patch, kills, hops);
            }
        }
        return null;
    }

    private @Nullable BytePatch difference(Entry old, Entry entry, int maxBytes) {
        if (!old.equals(lastOld) || !entry.equals(lastNew)) {
            lastOld = old;
            lastNew = entry;
            lastPatch = BytePatch.between(old.wholeBlock(), entry.wholeBlock(), maxBytes);
        }
        BytePatch patch = lastPatch;
        return patch == null || patch.steps().length > maxBytes ? null : patch;
    }

    /** Forgets all of them. */
    void clear() {
        entries.clear();
        bytes = 0;
        lastOld = null;
        lastNew = null;
        lastPatch = null;
    }
}
