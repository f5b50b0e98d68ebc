package io.grapevine.store;

import static io.grapevine.store.Pages.NONE;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain EntrySlots slots} of the live entries of one origin by number, with sums of their content hashes over ranges. It works like a Merkle tree,
 * but with sums instead of hashes of hashes, so that a change costs one addition per level. Touches have sums of their own, which can be left out.
 *
 * <p>A leaf covers 1,024 numbers. If many of them are live, it has a place for each, so that nothing has to be searched.
 * Others hold their live entries in a sorted array, and next to it the last ten bits of each number, so that a search
 * reads no other entry. An inner node has 32 children. Nodes exist only where an entry is live.
 */
public final class DigestTree {

    static final int LEAF_BITS = 10;
    static final int LEAF_NUMBERS = 1 << LEAF_BITS;
    static final int FAN_BITS = 5;
    private static final int FAN_OUT = 1 << FAN_BITS;
    /** 10 + 11 · 5 bits: a root of this level covers every positive long. */
    private static final int MAX_LEVEL = 11;

    /** Gets live numbers in order, until it returns false. */
    public interface Visitor {
        boolean visit(long number, int slot);
    }

    /** A leaf (level 0) or an inner node. */
    private abstract static sealed class Node permits Leaf, Inner {
        long sum;
        long touchSum;
    }

    private static final class Leaf extends Node {
        private static final int NEAR = 16;
        /** With so many entries, a leaf gets a place for each number. It takes no more memory then than sorted arrays that have room for a few more. */
        private static final int MANY = LEAF_NUMBERS / 4;
        /** Instead of the offsets of a leaf that has a place for each number. */
        private static final char[] ALL = {};

        /** Sorted by number; {@link Pages#NONE} where an entry has been removed. */
        private int[] entries = new int[2];
        private char[] offsets = new char[2];
        /** The places in use, including those of removed entries. */
        private int size;
        private int count;

        /**
         * The place of the number in this leaf or, if it has none, of the next higher one. Live numbers are spread
         * about evenly, so the search starts near the estimated place.
         */
        int placeOf(long number) {
            char offset = offsetOf(number);
            if (offsets == ALL) {
                return offset;
            }
            if (size == 0 || offsets[size - 1] < offset) {
                return size;
            }
            int guess = offset * size / (offsets[size - 1] + 1);
            int from = guess > NEAR && offsets[guess - NEAR] <= offset ? guess - NEAR : 0;
            int to = guess + NEAR < size && offsets[guess + NEAR] > offset ? guess + NEAR : size;
            int place = Arrays.binarySearch(offsets, from, to, offset);
            return place < 0 ? ~place : place;
        }

        /** Reads what a search for a number begins with. */
        int look(long number) {
            int guess = offsetOf(number) * size >>> LEAF_BITS;
            return entries[guess] + (offsets == ALL ? 0 : offsets[guess] + offsets[size - 1]);
        }

        private char offsetAt(int place) {
            return offsets == ALL ? (char) place : offsets[place];
        }

        private boolean isAt(int place, long number) {
            return place < size && offsetAt(place) == offsetOf(number);
        }

        int get(long number) {
            int place = placeOf(number);
            return isAt(place, number) ? entries[place] : NONE;
        }

        /** Adds the entry. Returns false, and changes nothing, if the number is taken. */
        boolean add(long number, int slot) {
            int place = placeOf(number);
            if (!isAt(place, number)) {
                insert(place, number, slot);
            } else if (entries[place] == NONE) {
                entries[place] = slot;
            } else {
                return false;
            }
            count++;
            return true;
        }

        private void insert(int place, long number, int slot) {
            if (size == entries.length && count >= MANY) {
                spread();
                entries[offsetOf(number)] = slot;
                return;
            }
            if (size == entries.length) {
                resize(size + size / 2 + 2);
            }
            System.arraycopy(entries, place, entries, place + 1, size - place);
            System.arraycopy(offsets, place, offsets, place + 1, size - place);
            entries[place] = slot;
            offsets[place] = offsetOf(number);
            size++;
        }

        /**
         * Removes the entry at a place. The array is compacted only when half of it is unused,
         * because moving memory that another core wrote is slow.
         */
        void remove(int place) {
            entries[place] = NONE;
            count--;
            if (offsets == ALL ? count < MANY / 2 : 2 * count < entries.length - 8) {
                pack();
            }
        }

        /** Gives each number a place. */
        private void spread() {
            int[] all = new int[LEAF_NUMBERS];
            for (int place = 0; place < size; place++) {
                all[offsets[place]] = entries[place];
            }
            entries = all;
            offsets = ALL;
            size = LEAF_NUMBERS;
        }

