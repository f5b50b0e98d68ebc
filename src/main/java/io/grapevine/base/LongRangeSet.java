package io.grapevine.base;

import java.util.Arrays;

/**
 * A set of numbers from 1 on, stored as sorted ranges that neither overlap nor touch: {@code 1-17, 20, 22-30}.
 *
 * <p>Most sets have one range. Lookups take a binary search; a change in the middle moves all ranges after it. Not
 * thread-safe.
 */
public final class LongRangeSet {

    /** Receives each range. */
    @FunctionalInterface
    public interface RunVisitor {
        void run(long first, long last);
    }

    /** Receives each number. */
    @FunctionalInterface
    public interface NumberVisitor {
        void number(long number);
    }

    private static final int FEW = 4;
    /** An array of more longs than this is shrunk when most of it is unused. */
    private static final int MUCH = 256;

    private long[] bounds;
    private int count;

    public LongRangeSet() {
        bounds = new long[2];
    }

    private LongRangeSet(long[] bounds, int count) {
        this.bounds = bounds;
        this.count = count;
    }

    /** The numbers from {@code first} to {@code last}, both included. */
    public static LongRangeSet of(long first, long last) {
        LongRangeSet runs = new LongRangeSet();
        runs.add(first, last);
        return runs;
    }

    /**
     * Creates a set from ranges in ascending order that neither overlap nor touch.
     *
     * @param bounds first and last number of each range; shared, not copied, so the caller must not change it
     */
    public static LongRangeSet ofRanges(long[] bounds) {
        long least = 1;
        for (int i = 0; i < bounds.length; i += 2) {
            if (bounds[i] < least || bounds[i + 1] < bounds[i]) {
                throw new IllegalArgumentException("ranges out of order, overlapping or touching at " + bounds[i] + " to " + bounds[i + 1]);
            }
            least = bounds[i + 1] + 2;
        }
        return bounds.length == 0 ? new LongRangeSet() : new LongRangeSet(bounds, bounds.length / 2);
    }

    public static LongRangeSet of(long number) {
        return of(number, number);
    }

    public LongRangeSet copy() {
        return new LongRangeSet(Arrays.copyOf(bounds, Math.max(2, 2 * count)), count);
    }

    public boolean isEmpty() {
        return count == 0;
    }

    /** The number of ranges. */
    public int rangeCount() {
        return count;
    }

    /** The number of numbers. */
    public long size() {
        long size = 0;
        for (int i = 0; i < count; i++) {
            size += last(i) - first(i) + 1;
        }
        return size;
    }

    /** The first number of the {@code index}-th range. */
    public long first(int index) {
        return bounds[2 * index];
    }

    /** The last number of the {@code index}-th range. */
    public long last(int index) {
        return bounds[2 * index + 1];
    }

    /** The highest number; 0 if the set is empty. */
    public long highest() {
        return count == 0 ? 0 : last(count - 1);
    }

    public boolean contains(long number) {
        int index = rangeAtOrAfter(number);
        return index < count && first(index) <= number;
    }

    /** The index of the first range that starts after {@code number + 1}; {@link #rangeCount} if there is none. */
    private int runAfter(long number) {
        if (number >= Long.MAX_VALUE - 1) {
            return count;
        }
        int run = rangeAtOrAfter(number + 2);
        return run < count && first(run) <= number + 1 ? run + 1 : run;
    }

