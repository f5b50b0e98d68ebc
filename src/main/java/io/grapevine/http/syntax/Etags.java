package io.grapevine.http.syntax;

import io.grapevine.base.Origin;
import io.grapevine.cache.CacheEntry;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Writes entity tags: the {@linkplain CacheEntry#version version} of an entry in quotes. For one event loop. */
public final class Etags {

    private static final int SLOTS = 64;
    private static final int DIGITS = 32;
    private static final byte[] LOCAL = "local-".getBytes(StandardCharsets.US_ASCII);
    /** The longest tag of a plain value: two quotes, an origin, a hyphen and a number. */
    public static final int MAX_BYTES = 2 + DIGITS + 1 + Decimal.MAX_DIGITS;

    private final @Nullable Origin[] origins = new Origin[SLOTS];
    private final byte[] @Nullable [] digits = new byte[SLOTS][];

    public AsciiString of(CacheEntry entry) {
        if (entry.type() != null) {
            return new AsciiString('"' + entry.version() + '"');
        }
        byte[] tag = new byte[MAX_BYTES];
        return new AsciiString(tag, 0, write(entry.origin(), entry.number(), tag, 0), false);
    }

    /**
     * Writes the tag of a plain value, which has a single dot, starting at {@code at}. Returns the position after it.
     *
     * @param origin null for a local entry
     */
    public int write(@Nullable Origin origin, long number, byte[] to, int at) {
        int end = at;
        to[end++] = '"';
        if (origin == null) {
            System.arraycopy(LOCAL, 0, to, end, LOCAL.length);
            end = Decimal.write(number, to, end + LOCAL.length);
        } else {
            System.arraycopy(digitsOf(origin), 0, to, end, DIGITS);
            end += DIGITS;
            to[end++] = '-';
            end = Decimal.write(number, to, end);
        }
        to[end++] = '"';
        return end;
    }

    private byte[] digitsOf(Origin origin) {
        int slot = origin.hashCode() & SLOTS - 1;
        byte[] known = digits[slot];
        if (known == null || !origin.equals(origins[slot])) {
            known = origin.toString().getBytes(StandardCharsets.US_ASCII);
            assert known.length == DIGITS;
            digits[slot] = known;
            origins[slot] = origin;
        }
        return known;
    }
}
