package io.grapevine.crdt;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Reads the present state of {@link ChangedDots}, slice by slice. For the writing thread. */
public final class ChangeScan {

    /** A large value shares its memory with its successors, so a slice that holds it counts only this much. */
    private static final int LARGE_VALUE_BYTES = 4 << 10;

    /** The state of some dots at one moment. Live dots whose entries have not changed are left out. */
    public static final class Slice {
        /** The entries that are new. */
        public final List<Entry> added = new ArrayList<>();
        /** The entries that have got another TTL, new ones included. */
        public final List<Entry> retimed = new ArrayList<>();

        public final Map<Origin, LongRangeSet> dead = new TreeMap<>();
        public final Map<Origin, LongRangeSet> unknown = new TreeMap<>();
        /** The last touches of those unknown dots whose entries have expired, as in {@link ExpiredTouch}. */
        public final Map<Dot, Long> expiredTouches = new LinkedHashMap<>();

        private long stepsLeft;
        private long bytesLeft;
        /** Stops the JIT from removing the reads of a prefetch. */
        @SuppressWarnings("unused")
        private long prefetched;
    }

    private record Numbers(Origin origin, LongRangeSet changed, LongRangeSet added, LongRangeSet retimed) {}

    private final ArrayDeque<Numbers> remaining = new ArrayDeque<>();
    /** The position in the first origin: the index of a range, and the last number that was read. */
    private int range;

    private long readUpTo;

    ChangeScan(Collection<ChangedDots.OfOrigin> origins) {
        for (ChangedDots.OfOrigin dots : origins) {
            remaining.add(
                    new Numbers(dots.origin, dots.changed.numbers(), dots.added.numbers(), dots.retimed.numbers()));
        }
    }

    public boolean isDone() {
        return remaining.isEmpty();
    }

    /**
     * Reads the next dots.
     *
     * @param maxSteps about the most ranges and entries to look at
     * @param maxBytes the slice ends after the entry that exceeds this
     */
    public Slice next(OrMap map, int maxSteps, int maxBytes) {
        Slice slice = new Slice();
        slice.stepsLeft = maxSteps;
        slice.bytesLeft = maxBytes;
        while (!isDone() && slice.stepsLeft > 0 && slice.bytesLeft > 0) {
            Numbers at = remaining.element();
            long last = at.changed.last(range);
            readUpTo = read(map, at, Math.max(readUpTo + 1, at.changed.first(range)), last, slice);
            if (readUpTo == last && ++range == at.changed.rangeCount()) {
                remaining.remove();
                range = 0;
                readUpTo = 0;
            }
        }
        return slice;
    }

    /** Reads a range, or its beginning. Returns the last number that was read. */
    private static long read(OrMap map, Numbers at, long first, long last, Slice slice) {
        DotView dots = map.dots();
        if (dots.areDead(at.origin, first, last)) {
            slice.dead.computeIfAbsent(at.origin, origin -> new LongRangeSet()).add(first, last);
            slice.stepsLeft--;
            return last;
        }
        int limit = (int) slice.stepsLeft;
        LongRangeSet live = dots.live(at.origin, first, last, limit);
        long end = live.size() == limit ? live.highest() : last;
        if (live.size() > 1) {
            slice.prefetched = dots.prefetch(at.origin, first, end, (int) live.size());
        }
        LongRangeSet seen = dots.seen(at.origin, first, end);
        LongRangeSet lapsed = at.retimed.within(first, end).minus(seen).head(limit);
        end = readEntries(dots, at, live, lapsed.size() == limit ? lapsed.highest() : end, slice);

        addAll(slice.dead, at.origin, seen.minus(live).within(first, end));
        addAll(slice.unknown, at.origin, LongRangeSet.of(first, end).minus(seen));
        lapsed.within(first, end).forEach(number -> readExpiredTouch(map, new Dot(at.origin, number), slice));
        slice.stepsLeft -= 1 + live.size() + lapsed.size();
        return end;
    }

    /** Returns {@code last}, or the number of the entry that has filled the slice. */
    private static long readEntries(DotView dots, Numbers at, LongRangeSet live, long last, Slice slice) {
        for (int i = 0; i < live.rangeCount(); i++) {
            for (long number = live.first(i); number <= Math.min(last, live.last(i)); number++) {
                boolean isAdded = at.added.contains(number);
                boolean isRetimed = at.retimed.contains(number);
                if (!isAdded && !isRetimed) {
                    continue;
                }
                Entry entry = Objects.requireNonNull(dots.entry(new Dot(at.origin, number)));
                if (isAdded) {
                    slice.added.add(entry);
                }
                if (isRetimed) {
                    slice.retimed.add(entry);
                }
                boolean isSmall = isAdded && entry.largeValue() == null;
                slice.bytesLeft -= isSmall ? entry.wholeBytes() : Math.min(entry.wholeBytes(), LARGE_VALUE_BYTES);
                if (slice.bytesLeft <= 0) {
                    return number;
                }
            }
        }
        return last;
    }

    private static void readExpiredTouch(OrMap map, Dot dot, Slice slice) {
        long touch = map.lapsed().touchOf(dot);
        if (touch >= 0) {
            // On the disk, a touch of 0 has another meaning.
            slice.expiredTouches.put(dot, Math.max(1, touch));
        }
    }

    private static void addAll(Map<Origin, LongRangeSet> dots, Origin origin, LongRangeSet numbers) {
        if (!numbers.isEmpty()) {
            numbers.forEachRange(dots.computeIfAbsent(origin, same -> new LongRangeSet())::add);
        }
    }
}
