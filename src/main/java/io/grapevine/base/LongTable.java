package io.grapevine.base;

/**
 * A hash table from 64-bit hashes to positive numbers, without an object for each row: a row takes 21 to 43 bytes. It uses linear probing, so the keys have to be well mixed. Not
 * thread-safe.
 */
public final class LongTable {

    /** What {@link #get} and {@link #valueAt} return where there is no row. */
    public static final long ABSENT = 0;

    private static final int LEAST_SLOTS = 4;

    /** Receives rows, and must not change their table. */
    public interface RowVisitor {
        void visit(long key, long value);
    }

    /** Key and value of each slot, side by side. */
    private long[] slots = new long[2 * LEAST_SLOTS];
    private int size;

    /** How many rows fit into a table that takes at most this much memory. */
    public static int rowsIn(long bytes) {
        return Integer.highestOneBit((int) Math.min(1 << 28, Math.max(LEAST_SLOTS, bytes / (2 * Long.BYTES)))) / 4 * 3;
    }

    public int size() {
        return size;
    }

    /** The value of a key, or {@link #ABSENT}. */
    public long get(long key) {
        return valueAt(slotOf(key));
    }

    /** @param value at least 1 */
    public void put(long key, long value) {
        Check.between("value", value, 1, Long.MAX_VALUE);
        int slot = slotOf(key);
        if (valueAt(slot) == ABSENT && ++size > slotCount() / 4 * 3) {
            resize(2 * slotCount());
            slot = slotOf(key);
        }
        set(slot, key, value);
    }

    /** Removes a row, if it is there. Other rows may move to other slots. */
    public void remove(long key) {
        int free = slotOf(key);
        if (valueAt(free) == ABSENT) {
            return;
        }
        size--;
        int mask = slotCount() - 1;
        for (int next = free + 1 & mask; valueAt(next) != ABSENT; next = next + 1 & mask) {
            // A row moves back unless that would put it before its home slot.
            if ((next - (int) keyAt(next) & mask) >= (next - free & mask)) {
                set(free, keyAt(next), valueAt(next));
                free = next;
            }
        }
        set(free, 0, ABSENT);
        if (size < slotCount() / 8 && slotCount() > LEAST_SLOTS) {
            resize(slotCount() / 2);
        }
    }

    /** Visits all rows, in an order in which they do not pile up in one part of another table that is still small. */
    public void forEach(RowVisitor visitor) {
        int mask = slotCount() - 1;
        for (int i = 0; i <= mask; i++) {
            // An odd stride visits all slots.
            int slot = i * 0x9e3779b9 & mask;
            if (valueAt(slot) != ABSENT) {
                visitor.visit(keyAt(slot), valueAt(slot));
            }
        }
    }

    /** The number of slots, for callers that visit all rows. */
    public int slotCount() {
        return slots.length / 2;
    }

    public long keyAt(int slot) {
        return slots[2 * slot];
    }

    /** The value in a slot, or {@link #ABSENT}. */
    public long valueAt(int slot) {
        return slots[2 * slot + 1];
    }

    /** The slot of a key, or the free one that it would get. */
    private int slotOf(long key) {
        int mask = slotCount() - 1;
        int slot = (int) key & mask;
        while (valueAt(slot) != ABSENT && keyAt(slot) != key) {
            slot = slot + 1 & mask;
        }
        return slot;
    }

    private void set(int slot, long key, long value) {
        slots[2 * slot] = key;
        slots[2 * slot + 1] = value;
    }

    private void resize(int slotCount) {
        long[] old = slots;
        slots = new long[2 * slotCount];
        for (int i = 0; i < old.length; i += 2) {
            if (old[i + 1] != ABSENT) {
                set(slotOf(old[i]), old[i], old[i + 1]);
            }
        }
    }
}
