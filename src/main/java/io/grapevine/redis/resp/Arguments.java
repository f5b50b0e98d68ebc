package io.grapevine.redis.resp;

import java.util.ArrayList;
import java.util.List;

/** Reads arguments that many commands for sets, sorted sets and lists have. */
public final class Arguments {

    public static final String NO_KEYS = "ERR numkeys should be greater than 0";
    public static final String NOT_POSITIVE = "ERR value is out of range, must be positive";

    /** All are used while other clients wait. */
    private static final int MAX_ELEMENTS = 100_000;

    private Arguments() {}

    /** Copies of all arguments from a position on. */
    public static List<byte[]> elements(Request request, int from) throws CommandException {
        int count = request.count() - from;
        checkCount(count, "elements");
        List<byte[]> elements = new ArrayList<>(count);
        for (int i = from; i < request.count(); i++) {
            elements.add(request.copy(i));
        }
        return elements;
    }

    /** @param what they are, for the error */
    public static void checkCount(int count, String what) throws CommandException {
        if (count > MAX_ELEMENTS) {
            throw new CommandException("ERR the command has " + count + " " + what + "; allowed: at most " + MAX_ELEMENTS + " at once");
        }
    }

    /** The keys from one position to another, which is not included. */
    public static List<byte[]> keys(Request request, int from, int to) throws CommandException {
        checkCount(to - from, "keys");
        List<byte[]> keys = new ArrayList<>(to - from);
        for (int i = from; i < to; i++) {
            keys.add(request.key(i));
        }
        return keys;
    }

    /** @param error the answer if the argument is not a number, or below the least one */
    public static long atLeast(long least, Request request, int index, String error) throws CommandException {
        long number = request.integer(index, error);
        if (number < least) {
            throw new CommandException(error);
        }
        return number;
    }

    /** Reads a number that says by its sign from which side to count. */
    public static long signed(Request request, int index) throws CommandException {
        long number = request.integer(index);
        if (number == Long.MIN_VALUE) {
            throw new CommandException("ERR value is out of range, value must between -" + Long.MAX_VALUE + " and " + Long.MAX_VALUE);
        }
        return number;
    }

    /** Reads {@code LIMIT}, the only option of commands that count; 0 if there is no limit. */
    public static long limit(Request request, int from) throws CommandException {
        long limit = 0;
        for (int i = from; i < request.count(); i += 2) {
            if (!request.is(i, "limit") || i + 1 == request.count()) {
                throw new CommandException(CommandException.SYNTAX);
            }
            limit = atLeast(0, request, i + 1, "ERR LIMIT can't be negative");
        }
        return limit;
    }
}
