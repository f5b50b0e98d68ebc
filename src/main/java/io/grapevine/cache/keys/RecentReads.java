package io.grapevine.cache.keys;

import io.grapevine.crdt.Entry;
import io.grapevine.store.block.EntryKind;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which entries {@code Cache.get} has found lately, by the text of their keys. So a program that reads the same keys again and again
 * needs neither their bytes nor their hash, which take longer than finding the entry.
 *
 * <p>An entry that was replaced, removed or hidden is not found here. Thread-safe: threads may overwrite each other's places, which does no harm.
 */
public final class RecentReads {

    /** How many reads are remembered. Each key has two places, or many pairs of keys would push each other out. */
    private static final int PLACES = 32_768;
    /** Longer entries are not remembered, because they would stay in memory after their end. */
    private static final int MAX_ENTRY_BYTES = 512;

    private static final class Read {
        private final String key;
        private final Entry entry;

        Read(String key, Entry entry) {
            this.key = key;
            this.entry = entry;
        }
    }

    /** Created with the first read. */
    private @Nullable Read @Nullable [] places;
    /** For each place, the hash of the last key that found it taken. Created with the first of them. */
    private int @Nullable [] waiting;

    /** The live entry of a key, whose ttl may have run out; null if it is not remembered. */
    public @Nullable Entry find(String key) {
        @Nullable Read[] all = places;
        if (all == null) {
            return null;
        }
        int place = placeOf(key);
        Read read = all[place];
        if (read == null || !read.key.equals(key)) {
            read = all[place ^ 1];
            if (read == null || !read.key.equals(key)) {
                return null;
            }
        }
        return read.entry.isShown() ? read.entry : null;
    }

    public void add(String key, Entry entry) {
        if (entry.isLocal() || entry.weightBytes() > MAX_ENTRY_BYTES || entry.kind() != EntryKind.PLAIN) {
            return;
        }
        @Nullable Read[] all = places;
        if (all == null) {
            all = new Read[PLACES];
            places = all;
        }
        int place = placeOf(key);
        Read before = all[place];
        if (before != null && !before.key.equals(key)) {
            if (all[place ^ 1] != null && !hasWaited(place, key)) {
                return;
            }
            all[place ^ 1] = before;
        }
        all[place] = new Read(key, entry);
    }

    /**
     * A key pushes another one out only when it is read for the second time. An entry is a copy, and copies of keys that are read once would live just long enough to
     * keep the garbage collector busy.
     */
    private boolean hasWaited(int place, String key) {
        int[] hashes = waiting;
        if (hashes == null) {
            hashes = new int[PLACES];
            waiting = hashes;
        }
        boolean isSecond = hashes[place] == key.hashCode();
        hashes[place] = key.hashCode();
        return isSecond;
    }

    private static int placeOf(String key) {
        int hash = key.hashCode() * 0x9e3779b9;
        return hash >>> Integer.SIZE - Integer.numberOfTrailingZeros(PLACES);
    }
}
