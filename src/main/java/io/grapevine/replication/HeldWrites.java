package io.grapevine.replication;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * Which writes a majority of the members has, of those that commands on keys with one writer have made here. They are numbered here, because a new ttl has no dot.
 *
 * <p>Thread-safe, but for {@link #add}, {@link #last} and {@link #advance}, which need the node's lock.
 */
public final class HeldWrites {

    /** How many can wait at a time. Further ones are not told. */
    static final int MAX_WAITING = 65_536;

    private record Waiter(long number, Runnable then) {}

    private final ArrayDeque<Waiter> waiting = new ArrayDeque<>();
    /** A majority has all writes up to this one. */
    private volatile long heldTo;
    private long last;

    /** A command has written, removed or touched an entry. */
    void add() {
        last++;
    }

    /** The number of the last write. */
    public long last() {
        return last;
    }

    /** Whether a majority has all writes up to this one. */
    public boolean isHeld(long number) {
        return number <= heldTo;
    }

    /**
     * Runs something once a majority has all writes up to this one: at once, or under the node's lock. So it should only wake somebody.
     *
     * @return ends the waiting
     */
    public Runnable whenHeld(long number, Runnable then) {
        Waiter added = new Waiter(number, then);
        synchronized (waiting) {
            if (!isHeld(number)) {
                if (waiting.size() < MAX_WAITING) {
                    waiting.add(added);
                }
                return () -> forget(added);
            }
        }
        then.run();
        return () -> {};
    }

    private void forget(Waiter added) {
        synchronized (waiting) {
            waiting.remove(added);
        }
    }

    long heldTo() {
        return heldTo;
    }

    /** A majority has further writes. */
    void advance(long to) {
        List<Runnable> due;
        synchronized (waiting) {
            heldTo = to;
            if (waiting.isEmpty()) {
                return;
            }
            due = new ArrayList<>();
            for (Iterator<Waiter> all = waiting.iterator(); all.hasNext();) {
                Waiter next = all.next();
                if (next.number <= to) {
                    due.add(next.then);
                    all.remove();
                }
            }
        }
        due.forEach(Runnable::run);
    }
}
