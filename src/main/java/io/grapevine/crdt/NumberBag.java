package io.grapevine.crdt;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.LongTable;
import java.util.Arrays;

/**
 * Collects numbers in any order, each in constant time. Its memory is bounded: when it is full, it takes all numbers
 * between its lowest and its highest one instead. So it may return more numbers than it got. Not thread-safe.
 */
final class NumberBag {

    /** The most words and ranges together, which take 8 MiB. */
    static final int MAX_PARTS = LongTable.rowsIn(8 << 20);

    private static final int WORD_SHIFT = 5;
    private static final long BIT_MASK = (1 << WORD_SHIFT) - 1;
    /** Spreads the indexes of the words over the table. It is odd, and {@link #UNMIX} is its inverse. */
    private static final long MIX = 0x9e3779b97f4a7c15L;

    private static final long UNMIX = 0xf1de83e19937733dL;

    /** Ranges, and the numbers that arrive in their order, as those of new writes do. */
    private LongRangeSet ranges = new LongRangeSet();
    /** All other numbers, as a bitmap with 32 numbers in each word. */
    private LongTable words = new LongTable();

    void add(long first, long last) {
        if (first != last) {
            ranges.add(first, last);
        } else if (ranges.isEmpty() || first == ranges.highest() + 1) {
            ranges.add(first);
        } else if (!ranges.contains(first)) {
            long key = Long.reverseBytes((first >>> WORD_SHIFT) * MIX);
            words.put(key, words.get(key) | 1L << (first & BIT_MASK));
        }
        if (partCount() >= MAX_PARTS) {
            widen();
        }
    }

    /** Bounds the time that {@link #numbers} takes. */
    int partCount() {
        return ranges.rangeCount() + words.size();
    }

    LongRangeSet numbers() {
        long[] indexes = new long[words.size()];
        int[] count = {0};
        words.forEach((key, bits) -> indexes[count[0]++] = indexOf(key));
        Arrays.sort(indexes);
        LongRangeSet all = new LongRangeSet();
        for (long index : indexes) {
            for (long bits = words.get(Long.reverseBytes(index * MIX)); bits != 0; bits &= bits - 1) {
                all.add(index << WORD_SHIFT | Long.numberOfTrailingZeros(bits));
            }
        }
        all.addAll(ranges);
        return all;
    }

    private void widen() {
        long[] bounds = {ranges.first(0), ranges.highest()};
        words.forEach((key, bits) -> {
            bounds[0] = Math.min(bounds[0], Math.max(1, indexOf(key) << WORD_SHIFT));
            bounds[1] = Math.max(bounds[1], indexOf(key) << WORD_SHIFT | BIT_MASK);
        });
        ranges = LongRangeSet.of(bounds[0], bounds[1]);
        words = new LongTable();
    }

    private static long indexOf(long key) {
        return Long.reverseBytes(key) * UNMIX;
    }
}
