package io.grapevine.crdt;

import io.grapevine.base.Origin;

/**
 * Remembers the keys of a few thousand entries that others have replaced, because a peer's touch names only the dot.
 * Of two dots that share a place, it keeps the later one. Callers hold the node's lock.
 */
final class ReplacedDots {

    private static final int PLACES = 4_096;
    private static final long[] EMPTY = {};

    /** For each place, the id of a dot and the hash of its key. */
    private long[] places = EMPTY;

    void add(Origin origin, long number, long keyHash) {
        if (places.length == 0) {
            places = new long[2 * PLACES];
        }
        long id = idOf(origin, number);
        places[indexOf(id)] = id;
        places[indexOf(id) + 1] = keyHash;
    }

    /** 0 if the dot is not remembered. */
    long keyHashOf(Dot dot) {
        long id = idOf(dot.origin(), dot.number());
        return places.length > 0 && places[indexOf(id)] == id ? places[indexOf(id) + 1] : 0;
    }

    private static long idOf(Origin origin, long number) {
        return origin.hashCode() * 0x9e3779b97f4a7c15L + number;
    }

    private static int indexOf(long id) {
        return 2 * ((int) id & (PLACES - 1));
    }
}
