package io.grapevine.replication.send;

import io.grapevine.base.BytePatch;
import io.grapevine.base.ChunkedBytes;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Patch;
import io.grapevine.store.block.EntryKind;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers long entries that were replaced here lately. A peer that still has such an entry needs only what has changed, which often fits into a datagram. And where
 * several nodes write one value at the same time, a peer may tell of its change to a copy that was just replaced here.
 */
public final class ReplacedEntries {

    private static final int MAX_ENTRIES = 1_024;
    /** The most bytes that all of them have together. */
    private static final int MAX_BYTES = 4 << 20;

    /** {@link #isPatchLikely} compares so many samples of two values. */
    private static final int SAMPLE_COUNT = 4;

    private static final int SAMPLE_BYTES = 32;

    private static final class Replaced {
        final Entry entry;
        /** The last entry for which no patch from this one was found. The other peers need no second search. */
        @Nullable
        Dot failed;

        Replaced(Entry entry) {
            this.entry = entry;
        }
    }

    private final Map<Dot, Replaced> entries = new LinkedHashMap<>();
    private final int leastBytes;
    private int bytes;

    /** The last patch that was computed. All peers need the same one. */
    private @Nullable Entry lastOld;

    private @Nullable Entry lastNew;
    private @Nullable BytePatch lastPatch;

    /** @param payloadBytes shorter entries fit into a datagram as they are */
    public ReplacedEntries(int payloadBytes) {
        leastBytes = payloadBytes / 2;
    }

    public boolean isWorthKeeping(int entryBytes) {
        return entryBytes >= leastBytes;
    }

    public void add(OrMap map, Entry replaced) {
        int length = replaced.wholeBytes();
        if (length < leastBytes
                || replaced.isLocal()
                || length > Patch.maxBlockBytes(map.typed().reader().hasManyWriters(replaced))) {
            return;
        }
        if (entries.put(replaced.dot(), new Replaced(replaced)) == null) {
            bytes += length;
        }
        Iterator<Replaced> oldest = entries.values().iterator();
        while (bytes > MAX_BYTES || entries.size() > MAX_ENTRIES) {
            bytes -= oldest.next().entry.wholeBytes();
            oldest.remove();
        }
    }

    /** An entry has come from a peer, in the place of others. Only copies of values that merge can be written by several nodes for long. */
    public void onArrival(OrMap map, VersionedEntry arrived, List<Dot> kills) {
        if (arrived.kind() == EntryKind.TYPED && arrived.largeValue() == null && arrived.wholeBytes() >= leastBytes) {
            for (Dot kill : kills) {
                Entry entry = map.dots().entry(kill);
                if (entry != null && entry.largeValue() == null) {
                    add(map, entry);
                }
            }
        }
    }

    /** The entry of a dot, even if it was replaced lately. */
    public @Nullable Entry recent(OrMap map, Dot dot) {
        Entry entry = map.dots().entry(dot);
        Replaced replaced = entry == null ? entries.get(dot) : null;
        return replaced == null ? entry : replaced.entry;
    }

    /**
     * Whether a search for a {@link #patch} is worth its time. Values that merge change in small steps. Other values
     * are mostly replaced as a whole, so a sample has to be unchanged, at its distance from the start or from the end.
     */
    boolean isPatchLikely(Entry entry, List<Dot> kills) {
        Replaced old = base(kills);
        if (old == null || entry.kind() == EntryKind.TYPED) {
            return old != null;
        }
        Object from = old.entry.storedBlock();
        Object to = entry.storedBlock();
        int fromBytes = ChunkedBytes.length(from);
        int toBytes = ChunkedBytes.length(to);
        int span = Math.min(fromBytes, toBytes) - SAMPLE_BYTES;
        for (int i = 1; i <= SAMPLE_COUNT && span >= 0; i++) {
            int at = span / (SAMPLE_COUNT + 1) * i;
            int back = at + SAMPLE_BYTES;
            if (isSampleEqual(from, at, to, at) || isSampleEqual(from, fromBytes - back, to, toBytes - back)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSampleEqual(Object one, int oneAt, Object other, int otherAt) {
        return Arrays.equals(
                ChunkedBytes.copyOfRange(one, oneAt, oneAt + SAMPLE_BYTES),
                ChunkedBytes.copyOfRange(other, otherAt, otherAt + SAMPLE_BYTES));
    }

    /** Whether a patch can start from one of these entries. */
    boolean hasBase(List<Dot> kills) {
        return base(kills) != null;
    }

    /** The oldest of these entries that is remembered. */
    private @Nullable Replaced base(List<Dot> kills) {
        for (Dot kill : kills) {
            Replaced old = entries.get(kill);
            if (old != null) {
                return old;
            }
        }
        return null;
    }

    /**
     * A patch for an entry, in at most {@code maxBytes}; null if there is none.
     *
     * @param version the entry as it is sent
     * @param kills the dots that the entry has replaced, the oldest first: the first one is what the peer has, if it has any
     */
    @Nullable
    Patch patch(OrMap map, Entry entry, VersionedEntry version, List<Dot> kills, int hops, int maxBytes) {
        boolean isStable = map.typed().reader().hasManyWriters(entry);
        Replaced old = entry.wholeBytes() > Patch.maxBlockBytes(isStable) ? null : base(kills);
        if (old == null || version.dot().equals(old.failed)) {
            return null;
        }
        BytePatch patch = difference(map, old.entry, entry, maxBytes, isStable);
        if (patch == null) {
            old.failed = lastPatch == null ? version.dot() : null;
            return null;
        }
        byte[] block = version.wholeBlock();
        return new Patch(
                version.dot(),
                version.timestamp(),
                version.touch(),
                version.leftNanos(),
                old.entry.dot(),
                block.length,
                map.blockHash(block),
                patch,
                isStable,
                kills,
                hops);
    }

    private @Nullable BytePatch difference(OrMap map, Entry old, Entry entry, int maxBytes, boolean isStable) {
        if (!old.equals(lastOld) || !entry.equals(lastNew)) {
            lastOld = old;
            lastNew = entry;
            lastPatch = isStable
                    ? map.typed().reader().stablePatch(old, entry, maxBytes)
                    : BytePatch.between(old.wholeBlock(), entry.wholeBlock(), maxBytes);
        }
        BytePatch patch = lastPatch;
        return patch == null || patch.steps().length > maxBytes ? null : patch;
    }

    /** Forgets all of them. */
    public void clear() {
        entries.clear();
        bytes = 0;
        lastOld = null;
        lastNew = null;
        lastPatch = null;
    }
}
