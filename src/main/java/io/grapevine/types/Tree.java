package io.grapevine.types;

import io.grapevine.base.Slice;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable sorted tree. A change copies the path to the item and shares the rest with the old tree. The empty tree is null.
 *
 * <p>It is a B+ tree (Comer, "The Ubiquitous B-Tree", 1979): all items are in leaves of up to 32, and {@linkplain InnerNode inner nodes} have up to 32 children. So the way
 * to one of 100,000 items leads through three nodes, and each of them is a few arrays that the processor reads quickly. What does not fit where it belongs is left to
 * {@link TreeEdits}.
 *
 * <h2>Decision 34: large collections are trees, not bytes</h2>
 * An entry is one array of bytes. That is small, but a change of one element writes all of them again: with 100,000 members, 20 to 30 ms on each
 * node, and megabytes between them. So from 128 fields on, or with more than 1 MiB of text, a value that merges (see the documentation of this package) is an
 * immutable tree. A change copies the path to one field and shares the rest. Only the content decides, so all nodes agree,
 * whatever order changes came in.
 *
 * <p>The key stays one entry for expiry, eviction, snapshots and removals. Two copies that were made out of one value share most of their memory, so
 * merging them takes time for what differs.
 *
 * <ul>
 * <li><i>An entry for each page of elements</i> needs a second rule for each rule about keys.
 * <li><i>A mutable tree</i> would need a lock for readers, and a copy for everybody who reads for longer.
 * <li><i>All values as trees</i>: ten fields take twice the memory, and more time.
 * </ul>
 *
 * <p><b>Digests add up the fields.</b> A change subtracts the old one and adds the new one. The sum has no secret key, and an attacker gains nothing
 * from a collision: the dot says which write made the entry.
 *
 * <p><b>Nodes send each other what has changed</b>: about 150 bytes for one member. The receiver makes the new value out of the old one, and
 * compares the hash. What has to be sent whole is encoded and decoded outside the node's lock.
 */
// Nobody refers to its methods by their names alone.
@SuppressWarnings("AmbiguousMethodReference")
abstract sealed class Tree<T extends Packable<T>> permits InnerNode, Leaf {

    /** Merges single items of two trees. The results must be equal to the items as far as the order is concerned. */
    interface Merger<T> {

        /** Returns what is left of an item that only the first tree has; null if nothing is. */
        @Nullable T first(T item);

        /** Returns what is left of an item that only the second tree has; null if nothing is. */
        @Nullable T second(T item);

        /** Merges two items that are equal in order, and not in all else; null if nothing is left. */
        @Nullable T both(T first, T second);
    }

    /** Gives items one by one, in order. */
    interface Source<T, E extends Exception> {

        T next() throws E;
    }

    /** Is told of an item that two trees do not share. */
    interface DifferenceVisitor<T> {

        /**
         * @param before that of the first tree; null if it has none
         * @param after that of the second tree; null if it has none
         * @return false to stop
         */
        boolean visit(@Nullable T before, @Nullable T after);
    }

    /** A tree of at least this many items has packed leaves. */
    private static final int PACKED_ITEMS = TypedValue.LARGE_FIELDS;
    /** A merge keeps the nodes of the first tree, unless the second one has so many times as many items. */
    private static final int MUCH_LARGER = 8;

    private final int size;

    Tree(int size) {
        this.size = size;
    }

    final int count() {
        return size;
    }

    static int size(@Nullable Tree<?> tree) {
        return tree == null ? 0 : tree.size;
    }

    // ---- what each node can do

    /** How many levels are below. */
    abstract int level();

    /** How many items a leaf has, or children an inner node. */
    abstract int width();

    abstract @Nullable T find(T probe);

    /** As {@link #find}, for who does not need the item. */
    abstract boolean contains(T probe);

    /** Counts the items below the probe. */
    abstract int rank(T probe);

    abstract T get(int index);

    /** @param from at least 0, and below {@code to}, which is at most the number of items */
    abstract void visit(int from, int to, Consumer<? super T> visitor);

    /** As {@link #visit}, for who needs the names only. They are not copied: the slice has one after the other. */
    abstract void visitNames(int from, int to, Slice name, Consumer<Slice> visitor);

    /**
     * Adds an item, or replaces the equal one.
     *
     * @param before is told of that one; null if nobody asks
     * @return null if the leaf has to be written again, maybe as several ones
     */
    abstract @Nullable Tree<T> with(T item, @Nullable Replaced<T> before);

