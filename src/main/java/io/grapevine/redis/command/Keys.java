package io.grapevine.redis.command;

import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;

/** Which arguments of a command are keys, in the form of {@code COMMAND INFO}. */
public enum Keys {
    NONE(0, 0, 0),
    FIRST(1, 1, 1),
    SECOND(2, 2, 1),
    FIRST_TWO(1, 2, 1),
    THIRD(3, 3, 1),
    ALL(1, -1, 1),
    ALL_BUT_FIRST(2, -1, 1),
    ALL_BUT_LAST(1, -2, 1),
    /** Each second one: a value follows each key. */
    PAIRS(1, -1, 2),
    /** Each third one: a path and a value follow each key. */
    TRIPLES(1, -1, 3),
    /** As many as the first argument says. They follow it. */
    COUNTED(1),
    /** As many as the first argument says. They follow it, each with a value behind it. */
    COUNTED_PAIRS(1),
    /** As many as the second argument says. They follow it. */
    COUNTED_SECOND(2),
    /** Those of XREAD: after the word STREAMS come all keys, and then as many IDs. */
    STREAMS(0, 0, 0),
    /** The first one, and as many as the second argument says. They follow it. */
    FIRST_AND_COUNTED(1, 1, 1, 2);

    private final int first;
    private final int last;
    private final int step;
    /** The argument that says how many keys follow it; 0 if there is none. */
    private final int counter;

    Keys(int first, int last, int step) {
        this(first, last, step, 0);
    }

    Keys(int counter) {
        this(0, 0, 0, counter);
    }

    Keys(int first, int last, int step, int counter) {
        this.first = first;
        this.last = last;
        this.step = step;
        this.counter = counter;
    }

    public int first() {
        return first;
    }

    /** Negative to count from the last argument, which is -1. */
    public int last() {
        return last;
    }

    public int step() {
        return step;
    }

    /** The argument that says how many keys follow it; 0 if there is none. */
    public int counter() {
        return counter;
    }

    /** Whether other arguments say where the keys are. */
    public boolean areMovable() {
        return counter > 0 || this == STREAMS;
    }

    /**
     * Finds the keys of a command one after the other.
     *
     * @param position of the key before; 0 for none
     * @return the position of the next key; 0 if there is none
     */
    public int next(Request request, int position) {
        if (this == STREAMS) {
            return nextStream(request, position);
        }
        if (counter == 0 || position == 0 && first > 0) {
            int next = position == 0 ? first : position + step;
            int end = last < 0 ? request.count() + last : last;
            return next <= end && next < request.count() ? next : 0;
        }
        int next = position <= counter ? counter + 1 : position + countedStep();
        return next <= counter + countedStep() * count(request) ? next : 0;
    }

    /** The distance between two keys that follow the counter. */
    public int countedStep() {
        return this == COUNTED_PAIRS ? 2 : 1;
    }

    private static int nextStream(Request request, int position) {
        int first = 1;
        while (first < request.count() && !request.is(first, "streams")) {
            first++;
        }
        first++;
        int next = position == 0 ? first : position + 1;
        return next < first + (request.count() - first) / 2 ? next : 0;
    }

    /** How many keys follow the counter; 0 if it is wrong, which the command reports. */
    private int count(Request request) {
        int most = (request.count() - counter - 1) / countedStep();
        if (most <= 0) {
            return 0;
        }
        try {
            long count = request.integer(counter);
            return count > 0 && count <= most ? (int) count : 0;
        } catch (CommandException e) {
            return 0;
        }
    }
}
