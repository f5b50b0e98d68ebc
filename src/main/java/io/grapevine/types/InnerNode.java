package io.grapevine.types;

import io.grapevine.base.Slice;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** A node with other nodes below it, which are all leaves or all inner nodes. */
final class InnerNode<T extends Packable<T>> extends Tree<T> {

    static final int MAX_CHILDREN = 32;

    /** How many levels are below. */
    private final int level;
    private final Tree<T>[] children;
    /** How many items each child and those before it have. */
    private final int[] ends;
    private final Guides<T> guides;

    private InnerNode(int level, Tree<T>[] children, int[] ends, Guides<T> guides) {
        super(ends[ends.length - 1]);
        this.level = level;
        this.children = children;
        this.ends = ends;
        this.guides = guides;
    }

    /** @param children at least one, all of one level */
    static <T extends Packable<T>> InnerNode<T> of(Tree<T>[] children, Guides<T> guides) {
        int[] ends = new int[children.length];
        int count = 0;
        for (int i = 0; i < children.length; i++) {
            count += children[i].count();
            ends[i] = count;
        }
        return new InnerNode<>(children[0].level() + 1, children, ends, guides);
    }

    @Override
    int level() {
        return level;
    }

    @Override
    int width() {
        return children.length;
    }

    Tree<T> child(int index) {
        return children[index];
    }

    /** @param change returns a child with the same number of items, in the same order */
    InnerNode<T> withChildren(UnaryOperator<Tree<T>> change) {
        Tree<T>[] changed = children.clone();
        for (int i = 0; i < changed.length; i++) {
            changed[i] = change.apply(changed[i]);
        }
        return new InnerNode<>(level, changed, ends, guides);
    }

    Guides<T> guides() {
        return guides;
    }

    Tree<T> childOf(T probe) {
        return children[guides.place(probe)];
    }

    private int start(int child) {
        return child == 0 ? 0 : ends[child - 1];
    }

    private int childAt(int index) {
        int place = Arrays.binarySearch(ends, index);
        return place < 0 ? ~place : place + 1;
    }

    @Override
    @Nullable T find(T probe) {
        return childOf(probe).find(probe);
    }

    @Override
    boolean contains(T probe) {
        return childOf(probe).contains(probe);
    }

    @Override
    int rank(T probe) {
        int place = guides.place(probe);
        return start(place) + children[place].rank(probe);
    }

    @Override
    T get(int index) {
        int place = childAt(index);
        return children[place].get(index - start(place));
    }

    @Override
    void visit(int from, int to, Consumer<? super T> visitor) {
        for (int place = childAt(from); place < children.length && start(place) < to; place++) {
            int start = start(place);
            children[place].visit(Math.max(from, start) - start, Math.min(to, ends[place]) - start, visitor);
        }
    }

    @Override
    void visitNames(int from, int to, Slice name, Consumer<Slice> visitor) {
        for (int place = childAt(from); place < children.length && start(place) < to; place++) {
            int start = start(place);
            children[place].visitNames(Math.max(from, start) - start, Math.min(to, ends[place]) - start, name, visitor);
        }
    }

    @Override
    @Nullable Tree<T> with(T item, @Nullable Replaced<T> before) {
        int place = guides.place(item);
        return with(place, children[place].with(item, before));
    }

    @Override
    @Nullable Tree<T> without(T probe, @Nullable Replaced<T> before) {
        int place = guides.place(probe);
        return with(place, children[place].without(probe, before));
    }

    /** Whether a leaf has lost something, and may fit into the one beside it now. */
    static boolean isTooSmall(Leaf<?> leaf, Leaf<?> before) {
        return leaf.count() < Leaf.MIN_ITEMS && (leaf.count() < before.count() || leaf.byteCount() < before.byteCount());
    }

    /** A copy, for {@link #with(Tree[])}. */
    Tree<T>[] children() {
        return children.clone();
    }

    /** This node with other children, between the same guides. Those that are the same are not read. */
    InnerNode<T> with(Tree<T>[] changed) {
        int[] newEnds = new int[ends.length];
        int count = 0;
        for (int i = 0; i < newEnds.length; i++) {
            count += changed[i] == children[i] ? ends[i] - start(i) : changed[i].count();
            newEnds[i] = count;
        }
        return new InnerNode<>(level, changed, newEnds, guides);
    }

    private @Nullable Tree<T> with(int place, @Nullable Tree<T> child) {
        if (child == null || child == children[place]) {
            return child == null ? null : this;
        }
        if (child instanceof Leaf<T> leaf && isTooSmall(leaf, (Leaf<T>) children[place])) {
            return null;
        }
        int growth = child.count() - ends[place] + start(place);
        int[] newEnds = ends;
        if (growth != 0) {
            newEnds = ends.clone();
            for (int i = place; i < newEnds.length; i++) {
                newEnds[i] += growth;
            }
        }
        Tree<T>[] changed = children.clone();
        changed[place] = child;
        return new InnerNode<>(level, changed, newEnds, guides);
    }
}
