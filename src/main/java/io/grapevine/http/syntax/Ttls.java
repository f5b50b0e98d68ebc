package io.grapevine.http.syntax;

import io.grapevine.cache.WriteOptions;
import io.grapevine.config.Durations;
import io.netty.util.AsciiString;
import java.util.regex.Pattern;

/** Reads the TTLs of requests, and writes those of responses. What it writes is a valid {@code ttl} of a request. */
public final class Ttls {

    /** The time that an entry has left. */
    public static final AsciiString HEADER = AsciiString.cached("Grapevine-TTL");
    /** The most bytes that {@link #write} needs. */
    public static final int MAX_BYTES = Decimal.MAX_DIGITS + 1;

    private static final AsciiString NONE = AsciiString.cached("none");
    private static final Pattern DECIMAL_SECONDS = Pattern.compile("[0-9]+\\.[0-9]+");

    private Ttls() {}

    /**
     * Parses a duration, {@code none} or {@code keep} to the TTL of {@link WriteOptions}.
     *
     * @param name of the parameter or field, for the error
     */
    public static long parse(String name, String text) throws BadRequestException {
        if (NONE.contentEquals(text)) {
            return WriteOptions.FOREVER;
        } else if (text.equals("keep")) {
            return WriteOptions.KEEP_TTL;
        }
        try {
            return Durations.parseNanos(DECIMAL_SECONDS.matcher(text).matches() ? text + "s" : text);
        } catch (IllegalArgumentException e) {
            throw new BadRequestException(
                    name, name + " is '" + Quote.start(text) + "'; " + e.getMessage() + ", or none, or keep in a PUT");
        }
    }

    /** The value of {@link #HEADER}. */
    public static AsciiString header(long ttlNanos) {
        byte[] text = new byte[MAX_BYTES];
        return new AsciiString(text, 0, write(ttlNanos, text, 0), false);
    }

    /** Writes seconds with three decimals, or {@code none}, starting at {@code at}. Returns the position after it. */
    public static int write(long ttlNanos, byte[] to, int at) {
        if (ttlNanos == WriteOptions.FOREVER) {
            NONE.copy(0, to, at, NONE.length());
            return at + NONE.length();
        }
        long millis = ttlNanos / 1_000_000;
        int point = Decimal.write(millis / 1_000, to, at);
        // The leading 1 keeps the zeros of the fraction, and the point replaces it.
        int end = Decimal.write(1_000 + millis % 1_000, to, point);
        to[point] = '.';
        return end;
    }
}