    /** Removes the item that is equal to the probe. Returns the same node if there is none, and null as {@link #with}. */
    abstract @Nullable Tree<T> without(T probe, @Nullable Replaced<T> before);

    // ---- creation

    /** Creates a tree of items that are sorted and all different. */
    static <T extends Packable<T>> @Nullable Tree<T> of(List<T> sorted) {
        Iterator<T> items = sorted.iterator();
        return of(sorted.size(), items::next);
    }

    /** As {@link #of(List)}, for items that are made one by one. */
    static <T extends Packable<T>, E extends Exception> @Nullable Tree<T> of(int size, Source<T, E> sorted) throws E {
        LeafWriter<T> writer = new LeafWriter<>(null);
        TreeRow<T> leaves = new TreeRow<>(size >= PACKED_ITEMS ? writer.packing() : writer);
        leaves.expect(size);
        for (int left = size; left > 0; left--) {
            leaves.add(sorted.next());
        }
        return leaves.tree();
    }

    /**
     * Packs a tree that a change has made a large one. To be called for whole trees: a part does not know how large the rest is.
     *
     * @param before the tree before the change
     */
    static <T extends Packable<T>> @Nullable Tree<T> packIfGrown(@Nullable Tree<T> before, @Nullable Tree<T> after) {
        return size(before) >= PACKED_ITEMS || size(after) < PACKED_ITEMS || writer(after).isPacking() ? after : of(items(after));
    }

    /** A writer that packs if the tree is packed. */
    static <T extends Packable<T>> LeafWriter<T> writer(@Nullable Tree<T> tree) {
        return tree == null ? new LeafWriter<>(null) : firstLeaf(tree).writer();
    }

    static <T extends Packable<T>> Leaf<T> firstLeaf(Tree<T> tree) {
        Tree<T> at = tree;
        while (at instanceof InnerNode<T> node) {
            at = node.child(0);
        }
        return (Leaf<T>) at;
    }

    // ---- reading

    static <T extends Packable<T>> @Nullable T find(@Nullable Tree<T> tree, T probe) {
        return tree == null ? null : tree.find(probe);
    }

    static <T extends Packable<T>> boolean contains(@Nullable Tree<T> tree, T probe) {
        return tree != null && tree.contains(probe);
    }

    /**
     * Reads what {@link #find} will read, so that the processor has it in its cache. It goes step by step for all probes together: no read has to wait for that of another
     * probe.
     *
     * @param trees one for each probe; gets their leaves
     * @return a number that depends on what was read
     */
    static <T extends Packable<T>> long look(@Nullable Tree<T>[] trees, List<T> probes) {
        boolean isDone = false;
        while (!isDone) {
            isDone = true;
            for (int i = 0; i < trees.length; i++) {
                if (trees[i] instanceof InnerNode<T> node) {
                    trees[i] = node.childOf(probes.get(i));
                    isDone = false;
                }
            }
        }
        long read = 0;
        for (Tree<T> tree : trees) {
            read += tree instanceof PackedLeaf<T> leaf ? leaf.look() : 0;
        }
        return read;
    }

    /** Counts the items below the probe. */
    static <T extends Packable<T>> int rank(@Nullable Tree<T> tree, T probe) {
        return tree == null ? 0 : tree.rank(probe);
    }

    /** The item at an index, which has to be there. */
    static <T extends Packable<T>> T get(@Nullable Tree<T> tree, int index) {
        if (tree == null || index < 0 || index >= tree.size) {
            throw new IndexOutOfBoundsException("there are " + size(tree) + " items, and none with the index " + index);
        }
        return tree.get(index);
    }

    /** Passes the items from index {@code from} (included) to {@code to} (excluded) to the visitor, in order. */
    static <T extends Packable<T>> void visit(@Nullable Tree<T> tree, int from, int to, Consumer<? super T> visitor) {
        int first = Math.max(0, from);
        int end = Math.min(to, size(tree));
        if (tree != null && first < end) {
            tree.visit(first, end, visitor);
        }
    }

    /** As {@link #visit(Tree, int, int, Consumer)}, for names that the visitor has to copy if it keeps them. */
    static void visitNames(@Nullable Tree<?> tree, int from, int to, Consumer<Slice> visitor) {
        int first = Math.max(0, from);
        int end = Math.min(to, size(tree));
        if (tree != null && first < end) {
            tree.visitNames(first, end, new Slice(), visitor);
        }
    }

