package io.grapevine.redis.values;

import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;
import io.grapevine.types.StreamId;
import java.util.regex.Pattern;

/** Reads the IDs of entries of streams as Redis does. */
final class StreamIds {

    static final String INVALID = "ERR Invalid stream ID specified as stream command argument";

    private static final Pattern NUMBER = Pattern.compile("\\+?[0-9]{1,100}");

    private StreamIds() {}

    /** Reads an ID such as {@code 1766192400000-7}, or one without a sequence, which is then 0. */
    static StreamId exact(Request request, int index) throws CommandException {
        return parse(request.text(index), 0);
    }

    private static StreamId parse(String text, long missingSequence) throws CommandException {
        int line = text.indexOf('-');
        return new StreamId(number(line < 0 ? text : text.substring(0, line)), line < 0 ? missingSequence : number(text.substring(line + 1)));
    }

    /** Reads an unsigned number of 64 bits. */
    static long number(String text) throws CommandException {
        if (NUMBER.matcher(text).matches()) {
            try {
                return Long.parseUnsignedLong(text);
            } catch (NumberFormatException e) {
                // It is too long.
            }
        }
        throw new CommandException(INVALID);
    }

    /** Reads where a range begins: an ID, {@code -} for the first one, or one behind a {@code (}, which is not in the range. */
    static StreamId from(Request request, int index) throws CommandException {
        String text = request.text(index);
        StreamId id = isExclusive(text) ? parse(text.substring(1), 0).successor() : end(text, 0);
        if (id == null) {
            throw new CommandException("ERR invalid start ID for the interval");
        }
        return id;
    }

    /** Reads where a range ends, as {@link #from}. */
    static StreamId to(Request request, int index) throws CommandException {
        String text = request.text(index);
        StreamId id = isExclusive(text) ? parse(text.substring(1), -1).predecessor() : end(text, -1);
        if (id == null) {
            throw new CommandException("ERR invalid end ID for the interval");
        }
        return id;
    }

    private static boolean isExclusive(String text) {
        return text.length() > 1 && text.charAt(0) == '(';
    }

    private static StreamId end(String text, long missingSequence) throws CommandException {
        return text.equals("-") ? StreamId.ZERO : text.equals("+") ? StreamId.MAX : parse(text, missingSequence);
    }
}
