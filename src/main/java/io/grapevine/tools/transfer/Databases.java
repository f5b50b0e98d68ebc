package io.grapevine.tools.transfer;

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
 * @param isImplied whether only the destination has named a database, so that the source must not use any other
 */
record Databases(@Nullable Integer from, @Nullable Integer to, boolean isImplied) {

    /** From the databases that the two URLs name. */
    static Databases of(@Nullable Integer from, @Nullable Integer to) {
        if (from != null || to == null) {
            return new Databases(from, to, false);
        } else if (to != 0) {
            throw new TransferException("the destination names database " + to + ", so the source has to name one too, such as /0 at the end of its URL");
        }
        return new Databases(0, 0, true);
    }

    /** Fails if the source has keys that the user has not excluded, and that have no place at the destination. */
    void checkCovers(Side source) throws IOException {
        if (isImplied) {
            checkCovers(source.toString(), source.keyCounts(null), ", or add /0 to the source to copy only that one");
        }
    }

    void checkCovers(String source, SortedMap<Integer, Long> counts, String alternative) {
        if (isImplied && !counts.tailMap(1).isEmpty()) {
            throw new TransferException("the destination names database 0, but " + source + " has keys in database " + counts.tailMap(1).firstKey()
                    + ". Remove /0 from the destination to copy all databases" + alternative);
        }
    }

    int destinationOf(int database) {
        return to == null ? database : to;
    }

    /** How many keys those of the source have. */
    SortedMap<Integer, Long> ofSource(Side source) throws IOException {
        return source.keyCounts(from);
    }

    /** How many keys the destination has in them, by the numbers that they have at the source. */
    SortedMap<Integer, Long> ofDestination(Side destination) throws IOException {
        if (from == null) {
            return destination.keyCounts(null);
        }
        SortedMap<Integer, Long> one = new TreeMap<>();
        destination.keyCounts(destinationOf(from)).values().forEach(count -> one.put(from, count));
        return one;
    }

    /** How many keys of the destination are outside these databases, as far as it reports them. */
    long countOutside(Side destination) throws IOException {
        return from == null || destination.info("keyspace").get(0).isEmpty() ? 0 : Math.max(0, total(destination.keyCounts(null)) - total(ofDestination(destination)));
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
