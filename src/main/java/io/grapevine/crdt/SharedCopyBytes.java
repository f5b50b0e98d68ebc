package io.grapevine.crdt;

import io.grapevine.base.LargeValue;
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

    private record Discount(Dot base, long bytes) {}

    private final KeyIndex keys;
    private final Map<Dot, Discount> discounts = new LinkedHashMap<>();

    SharedCopyBytes(KeyIndex keys) {
        this.keys = keys;
    }

    /** An entry has come into the index. Returns how many of its bytes are counted already. */
    long add(Entry copy) {
        LargeValue value = copy.largeValue();
        Entry base = value == null ? null : heaviestBeside(copy);
        LargeValue baseValue = base == null ? null : base.largeValue();
        if (value == null || base == null || baseValue == null) {
            return 0;
        }
        long bytes = Math.min(value.sharedBytes(baseValue), Math.min(copy.valueLength(), base.valueLength()));
        discounts.put(copy.dot(), new Discount(base.dot(), bytes));
        return bytes;
    }

    /** An entry has left the index. Returns how many of its bytes stay counted, for other copies. */
    long remove(Entry copy) {
        if (copy.largeValue() == null || discounts.isEmpty()) {
            return 0;
        }
        Discount own = discounts.remove(copy.dot());
        long ownBytes = own == null ? 0 : own.bytes;
        Dot heir = null;
        long heirBytes = 0;
        for (Entry other : keys.findAll(copy.keyHash(), each -> each.largeValue() != null)) {
            Discount its = discounts.get(other.dot());
            if (its != null && copy.has(its.base) && (heir == null || its.bytes > heirBytes)) {
                heir = other.dot();
                heirBytes = its.bytes;
            }
        }
        if (heir == null) {
            return ownBytes;
        }
        // The copy that shares most with this one takes its place, as the base of the others and with its discount.
        for (Entry other : keys.findAll(copy.keyHash(), each -> each.largeValue() != null)) {
            Discount its = discounts.get(other.dot());
            if (its != null && copy.has(its.base)) {
                discounts.put(other.dot(), new Discount(heir, its.bytes));
            }
        }
        if (own == null) {
            discounts.remove(heir);
        } else {
            discounts.put(heir, new Discount(own.base, Math.min(ownBytes, heirBytes)));
        }
        return Math.max(ownBytes, heirBytes);
    }

    private @Nullable Entry heaviestBeside(Entry copy) {
        if (keys.hasNoOther(copy)) {
            return null;
        }
        Entry heaviest = null;
        for (Entry other = keys.firstWith(copy.keyHash()); other != null; other = other.nextWithHash()) {
            boolean isCopy = !other.equals(copy) && other.largeValue() != null && !other.isEmptied() && other.isSameType(copy) && other.hasShownKeyOf(copy);
            if (isCopy && (heaviest == null || other.weightBytes() > heaviest.weightBytes())) {
                heaviest = other;
            }
        }
        return heaviest;
    }
}