    /** The index of the first range that ends at or after {@code number}; {@link #rangeCount} if there is none. */
    public int rangeAtOrAfter(long number) {
        int low = 0;
        int high = count;
        while (low < high) {
            int middle = low + high >>> 1;
            if (last(middle) < number) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** Adds one number. Returns whether it was missing. */
    public boolean add(long number) {
        if (count > 0 && number > highest()) {
            // Most sets are filled in order.
            addHighest(number);
            return true;
        }
        if (contains(number)) {
            return false;
        }
        add(number, number);
        return true;
    }

    private void addHighest(long number) {
        if (number > highest() + 1) {
            replace(count, count, 1);
            bounds[2 * count - 2] = number;
        }
        bounds[2 * count - 1] = number;
    }

    /** Adds the numbers from {@code first} to {@code last}, both included. */
    public void add(long first, long last) {
        if (first < 1 || last < first) {
            throw new IllegalArgumentException("not a range of positive numbers: " + first + " to " + last);
        }
        int from = first == 1 ? 0 : rangeAtOrAfter(first - 1);
        int to = from;
        long newFirst = first;
        long newLast = last;
        while (to < count && (last == Long.MAX_VALUE || first(to) <= last + 1)) {
            newFirst = Math.min(newFirst, first(to));
            newLast = Math.max(newLast, last(to));
            to++;
        }
        replace(from, to, 1);
        bounds[2 * from] = newFirst;
        bounds[2 * from + 1] = newLast;
    }

    /** Adds all numbers of the other set. More than a few ranges are merged in one pass, because each single insertion moves all ranges after it. */
    public void addAll(LongRangeSet other) {
        if (other.count <= FEW) {
            for (int i = 0; i < other.count; i++) {
                add(other.first(i), other.last(i));
            }
            return;
        }
        int from = rangeAtOrAfter(Math.max(1, other.first(0) - 1));
        int to = runAfter(other.highest());
        LongRangeSet all = new LongRangeSet(new long[2 * (to - from + other.count)], 0);
        int mine = from;
        int theirs = 0;
        while (mine < to || theirs < other.count) {
            boolean next = theirs == other.count || mine < to && first(mine) <= other.first(theirs);
            if (next) {
                all.join(first(mine), last(mine));
                mine++;
            } else {
                all.join(other.first(theirs), other.last(theirs));
                theirs++;
            }
        }
        replace(from, to, all);
    }

    /** Appends a range that starts at or after the start of the last one, and joins the two if they overlap or touch. The array must have room. */
    private void join(long first, long last) {
        if (count > 0 && first - 1 <= last(count - 1)) {
            bounds[2 * count - 1] = Math.max(last, last(count - 1));
        } else {
            append(first, last);
        }
    }

    /** Removes one number. Returns whether it was in the set. */
    public boolean remove(long number) {
        if (!contains(number)) {
            return false;
        }
        remove(number, number);
        return true;
    }

    /** Removes the numbers from {@code first} to {@code last}, both included. */
    public void remove(long first, long last) {
        int from = rangeAtOrAfter(first);
        int to = from;
        while (to < count && first(to) <= last) {
            to++;
        }
        if (from == to) {
            return;
        }
        long before = first(from);
        long after = last(to - 1);
        int pieces = (before < first ? 1 : 0) + (after > last ? 1 : 0);
        replace(from, to, pieces);
        int at = from;
        if (before < first) {
            bounds[2 * at] = before;
            bounds[2 * at + 1] = first - 1;
            at++;
        }
        if (after > last) {
            bounds[2 * at] = last + 1;
            bounds[2 * at + 1] = after;
        }
    }

    /**
     * Removes all numbers of the other set. More than a few ranges are removed in one pass, because each single removal
     * moves all ranges after it.
     */
    public void removeAll(LongRangeSet other) {
        if (other.count <= FEW) {
            for (int i = 0; i < other.count; i++) {
                remove(other.first(i), other.last(i));
            }
            return;
        }
        int from = rangeAtOrAfter(other.first(0));
        int to = runAfter(other.highest());
        LongRangeSet rest = new LongRangeSet(new long[2 * (to - from + other.count)], 0);
        int at = 0;
        for (int i = from; i < to; i++) {
            long first = first(i);
            long last = last(i);
            while (at < other.count && other.last(at) < first) {
                at++;
            }
            while (at < other.count && other.last(at) < last && other.first(at) <= last) {
                rest.append(first, other.first(at) - 1);
                first = other.last(at) + 1;
                at++;
            }
            rest.append(first, at < other.count ? Math.min(last, other.first(at) - 1) : last);
        }
        replace(from, to, rest);
    }

    /** Appends a range after all others; does nothing if it is empty. The array must have room. */
    private void append(long first, long last) {
        if (first <= last) {
            bounds[2 * count] = first;
            bounds[2 * count + 1] = last;
            count++;
        }
    }

    /** The numbers from {@code first} to {@code last} that are in the set. */
    public LongRangeSet within(long first, long last) {
        LongRangeSet part = new LongRangeSet();
        for (int i = rangeAtOrAfter(first); i < count && first(i) <= last; i++) {
            part.add(Math.max(first, first(i)), Math.min(last, last(i)));
        }
        return part;
    }

    /** The ranges that overlap or touch {@code first} to {@code last}, in full length. */
    public LongRangeSet touching(long first, long last) {
        int from = rangeAtOrAfter(Math.max(1, first - 1));
        int to = Math.max(from, runAfter(last));
        return new LongRangeSet(Arrays.copyOfRange(bounds, 2 * from, Math.max(2 * from + 2, 2 * to)), to - from);
    }

    /** The numbers that are in this set and not in the other. */
    public LongRangeSet minus(LongRangeSet other) {
        LongRangeSet rest = copy();
        rest.removeAll(other);
        return rest;
    }

    /** The numbers that are in both sets. */
    public LongRangeSet intersect(LongRangeSet other) {
        return minus(minus(other));
    }

    /** The lowest {@code limit} numbers. */
    public LongRangeSet head(long limit) {
        LongRangeSet head = new LongRangeSet();
        long left = limit;
        for (int i = 0; i < count && left > 0; i++) {
            long last = Math.min(last(i), first(i) + left - 1);
            head.add(first(i), last);
            left -= last - first(i) + 1;
        }
        return head;
    }

    public void forEachRange(RunVisitor visitor) {
        for (int i = 0; i < count; i++) {
            visitor.run(first(i), last(i));
        }
    }

    public void forEach(NumberVisitor visitor) {
        for (int i = 0; i < count; i++) {
            for (long number = first(i); number <= last(i); number++) {
                visitor.number(number);
            }
        }
    }

    /** Replaces the ranges {@code from} (included) to {@code to} (excluded) by space for {@code pieces} ranges. */
    private void replace(int from, int to, int pieces) {
        int newCount = count - (to - from) + pieces;
        if (2 * newCount > bounds.length) {
            bounds = Arrays.copyOf(bounds, Math.max(2 * newCount, 3 * count));
        }
        System.arraycopy(bounds, 2 * to, bounds, 2 * (from + pieces), 2 * (count - to));
        count = newCount;
        if (bounds.length > MUCH && bounds.length / 8 > count) {
            bounds = Arrays.copyOf(bounds, 3 * count + 2);
        }
    }

    /** Replaces the ranges {@code from} (included) to {@code to} (excluded) by these. */
    private void replace(int from, int to, LongRangeSet pieces) {
        replace(from, to, pieces.count);
        System.arraycopy(pieces.bounds, 0, bounds, 2 * from, 2 * pieces.count);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LongRangeSet runs && count == runs.count
                && Arrays.equals(bounds, 0, 2 * count, runs.bounds, 0, 2 * count);
    }

    @Override
    public int hashCode() {
        int hash = 1;
        for (int i = 0; i < 2 * count; i++) {
            hash = 31 * hash + Long.hashCode(bounds[i]);
        }
        return hash;
    }

    /** {@code 1-17,20}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        forEachRange((first, last) -> text.append(text.isEmpty() ? "" : ",")
                .append(first).append(first == last ? "" : "-" + last));
        return text.toString();
    }
}
