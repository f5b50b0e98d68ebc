package io.grapevine.primary;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The slots that one event loop has in the {@link ReplyCache}. It uses as few as it can, because each is an entry on all nodes. */
final class Slots {

    /** Past so many on their way, commands are sent without a slot. */
    static final int MAX_SLOTS = 4_096;

    private final String owner;
    private final Deque<String> free = new ArrayDeque<>();
    private int made;
    private long lastNumber;

    /** @param owner a name that no other event loop of any node has, or will have */
    Slots(String owner) {
        this.owner = owner;
    }

    /** Takes a slot for so many commands; null if none is free. */
    @Nullable RequestId take(int count) {
        if (free.isEmpty() && made < MAX_SLOTS) {
            free.push(owner + "." + Integer.toString(made++, Character.MAX_RADIX));
        }
        return free.isEmpty() ? null : new RequestId(free.pop(), ++lastNumber, count);
    }

    void release(RequestId id) {
        free.push(id.slot());
    }
}
