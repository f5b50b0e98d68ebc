package io.grapevine.crdt;

import io.grapevine.base.LongRangeSet;
import java.util.ArrayList;
import java.util.List;

/**
 * The numbers seen of one origin, as ranges that neither overlap nor touch, and the sum of their hashes.
 *
 * <p>Most origins have one range. But each entry that a node sheds leaves a gap, so there may be millions. They are in blocks, so that a change moves only the ranges of one
 * block. For the writing thread.
 */
final class SeenNumbers {

    /** The most ranges in a block. One with more is split. */
    static final int MAX_RANGES = 512;

    /** The hash of a range. */
    @FunctionalInterface
    interface RangeHash {
        long of(long first, long last);
    }

    private static final class Block {
        /** Never empty. */
        final LongRangeSet ranges;
        long sum;

        Block(LongRangeSet ranges) {
            this.ranges = ranges;
        }
    }

    private final RangeHash hash;
    private final List<Block> blocks = new ArrayList<>(1);
    private long sum;
    /** The range that {@link #extend} has last made, and its hash. */
    private long extendedFirst;
    private long extendedLast;
    private long extendedHash;

    SeenNumbers(RangeHash hash) {
        this.hash = hash;
    }

    boolean isEmpty() {
        return blocks.isEmpty();
    }

    /** The highest number; 0 if there is none. */
    long highest() {
        return isEmpty() ? 0 : blocks.get(blocks.size() - 1).ranges.highest();
    }

    /** Whether all numbers from {@code first} to {@code last}, both included, are there. */
    boolean contains(long first, long last) {
        int at = blockAtOrAfter(first);
        if (at == blocks.size()) {
            return false;
        }
        LongRangeSet ranges = blocks.get(at).ranges;
        int range = ranges.rangeAtOrAfter(first);
        return ranges.first(range) <= first && ranges.last(range) >= last;
    }

    /** The numbers from {@code first} to {@code last}, both included. */
    LongRangeSet within(long first, long last) {
        LongRangeSet part = new LongRangeSet();
        for (int at = blockAtOrAfter(first); at < blocks.size() && blocks.get(at).ranges.first(0) <= last; at++) {
            LongRangeSet ranges = blocks.get(at).ranges;
            part.addAll(isWithin(ranges, first, last) ? ranges : ranges.within(first, last));
        }
        return part;
    }

    /** The sum of the hashes of all ranges. */
    long sum() {
        return sum;
    }

    /** The same for the numbers from {@code first} to {@code last}, both included. Ranges are cut off there. */
    long sum(long first, long last) {
        long part = 0;
        for (int at = blockAtOrAfter(first); at < blocks.size() && blocks.get(at).ranges.first(0) <= last; at++) {
            LongRangeSet ranges = blocks.get(at).ranges;
            part += isWithin(ranges, first, last) ? blocks.get(at).sum : sumOf(ranges.within(first, last));
        }
        return part;
    }

    /** Adds the numbers from {@code first} to {@code last}, both included. Returns how many were missing. */
    long add(long first, long last) {
        if (!isEmpty() && first - 1 == highest()) {
            extend(last);
            return last - first + 1;
        }
        if (contains(first, last)) {
            return 0;
        }
        long before = Math.max(1, first - 1);
        int at = blockAtOrAfter(before);
        if (at == blocks.size()) {
            append(first, last);
            return last - first + 1;
        }
        long newFirst = first;
        long newLast = last;
        long had = 0;
        int end = at;
        for (; end < blocks.size() && blocks.get(end).ranges.first(0) - 1 <= last; end++) {
            LongRangeSet ranges = blocks.get(end).ranges;
            for (int range = ranges.rangeAtOrAfter(before); range < ranges.rangeCount() && ranges.first(range) - 1 <= last; range++) {
                newFirst = Math.min(newFirst, ranges.first(range));
                newLast = Math.max(newLast, ranges.last(range));
                had += ranges.last(range) - ranges.first(range) + 1;
                count(blocks.get(end), -hash.of(ranges.first(range), ranges.last(range)));
            }
        }
        if (end > at + 1) {
            LongRangeSet highest = blocks.get(end - 1).ranges;
            highest.remove(newFirst, newLast);
            blocks.subList(at + 1, highest.isEmpty() ? end : end - 1).clear();
        }
        blocks.get(at).ranges.add(newFirst, newLast);
        count(blocks.get(at), hash.of(newFirst, newLast));
        splitIfLong(at);
        return newLast - newFirst + 1 - had;
    }

    /** Removes a number that is there. */
    void remove(long number) {
        int at = blockAtOrAfter(number);
        Block block = blocks.get(at);
        int range = block.ranges.rangeAtOrAfter(number);
        long first = block.ranges.first(range);
        long last = block.ranges.last(range);
        block.ranges.remove(number);
        count(block, (first < number ? hash.of(first, number - 1) : 0) + (number < last ? hash.of(number + 1, last) : 0) - hash.of(first, last));
        if (block.ranges.isEmpty()) {
            blocks.remove(at);
        } else {
            splitIfLong(at);
        }
    }

    // ---- helpers

    /** The index of the first block that ends at or after this number; the number of blocks if there is none. */
    private int blockAtOrAfter(long number) {
        int low = 0;
        int high = blocks.size();
        while (low < high) {
            int middle = low + high >>> 1;
            if (blocks.get(middle).ranges.highest() < number) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private static boolean isWithin(LongRangeSet ranges, long first, long last) {
        return ranges.first(0) >= first && ranges.highest() <= last;
    }

    /** What {@link #sum()} would be for these numbers. */
    long sumOf(LongRangeSet ranges) {
        long all = 0;
        for (int range = 0; range < ranges.rangeCount(); range++) {
            all += hash.of(ranges.first(range), ranges.last(range));
        }
        return all;
    }

    private void count(Block block, long hashes) {
        block.sum += hashes;
        sum += hashes;
    }

    /** Lets the last range end later, as nearly each write does. */
    private void extend(long last) {
        Block block = blocks.get(blocks.size() - 1);
        long first = block.ranges.first(block.ranges.rangeCount() - 1);
        long highest = block.ranges.highest();
        long before = first == extendedFirst && highest == extendedLast ? extendedHash : hash.of(first, highest);
        block.ranges.add(highest + 1, last);
        extendedFirst = first;
        extendedLast = last;
        extendedHash = hash.of(first, last);
        count(block, extendedHash - before);
    }

    /** Adds a range behind all others, which it does not touch. */
    private void append(long first, long last) {
        if (isEmpty() || blocks.get(blocks.size() - 1).ranges.rangeCount() == MAX_RANGES) {
            blocks.add(new Block(new LongRangeSet()));
        }
        Block block = blocks.get(blocks.size() - 1);
        block.ranges.add(first, last);
        count(block, hash.of(first, last));
    }

    private void splitIfLong(int at) {
        Block block = blocks.get(at);
        if (block.ranges.rangeCount() > MAX_RANGES) {
            long middle = block.ranges.first(MAX_RANGES / 2);
            Block upper = new Block(block.ranges.touching(middle, block.ranges.highest()));
            upper.sum = sumOf(upper.ranges);
            block.ranges.remove(middle, block.ranges.highest());
            block.sum -= upper.sum;
            blocks.add(at + 1, upper);
        }
    }
}
