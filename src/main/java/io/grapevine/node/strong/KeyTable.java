package io.grapevine.node.strong;

import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A hash table by the hashes of keys, which one thread at a time changes and any thread may read without a lock. Its chains are immutable. */
final class KeyTable<V> {

    private static final int MIN_SLOTS = 1_024;

    private record Link<V>(long keyHash, V value, @Nullable Link<V> next) {}

    /** Null until the first value is added. */
    private volatile @Nullable AtomicReferenceArray<@Nullable Link<V>> slots;
    private int size;

    /** The value with this hash that is of the wanted key. Thread-safe. */
    @Nullable V find(long keyHash, Predicate<V> isOfKey) {
        AtomicReferenceArray<@Nullable Link<V>> table = slots;
        for (Link<V> link = table == null ? null : table.get(slot(table, keyHash)); link != null; link = link.next) {
            if (link.keyHash == keyHash && isOfKey.test(link.value)) {
                return link.value;
            }
        }
        return null;
    }

    boolean isEmpty() {
        return size == 0;
    }

    void add(long keyHash, V value) {
        AtomicReferenceArray<@Nullable Link<V>> table = slots;
        if (table == null || size >= table.length()) {
            table = grown(table);
            slots = table;
        }
        insert(table, keyHash, value);
        size++;
    }

    /** @param value one that was added with this hash */
    void remove(long keyHash, V value) {
        AtomicReferenceArray<@Nullable Link<V>> table = slots;
        if (table == null) {
            return;
        }
        int slot = slot(table, keyHash);
        Link<V> kept = null;
        for (Link<V> link = table.get(slot); link != null; link = link.next) {
            kept = link.value.equals(value) ? kept : new Link<>(link.keyHash, link.value, kept);
        }
        table.setRelease(slot, kept);
        if (--size == 0 && table.length() > MIN_SLOTS) {
            clear();
        }
    }

    void clear() {
        slots = null;
        size = 0;
    }

    private AtomicReferenceArray<@Nullable Link<V>> grown(@Nullable AtomicReferenceArray<@Nullable Link<V>> old) {
        AtomicReferenceArray<@Nullable Link<V>> table = new AtomicReferenceArray<>(old == null ? MIN_SLOTS : 2 * old.length());
        for (int slot = 0; old != null && slot < old.length(); slot++) {
            for (Link<V> link = old.get(slot); link != null; link = link.next) {
                insert(table, link.keyHash, link.value);
            }
        }
        return table;
    }

    private void insert(AtomicReferenceArray<@Nullable Link<V>> table, long keyHash, V value) {
        int slot = slot(table, keyHash);
        table.setRelease(slot, new Link<>(keyHash, value, table.get(slot)));
    }

    private static int slot(AtomicReferenceArray<?> table, long keyHash) {
        return (int) keyHash & table.length() - 1;
    }
}