        /** Leaves out the places of removed entries. */
        private void pack() {
            int length = count + count / 4 + 2;
            int[] packed = new int[length];
            char[] packedOffsets = new char[length];
            int next = 0;
            for (int place = 0; place < size; place++) {
                if (entries[place] != NONE) {
                    packed[next] = entries[place];
                    packedOffsets[next++] = offsetAt(place);
                }
            }
            entries = packed;
            offsets = packedOffsets;
            size = next;
        }

        private void resize(int length) {
            entries = Arrays.copyOf(entries, length);
            offsets = Arrays.copyOf(offsets, length);
        }

        /** Like {@link DigestTree#visit(long, long, Visitor)}, for a leaf whose numbers begin at {@code start}. */
        boolean visit(long start, long first, long last, Visitor visitor) {
            int from = first <= start ? 0 : first - start < LEAF_NUMBERS ? placeOf(first) : size;
            for (int place = from; place < size && start + offsetAt(place) <= last; place++) {
                if (entries[place] != NONE && !visitor.visit(start + offsetAt(place), entries[place])) {
                    return false;
                }
            }
            return true;
        }

        private static char offsetOf(long number) {
            return (char) (number & LEAF_NUMBERS - 1);
        }
    }

    private static final class Inner extends Node {
        private final @Nullable Node[] children = new Node[FAN_OUT];
        private int childCount;
    }

    private final EntrySlots<?> slots;
    private @Nullable Node root;
    private int rootLevel;
    private long count;

    DigestTree(EntrySlots<?> slots) {
        this.slots = slots;
    }

    /** The number of entries. */
    public long count() {
        return count;
    }

    /** The sum of all content hashes, and of what touches add. */
    public long sum() {
        return root == null ? 0 : root.sum + root.touchSum;
    }

    /** The slot of a number; {@link Pages#NONE} if it is not in the tree. */
    public int get(long number) {
        Leaf leaf = leafOf(number);
        return leaf == null ? NONE : leaf.get(number);
    }

    private @Nullable Leaf leafOf(long number) {
        return isBelowRoot(number) && leafOf(root, rootLevel, number) instanceof Leaf leaf ? leaf : null;
    }

    /** The leaf of a number that is in the tree. Does not read the leaf itself. */
    private static @Nullable Node leafOf(@Nullable Node top, int topLevel, long number) {
        Node node = top;
        for (int level = topLevel; level > 0 && node != null; level--) {
            node = ((Inner) node).children[childOf(number, level)];
        }
        return node;
    }

    /**
     * Reads what {@link #remove} will read for these entries, so that the processor has it in its cache. It goes step by step for all entries together: no read has to
     * wait for that of another entry.
     *
     * @param found slots, which may have been freed
     * @return a number that depends on what was read
     */
    public static long look(EntrySlots<?> slots, int[] found) {
        @Nullable Node[] leaves = new Node[found.length];
        for (int i = 0; i < leaves.length; i++) {
            StoredOrigin origin = found[i] == NONE ? null : slots.origin(found[i]);
            leaves[i] = origin == null ? null : leafOf(origin.live().root, origin.live().rootLevel, slots.number(found[i]));
        }
        long read = 0;
        for (Node node : leaves) {
            read += node instanceof Leaf leaf ? leaf.offsets.length + leaf.entries.length : 0;
        }
        for (int i = 0; i < leaves.length; i++) {
            if (leaves[i] instanceof Leaf leaf) {
                read += leaf.look(slots.number(found[i]));
            }
        }
        return read;
    }

    /** Adds an entry that has a slot, and whose number is not in the tree. */
    public void add(StoredEntry entry) {
        Node top = root;
        if (top == null) {
            rootLevel = 0;
            top = new Leaf();
        }
        while (rootLevel < MAX_LEVEL && !isBelowRoot(entry.number())) {
            Inner above = new Inner();
            if (root != null) {
                above.children[0] = top;
                above.childCount = 1;
                above.sum = top.sum;
                above.touchSum = top.touchSum;
            }
            top = above;
            rootLevel++;
        }
        root = top;
        add(top, rootLevel, entry, entry.touchHash());
        count++;
    }

    /** Removes an entry that is in the tree. */
    public void remove(StoredEntry entry) {
        long number = entry.number();
        Leaf leaf = leafOf(number);
        int place = leaf == null ? 0 : leaf.placeOf(number);
        if (leaf == null || place == leaf.size || !slots.holds(leaf.entries[place], entry)) {
            throw new IllegalStateException(entry + " is not in the tree of live entries");
        }
        // If the entry has expired and moved since, only this tree knows where it is.
        entry.slot = leaf.entries[place];
        leaf.remove(place);
        long hash = entry.contentHash();
        long touchHash = entry.touchHash();
        Node node = root;
        for (int level = rootLevel; node != null; level--) {
            node.sum -= hash;
            node.touchSum -= touchHash;
            node = node instanceof Inner inner ? inner.children[childOf(number, level)] : null;
        }
        count--;
        if (leaf.count == 0) {
            root = withoutEmpty(root, rootLevel, number);
        }
    }

