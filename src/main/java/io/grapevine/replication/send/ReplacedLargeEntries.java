package io.grapevine.replication.send;

import io.grapevine.base.LargeValue;
import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.store.block.EntryBlock;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers for some seconds entries with {@linkplain io.grapevine.base.LargeValue large values} that were replaced here, by whichever node. A peer that has
 * such an entry needs only what has changed. And of two edits of one entry that come from different nodes, the second one finds it here. Of the entries that were
 * replaced before any peer heard of them, only some are kept, as steps: where clients write so much that the changes do not fit into a datagram, peers get the
 * entry as it was at the last step that does.
 *
 * <p>An entry shares most of its memory with the one that replaced it, so the limit counts what differs. Where that is much, the entry is not kept.
 */
public final class ReplacedLargeEntries {

    static final int MAX_ENTRIES = 4_096;
    private static final int MAX_UNSENT = 1_024;
    private static final int MAX_LAST_SHARED = 32;
    /** As many as there are other members in a cluster where each node sends its changes to all. */
    private static final int MAX_FETCHED = 16;
    /**
     * The limit for all of them together is this, or a sixteenth of what the map may hold if that is more. The {@link #fetched} ones have the same limit, and both together stay
     * below a tenth of a heap of 256 MB.
     */
    static final int LEAST_MAX_BYTES = 12 << 20;
    static final long KEPT_NANOS = 10_000_000_000L;
    /** About what an entry keeps in memory for each {@linkplain LargeValue#changedBytesSince changed byte} of short parts, and at least. */
    private static final long BYTES_BY_CHANGED_BYTE = 24;
    /** What it keeps for each changed part beside the part itself: a path of the tree. For long parts, that is the closer estimate. */
    private static final long BYTES_BY_CHANGED_PART = 8 << 10;
    private static final int LEAST_BYTES = 512;
    /** There is a step each time that so many bytes have {@linkplain LargeValue#changedBytes changed}. The edit that tells of them is mostly much shorter. */
    private static final int STEP_BYTES = 1 << 10;

    private record KeptEntry(Entry entry, long bytes, long sinceNanos) {}

    /** The oldest first. */
    private final Map<Dot, KeptEntry> entries = new LinkedHashMap<>();
    private long maxBytes;
    private final LargeEdits edits = new LargeEdits(this);
    /** The entry that was added last. */
    private @Nullable Dot newest;
    /** What this node has written, and no peer has heard of. */
    private final Set<Dot> unsent = new LinkedHashSet<>();
    /** The entries that this node and a peer have, those of which they learned last. Only the latest one of each key and writer, by {@link #onShared}. */
    private final Map<Long, Dot> lastShared = new LinkedHashMap<>();
    /**
     * The last entries that peers have fetched, the oldest first. By the time that one has arrived, clients may have written so much that it is not among
     * {@link #entries} any more. The peer would then fetch the next one whole, and that takes even longer.
     * Also holds the entries of {@link #addLateArrival}.
     */
    private final Map<Dot, KeptEntry> fetched = new LinkedHashMap<>();
    private long fetchedBytes;
    private long bytes;

    /** @param maxBytes what the map may hold */
    public ReplacedLargeEntries(long maxBytes) {
        this.maxBytes = Math.max(LEAST_MAX_BYTES, maxBytes / 16);
    }

    public LargeEdits edits() {
        return edits;
    }

    /** This node has written an entry, and will tell its peers of it. */
    public void onWritten(Dot dot) {
        if (unsent.size() == MAX_UNSENT) {
            Iterator<Dot> oldest = unsent.iterator();
            oldest.next();
            oldest.remove();
        }
        unsent.add(dot);
    }

    /** An entry has come from a peer, or is sent to one. */
    public void onShared(long keyHash, Dot dot) {
        unsent.remove(dot);
        // A collection that clients write all the time would else displace the others.
        long place = keyHash ^ dot.origin().low();
        Dot known = lastShared.get(place);
        if (known == null || known.number() < dot.number()) {
            lastShared.remove(place);
            lastShared.put(place, dot);
        }
        if (lastShared.size() > MAX_LAST_SHARED) {
            lastShared.remove(lastShared.keySet().iterator().next());
        }
    }

    /** The dots of {@link #onShared}, the latest last. Some of the entries may be forgotten. */
    public Collection<Dot> lastShared() {
        return lastShared.values();
    }

    /** An entry was replaced by a write of this node. */
    public void add(Now now, Entry replaced, Entry by) {
        if (replaced.isLocal()) {
            return;
        }
        if (!unsent.remove(replaced.dot()) || isStep(replaced, by)) {
            keep(now, replaced, by);
        } else if (newest != null) {
            // The one that is kept differs by more now.
            long more = keptBytes(replaced, by);
            bytes += more;
            entries.computeIfPresent(newest, (dot, kept) -> new KeptEntry(kept.entry, kept.bytes + more, kept.sinceNanos));
        }
    }

