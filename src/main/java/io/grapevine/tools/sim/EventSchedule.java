package io.grapevine.tools.sim;

import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** The events to come, in order of time. Events of the same instant happen in the order in which they were scheduled. */
public final class EventSchedule {

    private record Item(long atNanos, long id, Runnable action) implements Comparable<Item> {
        @Override
        public int compareTo(Item other) {
            return atNanos != other.atNanos ? Long.compare(atNanos, other.atNanos) : Long.compare(id, other.id);
        }
    }

    private final PriorityQueue<Item> items = new PriorityQueue<>();
    private long nanos;
    private long lastId;
    private long done;

    /** Simulated nanoseconds since the beginning. */
    public long nanos() {
        return nanos;
    }

    /** How many events have happened. */
    long done() {
        return done;
    }

    public void at(long atNanos, Runnable action) {
        items.add(new Item(Math.max(atNanos, nanos), lastId++, action));
    }

    public void in(long delayNanos, Runnable action) {
        at(nanos + delayNanos, action);
    }

    /** Runs the next event, unless it is later than {@code untilNanos}. Returns whether it ran one. */
    public boolean step(long untilNanos) {
        @Nullable Item next = items.peek();
        if (next == null || next.atNanos > untilNanos) {
            return false;
        }
        items.remove();
        nanos = Math.max(nanos, next.atNanos);
        done++;
        next.action.run();
        return true;
    }

    /** Runs all events up to that time, and moves the clock there. */
    public void run(long untilNanos) {
        while (step(untilNanos)) {
            continue;
        }
        skipTo(untilNanos);
    }

    /** Moves the clock forward to that time, without running any event. */
    public void skipTo(long untilNanos) {
        nanos = Math.max(nanos, untilNanos);
    }
}