    /** Notes that the entry of a number has moved to another slot. */
    public void move(long number, int slot) {
        Leaf leaf = Objects.requireNonNull(leafOf(number));
        leaf.entries[leaf.placeOf(number)] = slot;
    }

    /** The sum of the hashes of the numbers from {@code first} to {@code last}, both included. */
    public long sum(long first, long last) {
        return root == null ? 0 : sum(root, rootLevel, 0, first, last);
    }

    /**
     * Passes the entries from {@code first} to {@code last} to the visitor, in order, until it returns false.
     *
     * @return false if the visitor stopped the visit
     */
    public boolean visit(long first, long last, Visitor visitor) {
        return root == null || visit(root, rootLevel, 0, first, last, (number, slot) -> {
            slots.countVisits(1);
            return visitor.visit(number, slot);
        });
    }

    private boolean isBelowRoot(long number) {
        return rootLevel == MAX_LEVEL || number >>> shift(rootLevel + 1) == 0;
    }

    /** The position of the lowest bit that selects a child of a node on this level. */
    private static int shift(int level) {
        return LEAF_BITS + (level - 1) * FAN_BITS;
    }

    private static int childOf(long number, int level) {
        return (int) (number >>> shift(level)) & FAN_OUT - 1;
    }

    private void add(Node node, int level, StoredEntry entry, long touchHash) {
        node.sum += entry.contentHash();
        node.touchSum += touchHash;
        if (node instanceof Inner inner) {
            int index = childOf(entry.number(), level);
            Node child = inner.children[index];
            if (child == null) {
                child = level == 1 ? new Leaf() : new Inner();
                inner.children[index] = child;
                inner.childCount++;
            }
            add(child, level - 1, entry, touchHash);
        } else if (node instanceof Leaf leaf && !leaf.add(entry.number(), slots.slotOf(entry))) {
            throw new IllegalStateException(entry + " is in the tree of live entries twice");
        }
    }

    /** Removes the empty leaf of a number, and the nodes above that have no other child. Returns what is left of the node; null if nothing is. */
    private static @Nullable Node withoutEmpty(@Nullable Node node, int level, long number) {
        if (!(node instanceof Inner inner)) {
            return null;
        }
        int index = childOf(number, level);
        if (withoutEmpty(inner.children[index], level - 1, number) == null) {
            inner.children[index] = null;
            inner.childCount--;
        }
        return inner.childCount == 0 ? null : node;
    }

    private long sum(Node node, int level, long start, long first, long last) {
        long end = endOf(level, start);
        if (first <= start && end <= last) {
            return node.sum + node.touchSum;
        }
        long sum = 0;
        if (node instanceof Inner inner) {
            for (int index = firstChild(level, start, first); index <= lastChild(level, start, last); index++) {
                Node child = inner.children[index];
                if (child != null) {
                    sum += sum(child, level - 1, start + ((long) index << shift(level)), first, last);
                }
            }
        } else if (node instanceof Leaf leaf) {
            long[] hashes = new long[1];
            leaf.visit(start, first, last, (number, slot) -> {
                slots.countVisits(1);
                hashes[0] += slots.digest(slot);
                return true;
            });
            sum = hashes[0];
        }
        return sum;
    }

    private static boolean visit(Node node, int level, long start, long first, long last, Visitor visitor) {
        if (node instanceof Inner inner) {
            for (int index = firstChild(level, start, first); index <= lastChild(level, start, last); index++) {
                Node child = inner.children[index];
                if (child != null
                        && !visit(child, level - 1, start + ((long) index << shift(level)), first, last, visitor)) {
                    return false;
                }
            }
        } else if (node instanceof Leaf leaf) {
            return leaf.visit(start, first, last, visitor);
        }
        return true;
    }

    /** The last number below a node. On the highest level the sum would overflow. */
    private static long endOf(int level, long start) {
        return level == MAX_LEVEL ? Long.MAX_VALUE : start + (1L << shift(level + 1)) - 1;
    }

    private static int firstChild(int level, long start, long first) {
        return first <= start ? 0 : (int) Math.min(FAN_OUT, first - start >>> shift(level));
    }

    private static int lastChild(int level, long start, long last) {
        return last < start ? -1 : (int) Math.min(FAN_OUT - 1, last - start >>> shift(level));
    }
}
