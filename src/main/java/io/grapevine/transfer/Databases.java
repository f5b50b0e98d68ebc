package io.grapevine.transfer;

import java.io.IOException;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Which databases a transfer copies, and to which ones.
 *
 * @param from null for all
 * @param to null if each keeps its number
 */
record Databases(@Nullable Integer from, @Nullable Integer to) {

    Databases {
        if (from == null && to != null && to != 0) {
            throw new TransferException("the destination names database " + to + ", so the source has to name one too, such as /0 at the end of its URL");
        }
        to = from == null ? null : to;
    }

    int destinationOf(int database) {
        return to == null ? database : to;
    }

    /** How many keys those of the source have. */
    SortedMap<Integer, Long> ofSource(Side source) throws IOException {
        SortedMap<Integer, Long> counts = source.keyCounts();
        return from == null ? counts : new TreeMap<>(counts.subMap(from, from + 1));
    }

    /** How many keys the destination has in them, by the numbers that they have at the source. */
    SortedMap<Integer, Long> ofDestination(Side destination) throws IOException {
        SortedMap<Integer, Long> counts = destination.keyCounts();
        if (from == null) {
            return counts;
        }
        SortedMap<Integer, Long> one = new TreeMap<>();
        counts.subMap(destinationOf(from), destinationOf(from) + 1).values().forEach(count -> one.put(from, count));
        return one;
    }

    /** Those that have keys on either side. */
    SortedSet<Integer> inUse(Side source, Side destination) throws IOException {
        SortedSet<Integer> all = new TreeSet<>(ofSource(source).keySet());
        all.addAll(ofDestination(destination).keySet());
        return all;
    }

    static long total(SortedMap<Integer, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }
}
