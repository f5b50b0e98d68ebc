package io.grapevine.redis.values;

import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Reply;
import io.grapevine.redis.resp.Request;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Reads the arguments of HSCAN, SSCAN and ZSCAN, and chooses the elements of one reply. Small values are returned at once.
 *
 * <p>A cursor is a place in the order of the elements' hashes, and each reply has a range of it. So no element is left out or returned twice while others
 * come and go, and the node keeps nothing between two calls.
 */
final class ElementScan {

    private static final String END = "0";
    private static final long USUAL_COUNT = 10;
    /** Redis returns values of so many elements at once, too. */
    private static final long SMALL = 128;
    /** Each call reads the whole value, so there are no more of them. */
    private static final long MAX_CALLS = 128;
    /** COUNT is only a hint. A reply is collected on the heap, which has room for so many elements. */
    private static final long MAX_COUNT = Runtime.getRuntime().maxMemory() / 1_024;
    /** Comparing a long pattern with long elements takes long, and the client's event loop does nothing else meanwhile. */
    private static final int MAX_PATTERN_BYTES = 1_024;
    private static final Glob ANYTHING = Glob.of(new byte[] {'*'});
    private static final int HASH_BITS = 32;
    /** A reply ends between two of so many equal parts of all hashes. */
    private static final int PARTS = 1 << 16;
    private static final int PART_BITS = HASH_BITS - 16;
    private static final long MULTIPLIER = 0x9e3779b97f4a7c15L;

    private final long from;
    private final long to;
    private final Glob pattern;
    private final boolean namesOnly;

    private ElementScan(long from, long to, Glob pattern, boolean namesOnly) {
        this.from = from;
        this.to = to;
        this.pattern = pattern;
        this.namesOnly = namesOnly;
    }

    /** Reads the cursor, which Redis checks before it looks at the value. */
    static long cursor(Request request) throws CommandException {
        return request.integer(2, "ERR invalid cursor");
    }

    /**
     * @param size how many elements the value has
     * @param elements passes all of them to a visitor
     */
    static ElementScan of(Request request, long cursor, int size, Consumer<Consumer<byte[]>> elements) throws CommandException {
        long count = USUAL_COUNT;
        Glob pattern = ANYTHING;
        boolean namesOnly = false;
        for (int i = 3; i < request.count(); i += 2) {
            if (request.is(0, "hscan") && request.is(i, "novalues") || request.is(0, "zscan") && request.is(i, "noscores")) {
                namesOnly = true;
                i--;
            } else if (i + 1 < request.count() && request.is(i, "count")) {
                count = request.integer(i + 1);
                if (count < 1) {
                    throw new CommandException(CommandException.SYNTAX);
                }
            } else if (i + 1 < request.count() && request.is(i, "match")) {
                if (request.length(i + 1) > MAX_PATTERN_BYTES) {
                    throw new CommandException("ERR the pattern has " + request.length(i + 1) + " bytes; allowed: at most " + MAX_PATTERN_BYTES);
                }
                pattern = Glob.of(request.copy(i + 1));
            } else {
                throw new CommandException(CommandException.SYNTAX);
            }
        }
        long atOnce = Math.max(SMALL, Math.max(Math.min(count, MAX_COUNT), size / MAX_CALLS));
        return new ElementScan(cursor, size <= atOnce ? 1L << HASH_BITS : end(cursor, atOnce, elements), pattern, namesOnly);
    }

    /** Where a reply ends that has no more elements than the client wants: scripts pass them all to one command. */
    private static long end(long from, long most, Consumer<Consumer<byte[]>> elements) {
        First first = new First((int) most + 1);
        elements.accept(element -> {
            long place = place(element);
            if (place >= from) {
                first.add((int) (place >>> PART_BITS));
            }
        });
        return first.isFull() ? (long) first.end() << PART_BITS : 1L << HASH_BITS;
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

    private static long place(byte[] element) {
        return Arrays.hashCode(element) * MULTIPLIER >>> HASH_BITS;
    }

    /** Whether an element is part of this reply. */
    boolean accepts(byte[] element) {
        long place = place(element);
        return place >= from && place < to && pattern.accepts(element, 0, element.length);
    }

    /** Whether the client wants no values or scores ({@code NOVALUES}, {@code NOSCORES}). */
    boolean namesOnly() {
        return namesOnly;
    }

    /** Where the next call begins; 0 if there are no more elements. */
    String next() {
        return to >> HASH_BITS != 0 ? END : Long.toString(to);
    }

    /** Writes the reply for a key without a value. */
    static void writeEnd(Reply reply) {
        reply.array(2);
        reply.text(END);
        reply.array(0);
    }
}
