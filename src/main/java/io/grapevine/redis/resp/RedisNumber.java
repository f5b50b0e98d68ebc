package io.grapevine.redis.resp;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Reads numbers as Redis does. */
public final class RedisNumber {

    public static final int MAX_INTEGER_BYTES = 20;
    /** More digits than any number has that a counter can hold. */
    private static final int MAX_DECIMAL_BYTES = 800;

    private static final Pattern INFINITE = Pattern.compile("[+-]?inf(inity)?", Pattern.CASE_INSENSITIVE);

    private RedisNumber() {}

    /** Reads an integer of 64 bits: decimal, without a plus sign, spaces or leading zeros. */
    public static long integer(byte[] bytes, int from, int to, String error) throws CommandException {
        int length = to - from;
        boolean negative = length > 1 && bytes[from] == '-';
        int at = negative ? from + 1 : from;
        if (length == 0 || length > MAX_INTEGER_BYTES || bytes[at] == '0' && length > 1) {
            throw new CommandException(error);
        }
        // Negative, because the lowest number has no positive counterpart.
        long value = 0;
        for (; at < to; at++) {
            int digit = bytes[at] - '0';
            if (digit < 0 || digit > 9 || value < (Long.MIN_VALUE + digit) / 10) {
                throw new CommandException(error);
            }
            value = 10 * value - digit;
        }
        if (!negative && value == Long.MIN_VALUE) {
            throw new CommandException(error);
        }
        return negative ? value : -value;
    }

    public static long integer(byte[] text, String error) throws CommandException {
        return integer(text, 0, text.length, error);
    }

    /** Adds two integers, if the sum has 64 bits. */
    public static long sum(long one, long other) throws CommandException {
        long sum = one + other;
        if (((one ^ sum) & (other ^ sum)) < 0) {
            throw new CommandException(TypedErrors.OVERFLOW);
        }
        return sum;
    }

    /**
     * Reads a number such as {@code -1.5} or {@code 3e7}.
     *
     * @param infinite the error for an infinite number
     */
    public static String decimal(byte[] text, String notANumber, String infinite) throws CommandException {
        if (text.length <= MAX_DECIMAL_BYTES) {
            String number = new String(text, StandardCharsets.ISO_8859_1);
            if (INFINITE.matcher(number).matches()) {
                throw new CommandException(infinite);
            }
            if (isDecimal(number)) {
                return number;
            }
        }
        throw new CommandException(notANumber);
    }

    private static boolean isDecimal(String text) {
        try {
            new BigDecimal(text);
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }
}
