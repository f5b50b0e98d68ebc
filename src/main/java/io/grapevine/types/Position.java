package io.grapevine.types;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Where an element of a list stands: the name of its {@link Field}. Names are compared as unsigned bytes. They never change, so nothing is renumbered.
 *
 * <pre>
 * position   digits, mark, [index], [generation]
 * </pre>
 *
 * <p>The digits are a number, which counts up at the end of the list and down at its beginning, or a fraction that a {@link Gap} has found between two
 * positions, as in Weiss, Urso and Molli, "Logoot" (2009). The mark is six bytes that each write has for itself. So two nodes that push at the same time may
 * use the same digits, and still make two elements. Elements that are added together differ only in their index, so that those of another node do not come
 * between them. The generation counts the inserts that have led to this place.
 */
final class Position {

    private static final int MARK_BYTES = 6;
    /** The bits of a number that takes one byte, and how many more it has with each further byte. */
    private static final int FIRST_BITS = 6;
    private static final int MORE_BITS = 7;
    /** Numbers up to here take at most eight bytes. */
    private static final long MAX_MAGNITUDE = 1L << 55;
    private static final int GENERATION_BYTES = 3;
    private static final int MAX_GENERATION = (1 << 22) - 1;
    /** The last two bits of a position with a generation. Marks and indexes are odd. So no position ends with 0, and there is always room before it. */
    private static final int HAS_GENERATION = 2;

    private Position() {}

    /** The position of an element that a write pushes. */
    static byte[] of(long number, Write write) {
        byte[] position = of(number, MARK_BYTES);
        writeLast(position, position.length, MARK_BYTES, mark(write));
        return position;
    }

    /** The position of an element in an array of which nobody else knows yet. */
    static byte[] of(long number) {
        return of(number, 0);
    }

    private static byte[] of(long number, int freeBytes) {
        // The bytes of negative numbers are the complements of others. So they come first, and in the right order.
        long rest = Math.min(MAX_MAGNITUDE, number < 0 ? ~number : number);
        int more = 0;
        while (rest >= count(more)) {
            rest -= count(more);
            more++;
        }
        // As many ones as there are bytes, and then a zero, so that longer numbers come behind shorter ones.
        long bits = (1L << more + 2) - 2 << FIRST_BITS + MORE_BITS * more | rest;
        byte[] position = new byte[1 + more + freeBytes];
        for (int i = 0; i <= more; i++) {
            byte part = (byte) (bits >>> Byte.SIZE * (more - i));
            position[i] = number < 0 ? (byte) ~part : part;
        }
        return position;
    }

    /** The number that a position begins with. Whatever the bytes are, positions with higher numbers come behind those with lower ones. */
    static long number(byte[] position) {
        return number(position, 0, position.length);
    }

    /** As {@link #number(byte[])}, for a part of an array. */
    static long number(byte[] bytes, int from, int to) {
        boolean isNegative = from < to && bytes[from] >= 0;
        int flip = isNegative ? 0xff : 0;
        int first = (from < to ? bytes[from] & 0xff : 0) ^ flip;
        int more = Math.max(1, Integer.numberOfLeadingZeros(~(first << Integer.SIZE - Byte.SIZE))) - 1;
        long bits = 0;
        for (int i = from; i <= from + more; i++) {
            bits = bits << Byte.SIZE | (i < to ? bytes[i] & 0xff : 0) ^ flip;
        }
        long magnitude = bits & count(more) - 1;
        for (int fewer = 0; fewer < more; fewer++) {
            magnitude += count(fewer);
        }
        return isNegative ? ~magnitude : magnitude;
    }

    /** How many numbers take so many bytes beside the first one. */
    private static long count(int moreBytes) {
        return 1L << FIRST_BITS + MORE_BITS * moreBytes;
    }

    /**
     * The positions of elements that are added together, in their order.
     *
     * @param generation 0 at the ends of the list
     */
    static List<byte[]> run(byte[] digits, long mark, int count, int generation) {
        List<byte[]> positions = new ArrayList<>(count);
        int marked = digits.length + MARK_BYTES;
        for (int i = 0; i < count; i++) {
            byte[] index = count == 1 ? new byte[0] : of(2L * i + 1);
            byte[] position = Arrays.copyOf(digits, marked + index.length + (generation == 0 ? 0 : GENERATION_BYTES));
            writeLast(position, marked, MARK_BYTES, mark);
            System.arraycopy(index, 0, position, marked, index.length);
            if (generation != 0) {
                writeLast(position, position.length, GENERATION_BYTES, (long) Math.min(generation, MAX_GENERATION) << 2 | HAS_GENERATION);
            }
            positions.add(position);
        }
        return positions;
    }

    /** The generation of a position; 0 if it has none. */
    static int generation(byte[] position) {
        int end = position.length;
        if (end <= MARK_BYTES + GENERATION_BYTES || (position[end - 1] & 3) != HAS_GENERATION) {
            return 0;
        }
        return ((position[end - 3] & 0xff) << 2 * Byte.SIZE | (position[end - 2] & 0xff) << Byte.SIZE | position[end - 1] & 0xff) >>> 2;
    }

    /** The mark of a write: a hash of its origin and timestamp. */
    static long mark(Write write) {
        return mark(write.origin().low(), write.timestamp());
    }

    /** A mark that is the same for all who know these two numbers. */
    static long mark(long identity, long timestamp) {
        long mixed = (identity ^ timestamp * 0x9e3779b97f4a7c15L) * 0xbf58476d1ce4e5b9L;
        return (mixed ^ mixed >>> 32) * 0x94d049bb133111ebL >>> Long.SIZE - MARK_BYTES * Byte.SIZE | 1;
    }

    /** Writes the lowest bytes of a number before an index. */
    private static void writeLast(byte[] position, int end, int count, long number) {
        for (int i = 0; i < count; i++) {
            position[end - 1 - i] = (byte) (number >>> Byte.SIZE * i);
        }
    }
}
