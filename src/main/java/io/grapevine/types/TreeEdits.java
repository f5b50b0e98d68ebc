package io.grapevine.types;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes many items of a {@link Tree} together, or one that does not fit into its leaf. The changes have to come in the order of their items. */
final class TreeEdits<T extends Packable<T>> {

    /** More are made in several steps, so that they need little memory. */
    private static final int AT_ONCE = 1_024;
    /** A leaf with more changes is written again as a whole. */
    private static final int FEW = 4;

    private List<Edit<T>> edits = new ArrayList<>();
    private @Nullable Tree<T> tree;
    /** Depends on what {@link Tree#look} has read. Otherwise, the JIT would remove the reads. */
    @SuppressWarnings("UnusedVariable")
    private long looked;

    /** @param isGone whether the equal item is removed, and not replaced */
    private record Edit<T>(T item, boolean isGone) {}

    TreeEdits(@Nullable Tree<T> tree) {
        this.tree = tree;
    }

    /** Adds an item, or replaces the equal one. */
    TreeEdits<T> put(T item) {
        return add(new Edit<>(item, false));
    }

    /** Removes the item that is equal to the probe, if there is one. */
    TreeEdits<T> remove(T probe) {
        return add(new Edit<>(probe, true));
    }

    private TreeEdits<T> add(Edit<T> edit) {
        if (edits.size() == AT_ONCE) {
            apply();
        }
        edits.add(edit);
        return this;
    }

    /** Returns the tree with all changes. */
    @Nullable Tree<T> apply() {
        if (edits.size() > 1 && tree instanceof InnerNode<T> root) {
            look(root);
            List<Edit<T>> left = new ArrayList<>();
            tree = splice(root, 0, edits.size(), left);
            edits = left;
        }
        Tree<T> before = tree;
        if (!edits.isEmpty()) {
            if (before == null) {
                tree = Tree.of(edits.stream().filter(edit -> !edit.isGone).map(Edit::item).toList());
            } else {
                TreeRow<T> row = new TreeRow<>(Tree.writer(before));
                change(before, 0, edits.size(), row, true);
                tree = row.tree();
            }
            edits.clear();
        }
        return tree;
    }

    private void look(Tree<T> root) {
        @SuppressWarnings({"unchecked", "rawtypes"})
        @Nullable Tree<T>[] trees = new Tree[edits.size()];
        Arrays.fill(trees, root);
        looked += Tree.look(trees, edits.stream().map(Edit::item).toList());
    }

    /**
     * Makes the changes that fit into their leaves, without reading the other items there.
     *
     * @param left gets the other changes
     */
    private Tree<T> splice(InnerNode<T> node, int from, int to, List<Edit<T>> left) {
        Tree<T>[] children = node.children();
        int place = node.guides().place(edits.get(from).item);
        int first = from;
        for (int next = from + 1; next <= to; next++) {
            int nextPlace = next == to ? -1 : node.guides().place(edits.get(next).item);
            if (nextPlace != place) {
                children[place] = children[place] instanceof InnerNode<T> inner ? splice(inner, first, next, left) : splice((Leaf<T>) children[place], first, next, left);
                place = nextPlace;
                first = next;
            }
        }
        return node.with(children);
    }

    private Leaf<T> splice(Leaf<T> leaf, int from, int to, List<Edit<T>> left) {
        Leaf<T> spliced = leaf;
        for (int i = from; i < to; i++) {
            Edit<T> edit = edits.get(i);
            Tree<T> changed = to - from > FEW ? null : edit.isGone ? spliced.without(edit.item, null) : spliced.with(edit.item, null);
            if (changed instanceof Leaf<T> fitting && !InnerNode.isTooSmall(fitting, spliced)) {
                spliced = fitting;
            } else {
                left.add(edit);
            }
        }
        return spliced;
    }

    /**
     * Adds what becomes of a node to a row.
     *
     * @param from the first of its changes, at least one
     * @param to the one behind the last
     * @param isLast whether no node is behind it
     */
    private void change(Tree<T> node, int from, int to, TreeRow<T> row, boolean isLast) {
        if (node instanceof InnerNode<T> inner) {
            change(inner, from, to, row, isLast);
        } else {
            change((Leaf<T>) node, from, to, row, isLast);
        }
    }

    private void change(InnerNode<T> node, int from, int to, TreeRow<T> row, boolean isLast) {
        TreeRow<T> children = new TreeRow<>(Tree.writer(node));
        Guides<T> guides = node.guides();
        int last = node.width() - 1;
        int next = from;
        for (int i = 0; i <= last; i++) {
            int first = next;
            while (next < to && (i == last || edits.get(next).item.compareTo(guides.get(i)) < 0)) {
                next++;
            }
            if (i > 0) {
                children.guide(guides.get(i - 1));
            }
            if (next > first) {
                change(node.child(i), first, next, children, isLast && i == last);
            } else {
                children.add(node.child(i), i > 0 ? guides.get(i - 1) : edits.get(from).item);
            }
        }
        children.addTo(row);
    }

    private void change(Leaf<T> leaf, int from, int to, TreeRow<T> row, boolean isLast) {
        List<T> before = leaf.items();
        boolean isBehind = isLast && leaf.count() + to - from > Leaf.MAX_ITEMS && before.get(before.size() - 1).compareTo(edits.get(from).item) < 0;
        if (isBehind) {
            // Who adds one item behind the other gets full leaves.
            row.add(leaf, before.get(0));
            before = List.of();
        }
        List<T> after = new ArrayList<>(before.size() + to - from);
        int at = 0;
        for (Edit<T> edit : edits.subList(from, to)) {
            int order = -1;
            while (at < before.size() && (order = before.get(at).compareTo(edit.item)) < 0) {
                after.add(before.get(at++));
            }
            at += at < before.size() && order == 0 ? 1 : 0;
            if (!edit.isGone) {
                after.add(edit.item);
            }
        }
        after.addAll(before.subList(at, before.size()));
        row.expect(after.size());
        after.forEach(row::add);
        row.endLeaf();
    }
}
