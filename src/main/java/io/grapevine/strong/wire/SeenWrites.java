package io.grapevine.strong.wire;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The writes to merged keys that a member had seen when it stopped writing to the frozen prefixes. The leader takes their keys over only when it has seen
 * the same, removals included.
 */
public record SeenWrites(List<String> frozen, SortedMap<Origin, LongRangeSet> numbers) {

    public static SeenWrites of(OrMap map, List<String> frozen) {
        SortedMap<Origin, LongRangeSet> numbers = new TreeMap<>();
        map.dots().origins().forEach(origin -> numbers.put(origin, map.dots().seen(origin)));
        return new SeenWrites(frozen, numbers);
    }

    public static SeenWrites read(Input in) {
        SeenWrites seen = new SeenWrites(in.texts(), new TreeMap<>());
        for (int origins = in.count(); origins > 0; origins--) {
            LongRangeSet set = new LongRangeSet();
            seen.numbers.put(in.origin(), set);
            for (int ranges = in.count(); ranges > 0; ranges--) {
                set.add(in.i64(), in.i64());
            }
        }
        return seen;
    }

    public void write(Output out) {
        out.texts(frozen).i32(numbers.size());
        numbers.forEach((origin, set) -> {
            out.origin(origin).i32(set.rangeCount());
            set.forEachRange((first, last) -> out.i64(first).i64(last));
        });
    }

    /** Crosses out what a map has seen. Returns whether nothing is left. */
    public boolean removeSeenBy(OrMap map) {
        numbers.replaceAll((origin, set) -> map.lapsed().exclude(origin, set.minus(map.dots().seen(origin))));
        numbers.values().removeIf(LongRangeSet::isEmpty);
        return numbers.isEmpty();
    }
}
