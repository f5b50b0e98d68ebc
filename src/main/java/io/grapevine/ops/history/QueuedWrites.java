package io.grapevine.ops.history;

import io.grapevine.crdt.Entry;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes that wait for the thread of the log, in their order. A put takes no object of its own: there may be 100,000 a second, and what waits is the most expensive for
 * the garbage collector. Not thread-safe.
 */
final class QueuedWrites {

    private static final int USUAL_SIZE = 1_024;
    /** How many numbers there are for each put: wall clock, hybrid clock, ttl. */
    private static final int NUMBERS = 3;

    /** Each is the {@link Entry} of a put, or a {@link LoggedWrite} of another kind. */
    private @Nullable Object[] writes = new Object[USUAL_SIZE];
    private @Nullable String[] callers = new String[USUAL_SIZE];
    private long[] numbers = new long[NUMBERS * USUAL_SIZE];
    private int size;

    int size() {
        return size;
    }

    void put(long wallMillis, long clock, Entry entry, long ttlNanos, @Nullable String caller) {
        add(entry);
        callers[size - 1] = caller;
        int at = NUMBERS * (size - 1);
        numbers[at] = wallMillis;
        numbers[at + 1] = clock;
        numbers[at + 2] = ttlNanos;
    }

    void add(LoggedWrite write) {
        add((Object) write);
    }

    private void add(Object write) {
        if (size == writes.length) {
            // The one whose length is checked comes last: if there is no memory for all, the next write tries again.
            numbers = Arrays.copyOf(numbers, 2 * NUMBERS * size);
            callers = Arrays.copyOf(callers, 2 * size);
            writes = Arrays.copyOf(writes, 2 * size);
        }
        writes[size++] = write;
    }

    LoggedWrite get(int index) {
        if (writes[index] instanceof LoggedWrite write) {
            return write;
        }
        int at = NUMBERS * index;
        return LoggedWrite.live(LoggedWrite.Kind.PUT, numbers[at], numbers[at + 1], (Entry) writes[index], numbers[at + 2], callers[index]);
    }

    /** The entry that was written; null if there is none. */
    @Nullable Entry entry(int index) {
        return writes[index] instanceof LoggedWrite write ? write.entry : (Entry) writes[index];
    }

    void clear() {
        if (writes.length > USUAL_SIZE && size < writes.length / 4) {
            writes = new Object[writes.length / 2];
            callers = new String[writes.length];
            numbers = new long[NUMBERS * writes.length];
        } else {
            Arrays.fill(writes, 0, size, null);
            Arrays.fill(callers, 0, size, null);
        }
        size = 0;
    }
}
