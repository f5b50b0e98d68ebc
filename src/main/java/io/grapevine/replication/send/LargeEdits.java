package io.grapevine.replication.send;

import io.grapevine.base.LargeValue;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.ReplicationMessage.Edit;
import io.grapevine.protocol.WireSizes;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.LargeDifference;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tells of entries with {@linkplain LargeValue large values} as their difference from {@linkplain ReplacedLargeEntries those that they have replaced}, and that a
 * peer has.
 */
public final class LargeEdits {

    /** With more changes than this, and than a quarter of the entry, it is sent whole. */
    private static final int MAX_CHANGED_BYTES = 256 << 10;
    /** Steps whose edits are expected to take up to this part of the space are tried first. */
    private static final double FILLED = 0.9;
    /** An edit of fewer bytes does not tell how long others will be, unless more had changed for each of them. */
    private static final int TELLING_BYTES = 256;

    private final ReplacedLargeEntries replaced;

    /** The last difference that was computed. All peers need the same one. */
    private @Nullable EntryBlock lastEarlier;
    private @Nullable EntryBlock lastLater;
    private int lastMostBytes;
    private @Nullable LargeDifference lastDifference;
    /** How many bytes had changed for each one of the last edit: old and new fields count, and edits write them in fewer bytes. */
    private double changedByEditByte = 3;

    LargeEdits(ReplacedLargeEntries replaced) {
        this.replaced = replaced;
    }

    /**
     * An entry as its difference from the one that the peer has; null if that is not known any more, or if too much has changed.
     *
     * @param version the entry as it is sent
     * @param kills the dots that the entry has replaced, the oldest first: the first one is what the peer has, if it has any
     * @param mostBytes how long the edit may be
     */
    public @Nullable Edit edit(Entry entry, VersionedEntry version, List<Dot> kills, int hops, int mostBytes) {
        Entry old = kills.isEmpty() ? null : replaced.get(kills.get(0));
        return old == null ? null : edit(old, entry, version, kills, hops, mostBytes);
    }

    /** As {@link #edit(Entry, VersionedEntry, List, int, int)}; if that is too long, for the entry as it was at the last step for which it is not. */
    @Nullable Edit editOrStep(Entry entry, VersionedEntry version, List<Dot> kills, int hops, int mostBytes) {
        Entry old = kills.isEmpty() ? null : replaced.get(kills.get(0));
        LargeValue value = entry.largeValue();
        if (old == null || value == null) {
            return null;
        }
        // To find out that it is too long takes as long as to make it.
        boolean isLong = value.changedBytesSince(old.largeValue()) > changedByEditByte * mostBytes;
        Edit first = isLong ? step(old, entry, version, kills, hops, mostBytes) : edit(old, entry, version, kills, hops, mostBytes);
        return first != null ? first : isLong ? edit(old, entry, version, kills, hops, mostBytes) : step(old, entry, version, kills, hops, mostBytes);
    }

    private @Nullable Edit step(Entry old, Entry entry, VersionedEntry version, List<Dot> kills, int hops, int mostBytes) {
        Edit edit = step(old, entry, version, kills, hops, mostBytes, (int) (FILLED * changedByEditByte * mostBytes));
        return edit == null ? step(old, entry, version, kills, hops, mostBytes, mostBytes) : edit;
    }

    private @Nullable Edit step(Entry old, Entry entry, VersionedEntry version, List<Dot> kills, int hops, int mostBytes, int mostChangedBytes) {
        Entry last = null;
        for (Dot kill : kills) {
            Entry step = kill.origin().equals(entry.origin()) ? replaced.replaced(kill) : null;
            LargeValue value = step == null || step.equals(old) ? null : step.largeValue();
            if (step != null && value != null && (last == null || last.number() < kill.number()) && hasTtlOf(step, entry)
                    && value.changedBytesSince(old.largeValue()) <= mostChangedBytes) {
                last = step;
            }
        }
        if (last == null) {
            return null;
        }
        // What other nodes have written may have been replaced only later.
        List<Dot> killed = new ArrayList<>();
        for (Dot kill : kills) {
            if (kill.equals(old.dot()) || kill.origin().equals(last.origin()) && kill.number() < last.number()) {
                killed.add(kill);
            }
        }
        return edit(old, last, version, killed, hops, mostBytes);
    }

    private static boolean hasTtlOf(Entry one, Entry other) {
        return one.deadlineNanos() == other.deadlineNanos() && one.touch() == other.touch();
    }

    /** @param sent gives the ttl */
    private @Nullable Edit edit(Entry old, Entry later, VersionedEntry sent, List<Dot> kills, int hops, int mostBytes) {
        LargeDifference difference = difference(old, later, mostBytes);
        Edit edit = difference == null ? null
                : new Edit(later.dot(), later.timestamp(), sent.touch(), sent.leftNanos(), old.dot(), difference, later.wholeBytes(), kills, hops);
        if (edit == null || WireSizes.of(edit) > mostBytes) {
            return null;
        }
        LargeValue value = later.largeValue();
        int length = edit.difference().changes().length;
        double ratio = value == null ? 1 : Math.min(MAX_CHANGED_BYTES, value.changedBytesSince(old.largeValue())) / (double) length;
        if (length >= TELLING_BYTES || ratio > changedByEditByte) {
            changedByEditByte = Math.max(1, ratio);
        }
        return edit;
    }

    /** An entry as its difference from one of those that a peer has; null if it is not known to have replaced one of them, or if too much has changed. */
    public @Nullable Edit edit(OrMap map, Entry entry, VersionedEntry version, List<Dot> have) {
        LargeValue value = entry.largeValue();
        for (int i = have.size() - 1; i >= 0 && value != null; i--) {
            Entry old = replaced.recent(map, have.get(i));
            if (old != null && !old.equals(entry) && value.containsWritesOf(old.largeValue())) {
                // Only the last one: those that came before differ by more, and to find that out takes long.
                LargeDifference difference = LargeDifference.between(old, entry, Math.max(MAX_CHANGED_BYTES, entry.wholeBytes() / 4));
                return difference == null ? null
                        : new Edit(version.dot(), version.timestamp(), version.touch(), version.leftNanos(), have.get(i), difference, entry.wholeBytes(), List.of(), 0);
            }
        }
        return null;
    }

    private @Nullable LargeDifference difference(Entry earlier, Entry later, int mostBytes) {
        if (!earlier.equals(lastEarlier) || !later.equals(lastLater) || mostBytes != lastMostBytes) {
            lastEarlier = earlier;
            lastLater = later;
            lastMostBytes = mostBytes;
            lastDifference = LargeDifference.between(earlier, later, mostBytes, true);
        }
        return lastDifference;
    }

    /** Frees the memory of the last difference. */
    void forget() {
        lastEarlier = null;
        lastLater = null;
        lastDifference = null;
    }
}
