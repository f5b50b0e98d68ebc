package io.grapevine.replication.expiry;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.protocol.ReplicationMessage.Dots;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Collects dots in any order. Sorting them once is cheaper than inserting each into a set of ranges. */
final class UnsortedDots {

    private final Map<Origin, LongStream.Builder> byOrigin = new TreeMap<>();

    void add(Origin origin, long number) {
        byOrigin.computeIfAbsent(origin, any -> LongStream.builder()).add(number);
    }

    /** The dots by origin. To be called once. */
    List<Dots> sorted() {
        List<Dots> dots = new ArrayList<>();
        byOrigin.forEach((origin, unsorted) -> {
            LongRangeSet numbers = new LongRangeSet();
            unsorted.build().sorted().forEach(numbers::add);
            dots.add(new Dots(origin, numbers));
        });
        return dots;
    }
}
