package io.grapevine.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Numbers the origins that have entries in {@link EntrySlots}, because a slot cannot hold a reference. A number is reused when its last slot is free. */
final class OriginTable {

    /** The number that local entries have instead of an origin's. */
    static final int LOCAL = 0;

    private volatile @Nullable StoredOrigin[] states = new StoredOrigin[2];
    private final IntStack unused = new IntStack();
    private int highest = LOCAL;

    /** The origin with this number; null for {@link #LOCAL}, and for a number that is not in use. Thread-safe. */
    @Nullable StoredOrigin get(int number) {
        @Nullable StoredOrigin[] all = states;
        return number > LOCAL && number < all.length ? all[number] : null;
    }

    /** Counts one more slot of an origin, and returns the origin's number. */
    int acquire(@Nullable StoredOrigin state) {
        if (state == null) {
            return LOCAL;
        }
        if (state.slotCount == 0) {
            if (highest + 1 == states.length) {
                states = Arrays.copyOf(states, 2 * states.length);
            }
            state.tableNumber = unused.size() > 0 ? unused.pop() : ++highest;
            states[state.tableNumber] = state;
        }
        state.slotCount++;
        return state.tableNumber;
    }

    /** Counts one slot less. */
    void release(int number) {
        StoredOrigin state = get(number);
        if (state != null && --state.slotCount == 0) {
            states[number] = null;
            unused.push(number);
        }
    }
}
