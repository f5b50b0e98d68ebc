package io.grapevine.store;

import io.grapevine.base.LargeValue;
import io.grapevine.base.Origin;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the parts that copies of a large value have in common from counting more than once. Nodes that write a collection at the same time each have a copy of
 * it, but the copies are trees that share nearly all their memory.
 *
 * <p>A copy that arrives beside others gets a discount: what it shares with the heaviest of them, its base. For the writing thread.
 */
final class SharedCopyBytes {

    private record CopyId(Origin origin, long number) {

        static CopyId of(StoredEntry copy) {
            return new CopyId(copy.origin(), copy.number());
        }
    }

    private record Discount(CopyId base, long bytes) {}

    private final KeyIndex<?> keys;
    private final Map<CopyId, Discount> discounts = new LinkedHashMap<>();

    SharedCopyBytes(KeyIndex<?> keys) {
        this.keys = keys;
    }

    /** An entry has come into the index. Returns how many of its bytes are counted already. */
    long add(StoredEntry copy) {
        LargeValue value = copy.largeValue();
        StoredEntry base = value == null ? null : heaviestBeside(copy);
        LargeValue baseValue = base == null ? null : base.largeValue();
        if (value == null || base == null || baseValue == null) {
            return 0;
        }
        long bytes = Math.min(value.sharedBytes(baseValue), Math.min(copy.valueLength(), base.valueLength()));
        discounts.put(CopyId.of(copy), new Discount(CopyId.of(base), bytes));
        return bytes;
    }

    /** An entry has left the index. Returns how many of its bytes stay counted, for other copies. */
    long remove(StoredEntry copy) {
        if (copy.largeValue() == null || discounts.isEmpty()) {
            return 0;
        }
        Discount own = discounts.remove(CopyId.of(copy));
        long ownBytes = own == null ? 0 : own.bytes;
        CopyId heir = null;
        long heirBytes = 0;
        for (StoredEntry other : keys.findAll(copy.keyHash(), each -> each.largeValue() != null)) {
            Discount its = discounts.get(CopyId.of(other));
            if (its != null && its.base.equals(CopyId.of(copy)) && (heir == null || its.bytes > heirBytes)) {
                heir = CopyId.of(other);
                heirBytes = its.bytes;
            }
        }
        if (heir == null) {
            return ownBytes;
        }
        // The copy that shares most with this one takes its place, as the base of the others and with its discount.
        for (StoredEntry other : keys.findAll(copy.keyHash(), each -> each.largeValue() != null)) {
            Discount its = discounts.get(CopyId.of(other));
            if (its != null && its.base.equals(CopyId.of(copy))) {
                discounts.put(CopyId.of(other), new Discount(heir, its.bytes));
            }
        }
        if (own == null) {
            discounts.remove(heir);
        } else {
            discounts.put(heir, new Discount(own.base, Math.min(ownBytes, heirBytes)));
        }
        return Math.max(ownBytes, heirBytes);
    }

    private @Nullable StoredEntry heaviestBeside(StoredEntry copy) {
        if (keys.hasNoOther(copy)) {
            return null;
        }
        StoredEntry heaviest = null;
        for (StoredEntry other = keys.firstWith(copy.keyHash()); other != null; other = keys.nextWithHash(other)) {
            boolean isCopy = !other.equals(copy) && other.largeValue() != null && !other.isEmptied() && other.isSameType(copy) && other.hasShownKeyOf(copy);
            if (isCopy && (heaviest == null || other.weightBytes() > heaviest.weightBytes())) {
                heaviest = other;
            }
        }
        return heaviest;
    }
}
