package io.grapevine.node.increments;

import io.grapevine.base.BytePatch;
import io.grapevine.base.ContentHash;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.protocol.SnapshotBlock.Edit;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.LargeDifference;
import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The large collections and documents that a snapshot and its increments contain, so that their successors can be
 * written as edits. The references are soft: while the disk hangs, a replaced value gives way to the cache, and its
 * successor is written whole. Not thread-safe, and needs no lock.
 */
public final class SavedValues {

    /** A smaller value costs about as much as the pages that a sync writes anyway. */
    private static final int MIN_BYTES = 8 << 10;
    /** An edit is at most this long, and at most half as long as its value. */
    private static final int MAX_EDIT_BYTES = 16 << 20;
    /** How many versions of a key are tried as the base. Concurrent writers have one each. */
    private static final int MAX_TRIES = 4;

    private record Saved(Dot dot, long keyHash, SoftReference<Object> content) {}

    private final TreeMap<Dot, Saved> byDot = new TreeMap<>();
    /** The versions of each key, in the order in which they were written. */
    private final Map<Long, List<Saved>> byKeyHash = new TreeMap<>();

    private final List<Saved> ended = new ArrayList<>();

    /** Notes an entry whose content is in the files. */
    public void add(Entry entry) {
        if (isLarge(entry) && !byDot.containsKey(entry.dot())) {
            Saved saved = new Saved(entry.dot(), entry.keyHash(), new SoftReference<>(entry.content()));
            byDot.put(saved.dot, saved);
            byKeyHash.computeIfAbsent(saved.keyHash, hash -> new ArrayList<>(2)).add(saved);
        }
    }

    /** Whether the files are known to have the content of this entry. */
    boolean contains(Entry entry) {
        Saved saved = isLarge(entry) ? byDot.get(entry.dot()) : null;
        return saved != null && entry.content().equals(saved.content.get());
    }

    /** Notes dots that have no entry any more. They serve as bases until {@link #dropEnded}. */
    void onEnded(Origin origin, LongRangeSet numbers) {
        if (!byDot.isEmpty()) {
            numbers.forEachRange((first, last) ->
                    ended.addAll(byDot.subMap(new Dot(origin, first), true, new Dot(origin, last), true)
                            .values()));
        }
    }

    void dropEnded() {
        for (Saved saved : ended) {
            if (byDot.remove(saved.dot) != null) {
                List<Saved> versions = Objects.requireNonNull(byKeyHash.get(saved.keyHash));
                versions.remove(saved);
                if (versions.isEmpty()) {
                    byKeyHash.remove(saved.keyHash);
                }
            }
        }
        ended.clear();
    }

    /** Returns null if the entry has to be written whole. */
    @Nullable
    Edit toEdit(Entry entry, long leftNanos) {
        List<Saved> versions = isLarge(entry) ? byKeyHash.getOrDefault(entry.keyHash(), List.of()) : List.of();
        for (int i = versions.size() - 1; i >= Math.max(0, versions.size() - MAX_TRIES); i--) {
            Saved saved = versions.get(i);
            Object content = saved.content.get();
            if (content == null || saved.dot.equals(entry.dot())) {
                continue;
            }
            VersionedEntry base = new VersionedEntry(saved.dot, 0, 0, content);
            LargeDifference difference = between(base, entry);
            Edit edit = difference == null
                    ? null
                    : new Edit(entry.dot(), entry.timestamp(), entry.touch(), leftNanos, saved.dot, difference);
            // A peer that cannot apply an edit fetches the value, but a starting node has nobody to ask.
            if (edit != null && apply(edit, base) != null) {
                return edit;
            }
        }
        return null;
    }

    /** Returns null if the edit does not fit the base. */
    static @Nullable VersionedEntry apply(Edit edit, EntryBlock base) {
        LargeDifference difference = edit.difference();
        if (base.largeValue() != null) {
            return VersionedEntry.of(edit.dot(), edit.timestamp(), edit.touch(), edit.leftNanos(), difference, base);
        }
        byte[] block = difference.head().apply(base.block(), difference.headBytes());
        return block == null || ContentHash.of(block) != difference.contentHash()
                ? null
                : VersionedEntry.of(edit.dot(), edit.timestamp(), edit.touch(), edit.leftNanos(), block);
    }

    private static @Nullable LargeDifference between(EntryBlock base, Entry entry) {
        int maxBytes = Math.min(MAX_EDIT_BYTES, entry.wholeBytes() / 2);
        if (base.largeValue() != null || entry.largeValue() != null) {
            return LargeDifference.between(base, entry, maxBytes, true);
        }
        // A value of a few long elements is one block.
        byte[] block = entry.block();
        BytePatch patch = BytePatch.between(base.block(), block, maxBytes);
        return patch == null ? null : new LargeDifference(block.length, patch, new byte[0], ContentHash.of(block));
    }

    private static boolean isLarge(Entry entry) {
        return entry.kind() == EntryKind.TYPED && entry.wholeBytes() >= MIN_BYTES;
    }
}
