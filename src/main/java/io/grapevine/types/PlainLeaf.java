package io.grapevine.types;

import io.grapevine.base.Slice;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A leaf whose items are objects. It takes several times the memory of a {@link PackedLeaf} and is quicker. Trees of few items have such leaves: they are
 * soon written out as bytes and forgotten. In a packed tree, they hold long items and long names.
 */
final class PlainLeaf<T extends Packable<T>> extends Leaf<T> {

    private final Object[] items;
    /** That of a packed tree; else null. */
    private final @Nullable Packing<T> packing;

    /** @param items shared, not copied */
    PlainLeaf(Object[] items, @Nullable Packing<T> packing) {
        super(items.length);
        this.items = items;
        this.packing = packing;
    }

    @Override
    LeafWriter<T> writer() {
        return new LeafWriter<>(packing);
    }

    @Override
    int byteCount() {
        int bytes = 0;
        for (int i = 0; packing != null && i < items.length; i++) {
            bytes += get(i).packedBytes();
        }
        return bytes;
    }

    @Override
    @SuppressWarnings("unchecked")
    T get(int index) {
        return (T) items[index];
    }

    @Override
    void visit(int from, int to, Consumer<? super T> visitor) {
        for (int i = from; i < to; i++) {
            visitor.accept(get(i));
        }
    }

    @Override
    void visitNames(int from, int to, Slice name, Consumer<Slice> visitor) {
        for (int i = from; i < to; i++) {
            byte[] whole = get(i).name();
            visitor.accept(name.set(whole, 0, whole.length));
        }
    }

    @Override
    @Nullable Tree<T> with(T item, @Nullable Replaced<T> before) {
        int place = place(item);
        if (before != null) {
            before.item = place < 0 ? null : get(place);
        }
        if (packing != null || place < 0 && items.length == MAX_ITEMS) {
            return null;
        }
        Object[] changed = new Object[place < 0 ? items.length + 1 : items.length];
        int at = place < 0 ? ~place : place;
        System.arraycopy(items, 0, changed, 0, at);
        changed[at] = item;
        System.arraycopy(items, place < 0 ? at : at + 1, changed, at + 1, changed.length - at - 1);
        return new PlainLeaf<>(changed, null);
    }

    @Override
    @Nullable Tree<T> without(T probe, @Nullable Replaced<T> before) {
        int place = place(probe);
        if (place < 0) {
            return this;
        }
        if (before != null) {
            before.item = get(place);
        }
        if (items.length == 1) {
            return null;
        }
        Object[] rest = Arrays.copyOf(items, items.length - 1);
        System.arraycopy(items, place + 1, rest, place, rest.length - place);
        return new PlainLeaf<>(rest, packing);
    }

    @Override
    int place(T probe) {
        int low = 0;
        int high = items.length - 1;
        while (low <= high) {
            int middle = low + high >>> 1;
            int order = probe.compareTo(get(middle));
            if (order == 0) {
                return middle;
            }
            if (order < 0) {
                high = middle - 1;
            } else {
                low = middle + 1;
            }
        }
        return ~low;
    }
}