    private static <T extends Packable<T>> List<T> items(@Nullable Tree<T> tree) {
        List<T> items = new ArrayList<>(size(tree));
        visit(tree, 0, size(tree), items::add);
        return items;
    }

    // ---- changes

    /** Adds an item, or replaces the equal one. */
    static <T extends Packable<T>> Tree<T> put(@Nullable Tree<T> tree, T item) {
        return put(tree, item, null);
    }

    /** @param before is told of the item that was replaced; null if nobody asks */
    static <T extends Packable<T>> Tree<T> put(@Nullable Tree<T> tree, T item, @Nullable Replaced<T> before) {
        if (tree == null) {
            return new PlainLeaf<>(new Object[] {item}, null);
        }
        Tree<T> changed = tree.with(item, before);
        return changed == null ? Objects.requireNonNull(new TreeEdits<>(tree).put(item).apply()) : changed;
    }

    /** Removes the item that is equal to the probe. Returns the same tree if there is none. */
    static <T extends Packable<T>> @Nullable Tree<T> remove(@Nullable Tree<T> tree, T probe) {
        return remove(tree, probe, null);
    }

    /** @param before is told of the item that was removed; null if nobody asks */
    static <T extends Packable<T>> @Nullable Tree<T> remove(@Nullable Tree<T> tree, T probe, @Nullable Replaced<T> before) {
        Tree<T> changed = tree == null ? null : tree.without(probe, before);
        return changed == null && size(tree) > 1 ? new TreeEdits<>(tree).remove(probe).apply() : changed;
    }

    /** Adds many items, or replaces the equal ones. They are sorted and all different. */
    static <T extends Packable<T>> @Nullable Tree<T> putAll(@Nullable Tree<T> tree, List<T> sorted) {
        if (tree == null || sorted.size() <= 1) {
            return tree == null ? of(sorted) : sorted.isEmpty() ? tree : put(tree, sorted.get(0));
        }
        TreeEdits<T> edits = new TreeEdits<>(tree);
        sorted.forEach(edits::put);
        return edits.apply();
    }

    /**
     * Merges two trees. Parts that both share are taken as they are, so that trees which differ in a few items are merged
     * in a few steps.
     */
    static <T extends Packable<T>> @Nullable Tree<T> merge(@Nullable Tree<T> first, @Nullable Tree<T> second, Merger<T> merger) {
        boolean isIntoFirst = size(first) >= size(second) / MUCH_LARGER;
        TreeEdits<T> edits = new TreeEdits<>(isIntoFirst ? first : second);
        visitDifference(first, second, (mine, theirs) -> {
            T merged = mine == null ? merger.second(Objects.requireNonNull(theirs)) : theirs == null ? merger.first(mine) : merger.both(mine, theirs);
            T known = isIntoFirst ? mine : theirs;
            if (merged == null && known != null) {
                edits.remove(known);
            } else if (merged != null && merged != known) {
                edits.put(merged);
            }
            return true;
        });
        return edits.apply();
    }

    /**
     * Finds the items in which two trees differ, in order. Does not look at parts that both share.
     *
     * @return false if the visitor has stopped
     */
    static <T extends Packable<T>> boolean visitDifference(@Nullable Tree<T> first, @Nullable Tree<T> second, DifferenceVisitor<T> visitor) {
        return new TreeDifference<>(first, second).visit(visitor);
    }

    /** Whether no node has too many items or children, and no two that are side by side have too few; for tests. */
    static <T extends Packable<T>> boolean isBalanced(@Nullable Tree<T> tree) {
        if (!(tree instanceof InnerNode<T> node)) {
            return tree == null || tree.size > 0 && tree.size <= Leaf.MAX_ITEMS;
        }
        boolean isBalanced = node.width() <= InnerNode.MAX_CHILDREN;
        for (int i = 0; i < node.width(); i++) {
            Tree<T> child = node.child(i);
            Tree<T> before = i == 0 ? null : node.child(i - 1);
            boolean mustBeOne = before != null && before.width() < Leaf.MIN_ITEMS && child.width() < Leaf.MIN_ITEMS && TreeRow.belongTogether(before, child);
            isBalanced &= isBalanced(child) && child.level() == node.level() - 1 && !mustBeOne;
        }
        return isBalanced;
    }
}
