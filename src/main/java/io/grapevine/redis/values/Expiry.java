package io.grapevine.redis.values;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.WriteOptions;
import io.grapevine.redis.resp.CommandException;
import io.grapevine.redis.resp.Request;

/**
 * When an entry expires, as a client has said it.
 *
 * @param absolute whether this is a point in Unix time, and not a ttl
 */
public record Expiry(long millis, boolean absolute) {

    private static final long NANOS = 1_000_000;
    /** A longer ttl counts as this one. An entry with it still expires, as clients may ask. */
    private static final long LONGEST_NANOS = WriteOptions.LONGEST_TTL;

    /**
     * Reads the option of a write.
     *
     * @param option {@code ex}, {@code px}, {@code exat} or {@code pxat}
     */
    public static Expiry of(Request request, int index, String option, String command) throws CommandException {
        Expiry expiry = of(request.integer(index), option.startsWith("ex"), option.endsWith("at"), command);
        if (expiry.millis <= 0) {
            throw invalid(command);
        }
        return expiry;
    }

    /** @param value may be negative, which is a time in the past */
    public static Expiry of(long value, boolean inSeconds, boolean absolute, String command) throws CommandException {
        if (inSeconds && (value > Long.MAX_VALUE / 1_000 || value < Long.MIN_VALUE / 1_000)) {
            throw invalid(command);
        }
        long millis = inSeconds ? 1_000 * value : value;
        if (!absolute && millis > Long.MAX_VALUE - System.currentTimeMillis()) {
            throw invalid(command);
        }
        return new Expiry(millis, absolute);
    }

    private static CommandException invalid(String command) {
        return new CommandException("ERR invalid expire time in '" + command + "' command");
    }

    /** The ttl from now on, as {@link WriteOptions} has it; negative if the time has passed. */
    long ttlNanos(ByteKeyCache cache) {
        if (millis <= 0) {
            return -1;
        }
        if (millis > Long.MAX_VALUE / NANOS) {
            long now = absolute ? cache.unixNanos() : 0;
            long left = millis - now / NANOS;
            return left > LONGEST_NANOS / NANOS ? LONGEST_NANOS : NANOS * left - now % NANOS;
        }
        long left = absolute ? NANOS * millis - cache.unixNanos() : NANOS * millis;
        return left <= 0 ? -1 : Math.min(left, LONGEST_NANOS);
    }

    /** The milliseconds that are left; 0 or less if the time has passed. */
    public long leftMillis() {
        return absolute ? millis - System.currentTimeMillis() : millis;
    }

    /** The point in Unix time at which an entry with this ttl expires, in milliseconds. */
    long unixMillis(ByteKeyCache cache) {
        long now = rounded(cache.unixNanos());
        return Math.min(absolute ? millis : millis + now, now + LONGEST_NANOS / NANOS);
    }

    /** As {@link #unixMillis}, for a hash field, which stores that time. A clock in doubt must not shorten its TTL. */
    long fieldDeadline(ByteKeyCache cache) {
        return unixMillis(cache) + (absolute ? 0 : cache.clockDoubtMillis());
    }

    /** Milliseconds. Rounded, because a deadline is some microseconds later than the client said: the time that it took to write it. */
    static long rounded(long nanos) {
        return nanos / NANOS + (nanos % NANOS >= NANOS / 2 ? 1 : 0);
    }
}
