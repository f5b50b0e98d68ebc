package io.grapevine.types;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates leaves one after the other. Packed ones share their packing as long as it fits. */
final class LeafWriter<T extends Packable<T>> {

    private @Nullable Packing<T> packing;
    private boolean isPacking;

    /** @param packing to begin with; null for plain leaves */
    LeafWriter(@Nullable Packing<T> packing) {
        this.packing = packing;
        isPacking = packing != null;
    }

    boolean isPacking() {
        return isPacking;
    }

    /** Packs all leaves from now on. */
    LeafWriter<T> packing() {
        isPacking = true;
        return this;
    }

    /** @param items sorted, at least one */
    Leaf<T> write(List<T> items) {
        if (!isPacking) {
            return new PlainLeaf<>(items.toArray(), null);
        }
        Packing<T> known = packing == null ? items.get(0).packing() : packing;
        int bytes = 0;
        boolean hasLongName = false;
        for (T item : items) {
            bytes += item.packedBytes();
            hasLongName |= item.hasLongName();
        }
        if (hasLongName || bytes > Leaf.MAX_BYTES && items.size() == 1) {
            // A long item is shared with readers, and not copied for each of them. The packing does not need its
            // writers, which would take quadratic time to add.
            return new PlainLeaf<>(items.toArray(), known);
        }
        Packing<T> next = including(known, items);
        if (next != known && next.isCrowded(items.size())) {
            next = including(items.get(0).packing(), items);
        }
        packing = next;
        Leaf<T> packed = PackedLeaf.of(items, next, bytes);
        return packed == null ? new PlainLeaf<>(items.toArray(), next) : packed;
    }

    private static <T> Packing<T> including(Packing<T> packing, List<T> items) {
        Packing<T> next = packing;
        for (T item : items) {
            next = next.including(item);
        }
        return next;
    }
}
