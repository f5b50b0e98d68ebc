package io.grapevine.types;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A part of a {@link Tree} with a few items: at most {@link #MAX_ITEMS}, in about {@link #MAX_BYTES}. A change copies the whole leaf. */
abstract sealed class Leaf<T extends Packable<T>> extends Tree<T> permits PackedLeaf, PlainLeaf {

    static final int MAX_ITEMS = 32;
    /** Longer items have leaves of their own. */
    static final int MAX_BYTES = 4 << 10;
    /** A leaf with a longer name is not packed, so that guides and the order of scores share the name instead of copying it. */
    static final int MAX_PACKED_NAME_BYTES = 512;
    /** A leaf that gets fewer items is merged with one beside it, if both fit into one. */
    static final int MIN_ITEMS = MAX_ITEMS / 4;

    Leaf(int size) {
        super(size);
    }

    @Override
    final int level() {
        return 0;
    }

    @Override
    final int width() {
        return count();
    }

    @Override
    final @Nullable T find(T probe) {
        int place = place(probe);
        return place < 0 ? null : get(place);
    }

    @Override
    final boolean contains(T probe) {
        return place(probe) >= 0;
    }

    @Override
    final int rank(T probe) {
        int place = place(probe);
        return place < 0 ? ~place : place;
    }

    /** The index of the equal item, or {@code ~i} if it would be at {@code i}. */
    abstract int place(T probe);

    /** Writes items that take the place of this leaf. */
    abstract LeafWriter<T> writer();

    /** How many bytes a change copies, about. */
    abstract int byteCount();

    /** A new list of all items. */
    final List<T> items() {
        List<T> items = new ArrayList<>(count() + 1);
        visit(0, count(), items::add);
        return items;
    }
}
