package io.grapevine.node;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;

/**
 * Reuses the arrays of frames. Otherwise each large value would be allocated again for every peer that it is sent to,
 * and twice on that peer. One thread at a time takes frames, and any thread may release them.
 *
 * <p>The pool refers to its arrays weakly, so an idle node keeps none, and a frame that is never released is no leak.
 */
public final class FramePool {

    /** Frames beyond these three limits get an array of their own. */
    private static final int MIN_BYTES = 8 << 10;

    private static final int MAX_BYTES = 256 << 10;
    private static final int MAX_SLOTS = 16;

    private final List<WeakReference<Slot>> slots = new ArrayList<>();

    /** An array of the pool. */
    static final class Slot {
        byte[] array = {};
        volatile boolean isTaken;
    }

    /** Returns a frame to fill. Its array may be longer, and may hold the bytes of an earlier frame. */
    public Frame take(int length) {
        if (length < MIN_BYTES || length >= MAX_BYTES) {
            return Frame.of(new byte[length]);
        }
        slots.removeIf(reference -> reference.get() == null);
        for (WeakReference<Slot> reference : slots) {
            Slot slot = reference.get();
            if (slot != null && !slot.isTaken) {
                return take(slot, length);
            }
        }
        if (slots.size() == MAX_SLOTS) {
            return Frame.of(new byte[length]);
        }
        Slot added = new Slot();
        slots.add(new WeakReference<>(added));
        return take(added, length);
    }

    private static Frame take(Slot slot, int length) {
        if (slot.array.length < length) {
            slot.array = new byte[Math.max(length, Math.min(MAX_BYTES, 2 * slot.array.length))];
        }
        slot.isTaken = true;
        return Frame.of(slot, length);
    }
}
