package io.grapevine.crdt;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import java.util.Objects;
import java.util.TreeMap;

/** A set of dots, stored as ranges. Adding or removing one dot takes the same time in a set of millions. */
final class DotRanges {

    private final TreeMap<Origin, SeenNumbers> byOrigin = new TreeMap<>();
    private long size;

    long size() {
        return size;
    }

    void add(Dot dot) {
        size += byOrigin.computeIfAbsent(dot.origin(), origin -> new SeenNumbers((first, last) -> 0)).add(dot.number(), dot.number());
    }

    /** @param dot a dot of the set */
    void remove(Dot dot) {
        SeenNumbers numbers = Objects.requireNonNull(byOrigin.get(dot.origin()));
        numbers.remove(dot.number());
        size--;
        if (numbers.isEmpty()) {
            byOrigin.remove(dot.origin());
        }
    }

    /** The highest dot of a set that is not empty. */
    Dot last() {
        Origin origin = byOrigin.lastKey();
        return new Dot(origin, highest(origin));
    }

    /** The highest number of an origin; 0 if there is none. */
    long highest(Origin origin) {
        SeenNumbers numbers = byOrigin.get(origin);
        return numbers == null ? 0 : numbers.highest();
    }

    boolean contains(Dot dot) {
        SeenNumbers numbers = byOrigin.get(dot.origin());
        return numbers != null && numbers.contains(dot.number(), dot.number());
    }

    /** A copy of the numbers from {@code first} to {@code last}, both included. */
    LongRangeSet within(Origin origin, long first, long last) {
        SeenNumbers numbers = byOrigin.get(origin);
        return numbers == null ? new LongRangeSet() : numbers.within(first, last);
    }
}
