package io.grapevine.http.feed;

import io.grapevine.cache.Change;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The changes of its prefix that one client has not taken yet. They outlast the node's log, which changes of other
 * prefixes may fill. For one event loop.
 */
final class Backlog {

    /** What all backlogs of one event loop weigh together. */
    static final class Budget {

        /** Above it, the client with the largest backlog gives it up, and continues from the log. */
        private static final long MAX_BYTES = 4 << 20;

        private long bytes;

        boolean isExceeded() {
            return bytes > MAX_BYTES;
        }
    }

    private final Budget budget;
    private Queue<Change> changes = new ArrayDeque<>();
    private long bytes;

    Backlog(Budget budget) {
        this.budget = budget;
    }

    void add(Change change) {
        changes.add(change);
        count(change.weightBytes());
    }

    @Nullable Change peek() {
        return changes.peek();
    }

    Change remove() {
        Change change = changes.remove();
        count(-change.weightBytes());
        return change;
    }

    void clear() {
        changes = new ArrayDeque<>();
        count(-bytes);
    }

    boolean isEmpty() {
        return changes.isEmpty();
    }

    long bytes() {
        return bytes;
    }

    private void count(long added) {
        bytes += added;
        budget.bytes += added;
    }
}
