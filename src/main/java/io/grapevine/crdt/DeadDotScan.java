package io.grapevine.crdt;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Finds out which of the given dots are dead in a replica, slice by slice. A dead dot stays dead, so the map may change
 * between slices. For the writing thread.
 */
public final class DeadDotScan {

    private record OriginDots(Origin origin, LongRangeSet numbers) {}

    private final OrMap map;
    private final ArrayDeque<OriginDots> remaining = new ArrayDeque<>();
    private int run;

    DeadDotScan(OrMap map, Map<Origin, LongRangeSet> of) {
        this.map = map;
        of.forEach((origin, numbers) -> remaining.add(new OriginDots(origin, numbers)));
    }

    /**
     * Looks at the next ranges.
     *
     * @param maxRuns the most ranges to look at; an origin counts as one more
     * @param visitor receives dead numbers of an origin; an origin may come several times
     * @return false when the scan is complete
     */
    public boolean next(int maxRuns, BiConsumer<Origin, LongRangeSet> visitor) {
        int left = maxRuns;
        while (left > 0 && !remaining.isEmpty()) {
            OriginDots at = remaining.element();
            LongRangeSet dead = new LongRangeSet();
            int to = (int) Math.min(at.numbers.rangeCount(), (long) run + left);
            for (int i = run; i < to; i++) {
                dead.addAll(map.dots().dead(at.origin, at.numbers.first(i), at.numbers.last(i)));
            }
            left -= 1 + to - run;
            run = to;
            if (!dead.isEmpty()) {
                visitor.accept(at.origin, dead);
            }
            if (run == at.numbers.rangeCount()) {
                remaining.remove();
                run = 0;
            }
        }
        return !remaining.isEmpty();
    }
}