    private static boolean isStep(Entry replaced, Entry by) {
        LargeValue before = replaced.largeValue();
        LargeValue after = by.largeValue();
        return before != null && after != null && before.changedBytes() / STEP_BYTES != after.changedBytes() / STEP_BYTES;
    }

    /** Takes no time that grows with the values: to compare them would take longer than the write, and mostly nobody asks for the difference. */
    private static long keptBytes(Entry replaced, EntryBlock by) {
        long whole = replaced.weightBytes();
        LargeValue value = by.largeValue();
        long changed = value == null ? whole : value.changedBytesSince(replaced.largeValue());
        if (value == null || changed >= whole) {
            return whole;
        }
        long changedParts = 1 + changed * value.partCount() / Math.max(1, value.weightBytes());
        return Math.min(whole, LEAST_BYTES + Math.min(BYTES_BY_CHANGED_BYTE * changed, changed + BYTES_BY_CHANGED_PART * changedParts));
    }

    /** An entry was replaced by one that a peer has, too. */
    public void keep(Now now, Entry replaced, EntryBlock by) {
        LargeValue value = replaced.largeValue();
        long kept = keptBytes(replaced, by) + (value == null ? 0 : value.unsharedBytes());
        if (kept <= maxBytes / 2 && entries.putIfAbsent(replaced.dot(), new KeptEntry(replaced, kept, now.nanos())) == null) {
            newest = replaced.dot();
            bytes += kept;
            forget(now);
        }
    }

    /** A peer has fetched the entry, whole or as its difference from another one. */
    public void addFetched(Now now, Entry entry) {
        if (entry.largeValue() != null) {
            onShared(entry.keyHash(), entry.dot());
            KeptEntry before = fetched.remove(entry.dot());
            fetchedBytes -= before == null ? 0 : before.bytes;
            fetched.put(entry.dot(), new KeptEntry(entry, entry.weightBytes(), now.nanos()));
            fetchedBytes += entry.weightBytes();
            forgetFetched(now);
        }
    }

    /**
     * Keeps an entry that was replaced while this node was fetching it, as the base of the peer's next edit. Without
     * it, that edit would cause another fetch, whose result can be outdated again.
     */
    public void addLateArrival(Now now, Entry entry) {
        if (entry.weightBytes() <= maxBytes / 2 && get(entry.dot()) == null) {
            addFetched(now, entry);
        }
    }

    /** Forgets those that are old, and the oldest ones if there are too many. The last one stays, however large it is. */
    private void forgetFetched(Now now) {
        Iterator<KeptEntry> oldest = fetched.values().iterator();
        while (oldest.hasNext()) {
            KeptEntry kept = oldest.next();
            boolean isTooMuch = fetched.size() > 1 && (fetched.size() > MAX_FETCHED || fetchedBytes > maxBytes);
            if (!isTooMuch && now.nanos() - kept.sinceNanos < KEPT_NANOS) {
                return;
            }
            fetchedBytes -= kept.bytes;
            oldest.remove();
        }
    }

    public @Nullable Entry get(Dot dot) {
        Entry found = replaced(dot);
        if (found != null) {
            return found;
        }
        KeptEntry kept = fetched.get(dot);
        return kept == null ? null : kept.entry;
    }

    /** The same without entries that are only kept because a peer has fetched them. */
    @Nullable Entry replaced(Dot dot) {
        KeptEntry kept = entries.get(dot);
        return kept == null ? null : kept.entry;
    }

    /** The entry of a dot, even if it was replaced lately. */
    public @Nullable Entry recent(OrMap map, Dot dot) {
        Entry live = map.dots().entry(dot);
        return live == null ? get(dot) : live;
    }

    /** When an entry was replaced; now if it is forgotten. */
    long replacedNanos(Now now, Dot dot) {
        KeptEntry kept = entries.get(dot);
        return kept == null ? now.nanos() : kept.sinceNanos;
    }

    /** Forgets the oldest entries if they are too old, too many or too large together. */
    public void forget(Now now) {
        forgetFetched(now);
        Iterator<KeptEntry> oldest = entries.values().iterator();
        while (oldest.hasNext()) {
            KeptEntry kept = oldest.next();
            if (now.nanos() - kept.sinceNanos < KEPT_NANOS && entries.size() <= MAX_ENTRIES && bytes <= maxBytes) {
                return;
            }
            bytes -= kept.bytes;
            oldest.remove();
        }
        newest = null;
        edits.forget();
    }

    public void clear() {
        entries.clear();
        newest = null;
        unsent.clear();
        lastShared.clear();
        fetched.clear();
        fetchedBytes = 0;
        bytes = 0;
        edits.forget();
    }

    /** As {@code Replication.shrinkBuffers}. */
    public void shrink(double share) {
        maxBytes = (long) (maxBytes * share);
    }
}
