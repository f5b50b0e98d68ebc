package io.grapevine.types;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Numbers as texts and as exact decimals. Counters add decimals, not floating-point numbers: then the order of the
 * additions makes no difference, and 0.1 added ten times is 1.
 */
final class Decimals {

    /** Numbers below 10 to this power are accepted: all that a {@code double} can hold. */
    static final int MAX_EXPONENT = 309;
    /** The most decimal places that are accepted. */
    static final int MAX_PLACES = 400;
    /** The longest text that is read as a number. */
    private static final int MAX_TEXT_BYTES = 800;

    private static final BigDecimal MAX_LONG = BigDecimal.valueOf(Long.MAX_VALUE);
    private static final BigDecimal MIN_LONG = BigDecimal.valueOf(Long.MIN_VALUE);
    /** Up to here, all integers are doubles. */
    static final long MAX_EXACT_DOUBLE = 1L << 53;

    private Decimals() {}

    static byte[] text(BigDecimal number) {
        return number.toPlainString().getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Reads an integer of any length as it is written by {@link #text}: no plus sign, no leading zeros. Null if it is none. */
    static @Nullable BigDecimal integer(byte[] text) {
        int digits = text.length > 0 && text[0] == '-' ? 1 : 0;
        if (text.length == digits || text.length > MAX_EXPONENT || text[digits] == '0' && text.length > 1) {
            return null;
        }
        for (int i = digits; i < text.length; i++) {
            if (text[i] < '0' || text[i] > '9') {
                return null;
            }
        }
        return new BigDecimal(new String(text, StandardCharsets.ISO_8859_1));
    }

    /** Reads a decimal such as {@code -1.50} or {@code 3e7}. Null if it is none, or out of range. */
    static @Nullable BigDecimal decimal(byte[] text) {
        if (text.length > MAX_TEXT_BYTES) {
            return null;
        }
        try {
            return normalized(new BigDecimal(new String(text, StandardCharsets.ISO_8859_1)));
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Gives equal numbers the same scale, so that they have equal bytes. Null if the number is out of range. */
    static @Nullable BigDecimal normalized(BigDecimal number) {
        if (number.scale() == 0) {
            return number.precision() <= MAX_EXPONENT ? number : null;
        }
        // Compares as long, because the exponent of a text may be anything.
        if ((long) number.precision() - number.scale() > MAX_EXPONENT || (long) number.scale() - number.precision() > MAX_PLACES) {
            return null;
        }
        BigDecimal stripped = stripped(number);
        return stripped.scale() > MAX_PLACES ? null : stripped;
    }

    /** Removes zeros at the end of the decimal places. */
    static BigDecimal stripped(BigDecimal number) {
        if (number.signum() == 0) {
            return BigDecimal.ZERO;
        }
        if (number.scale() == 0) {
            return number;
        }
        BigDecimal stripped = number.stripTrailingZeros();
        return stripped.scale() < 0 ? stripped.setScale(0) : stripped;
    }

    static boolean isLong(BigDecimal number) {
        return number.scale() == 0 && number.compareTo(MAX_LONG) <= 0 && number.compareTo(MIN_LONG) >= 0;
    }
}
