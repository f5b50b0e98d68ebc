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

    private static final class Table {
        private final @Nullable Read[] reads = new Read[PLACES];
        /** The hash of each place's key. A miss reads only these, and saves the CPU cache misses of loading two other keys. */
        private final int[] hashes = new int[PLACES];
        /** For each place, the hash of the last key that found it taken. */
        private final int[] waiting = new int[PLACES];

        @Nullable Read at(int place, String key) {
            Read read = hashes[place] == key.hashCode() ? reads[place] : null;
            return read != null && read.key.equals(key) ? read : null;
        }

        /**
         * A key pushes another one out only when it is read for the second time. An entry is a copy, and copies of keys that are read once would live just long enough
         * to keep the garbage collector busy.
         */
        boolean hasWaited(int place, String key) {
            boolean isSecond = waiting[place] == key.hashCode();
            waiting[place] = key.hashCode();
            return isSecond;
        }
    }

    /** Created with the first read. */
    private @Nullable Table table;

    /** The live entry of a key, whose ttl may have run out; null if it is not remembered. */
    public @Nullable Entry find(String key) {
        Table all = table;
        if (all == null) {
            return null;
        }
        int place = placeOf(key);
        Read read = all.at(place, key);
        if (read == null) {
            read = all.at(place ^ 1, key);
        }
        return read != null && read.entry.isShown() ? read.entry : null;
    }

    public void add(String key, Entry entry) {
        if (entry.isLocal() || entry.weightBytes() > MAX_ENTRY_BYTES || entry.kind() != EntryKind.PLAIN) {
            return;
        }
        Table all = table;
        if (all == null) {
            all = new Table();
            table = all;
        }
        int place = placeOf(key);
        Read before = all.reads[place];
        if (before != null && all.at(place, key) == null) {
            if (all.reads[place ^ 1] != null && !all.hasWaited(place, key)) {
                return;
            }
            all.reads[place ^ 1] = before;
            all.hashes[place ^ 1] = all.hashes[place];
        }
        all.reads[place] = new Read(key, entry);
        all.hashes[place] = key.hashCode();
    }

    private static int placeOf(String key) {
        int hash = key.hashCode() * 0x9e3779b9;
        return hash >>> Integer.SIZE - Integer.numberOfTrailingZeros(PLACES);
    }
}
