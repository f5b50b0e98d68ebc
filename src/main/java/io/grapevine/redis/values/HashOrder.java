package io.grapevine.redis.values;

import io.grapevine.types.TypedValue;
import java.util.Arrays;

/**
 * A range in the order of the elements' hashes, for one reply of a scan. Its cursor is a hash, so it is valid on every node, whatever has happened to the value.
 * But each reply takes a pass over the whole value.
 *
 * @param from the lowest hash, and {@code to} the first one of the next reply
 */
record HashOrder(long from, long to) {

    private static final int HASH_BITS = 32;
    /** All cursors of this order are below it. */
    static final long END = 1L << HASH_BITS;
    /** A reply ends between two of so many equal parts of all hashes. */
    private static final int PARTS = 1 << 16;
    private static final int PART_BITS = HASH_BITS - 16;
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    /** Finds a range that has no more elements than the client wants: scripts pass them all to one command. */
    static HashOrder of(TypedValue value, long from, int maxCount) {
        First first = new First(maxCount + 1);
        value.visitNames(element -> {
            long place = place(element);
            if (place >= from) {
                first.add((int) (place >>> PART_BITS));
            }
        });
        return new HashOrder(from, first.isFull() ? (long) first.end() << PART_BITS : END);
    }

    boolean contains(byte[] element) {
        long place = place(element);
        return place >= from && place < to;
    }

    /** The cursor of the next reply; 0 if there is none. */
    long next() {
        return to % END;
    }

    private static long place(byte[] element) {
        return Arrays.hashCode(element) * MULTIPLIER >>> HASH_BITS;
    }

    /** The elements that come first, by their parts. */
    private static final class First {
        private final int wanted;
        private final int[] parts;
        private int count;
        /** Elements from this part on do not count any more. */
        private int limit = PARTS;

        First(int wanted) {
            this.wanted = wanted;
            this.parts = new int[2 * wanted];
        }

        void add(int part) {
            if (part < limit) {
                parts[count++] = part;
                if (count == parts.length) {
                    shorten();
                }
            }
        }

        private void shorten() {
            Arrays.sort(parts, 0, count);
            count = wanted;
            limit = parts[wanted - 1];
        }

        boolean isFull() {
            return count >= wanted;
        }

        /** The part of the last one, without which all others fit; the next part if all are in one. */
        int end() {
            shorten();
            return limit > parts[0] ? limit : limit + 1;
        }
    }
}
