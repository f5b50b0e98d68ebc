package io.grapevine.redis.resp;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Scores and other floating-point numbers, as Redis 7.2 reads and writes them. */
public final class Doubles {

    /** Integers up to here are written digit by digit. */
    private static final double MAX_INTEGER = 0x1p62;
    /** Two texts with so many digits are two doubles. No double needs more than {@link #MAX_DIGITS}. */
    private static final int SAFE_DIGITS = 15;
    private static final int MAX_DIGITS = 17;
    private static final Pattern DECIMAL = Pattern.compile("[+-]?(\\d+\\.?\\d*|\\.\\d+)([eE][+-]?\\d+)?");
    private static final Pattern HEXADECIMAL = Pattern.compile("[+-]?0[xX]([0-9a-fA-F]+\\.?[0-9a-fA-F]*|\\.[0-9a-fA-F]+)([pP][+-]?\\d+)?");
    private static final Pattern INFINITE = Pattern.compile("([+-]?)(inf|infinity)", Pattern.CASE_INSENSITIVE);
    private static final Pattern ZERO = Pattern.compile("[+-]?(0[xX])?[0.]*([eEpP].*)?");

    private Doubles() {}

    // ---- as text

    /** The shortest text that is read as this number again. */
    public static String text(double value) {
        if (Double.isNaN(value)) {
            return "nan";
        } else if (Double.isInfinite(value)) {
            return value > 0 ? "inf" : "-inf";
        } else if (value == 0) {
            return Double.doubleToRawLongBits(value) < 0 ? "-0" : "0";
        } else if (value == (long) value && Math.abs(value) < MAX_INTEGER) {
            return Long.toString((long) value);
        }
        BigDecimal shortest = shortest(Math.abs(value));
        return (value < 0 ? "-" : "") + text(shortest.unscaledValue().toString(), -shortest.scale());
    }

    /** With so many digits after the point. */
    public static String fixed(double value, int places) {
        return Double.isFinite(value) ? new BigDecimal(value).setScale(places, RoundingMode.HALF_EVEN).toPlainString() : text(value);
    }

    /** With 17 digits after the point, without zeros at the end. Redis writes coordinates like that. */
    public static String full(double value) {
        return value == 0 ? "0" : new BigDecimal(value).setScale(MAX_DIGITS, RoundingMode.HALF_EVEN).stripTrailingZeros().toPlainString();
    }

    private static BigDecimal shortest(double value) {
        BigDecimal usual = new BigDecimal(Double.toString(value)).stripTrailingZeros();
        if (usual.precision() <= SAFE_DIGITS && value >= Double.MIN_NORMAL) {
            return usual;
        }
        // Double.toString differs for a few numbers, and a script has to see the same text in every release.
        BigDecimal exact = new BigDecimal(value);
        for (int digits = value < Double.MIN_NORMAL ? 1 : SAFE_DIGITS; digits < MAX_DIGITS; digits++) {
            BigDecimal rounded = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
            if (Double.parseDouble(rounded.toString()) == value) {
                return rounded.stripTrailingZeros();
            }
        }
        return exact.round(new MathContext(MAX_DIGITS, RoundingMode.HALF_EVEN)).stripTrailingZeros();
    }

    /** Writes digits times ten to the power of {@code exponent}, in the form that takes less space. */
    private static String text(String digits, int exponent) {
        int leading = digits.length() + exponent - 1;
        if (exponent >= 0 && leading < digits.length() + 7) {
            return digits + "0".repeat(exponent);
        }
        if (exponent < 0 && (exponent > -7 || Math.abs(leading) < 4)) {
            int point = digits.length() + exponent;
            return point <= 0 ? "0." + "0".repeat(-point) + digits : digits.substring(0, point) + "." + digits.substring(point);
        }
        return digits.charAt(0) + (digits.length() > 1 ? "." + digits.substring(1) : "") + (leading < 0 ? "e-" : "e+") + Math.abs(leading);
    }

    // ---- from text

    /** @param error the answer if the argument is not a number, or out of range */
    public static double parse(Request request, int index, String error) throws CommandException {
        double plain = plain(request, index);
        if (!Double.isNaN(plain)) {
            return plain;
        }
        String text = request.text(index);
        Double value = parse(text);
        if (value == null || isOutOfRange(value, text)) {
            throw new CommandException(error);
        }
        return value;
    }

    /**
     * Reads the usual number: a few digits, maybe with a point. They and the power of ten are exact as doubles, so one division rounds correctly.
     * NaN for all other texts.
     */
    private static double plain(Request request, int index) {
        int length = request.length(index);
        boolean isNegative = length > 0 && request.byteAt(index, 0) == '-';
        long digits = 0;
        int count = 0;
        // 0 before the point.
        long divisor = 0;
        for (int i = isNegative ? 1 : 0; i < length; i++) {
            int next = request.byteAt(index, i);
            if (next == '.' && divisor == 0) {
                divisor = 1;
            } else if (next >= '0' && next <= '9' && count < SAFE_DIGITS) {
                digits = 10 * digits + next - '0';
                divisor *= 10;
                count++;
            } else {
                return Double.NaN;
            }
        }
        double value = count == 0 ? Double.NaN : (double) digits / Math.max(1, divisor);
        return isNegative ? -value : value;
    }

    private static boolean isOutOfRange(double value, String text) {
        return Double.isInfinite(value) && !INFINITE.matcher(text).matches() || value == 0 && !ZERO.matcher(text).matches();
    }

    /** Reads a number by which SORT sorts, with the generosity of {@link #parseBound}. Null if it is no number, or out of range. */
    public static @Nullable Double parseScore(String text) {
        Double value = parseBound(text);
        return value == null || !text.isEmpty() && isOutOfRange(value, text.stripLeading()) ? null : value;
    }

    /** Reads the end of a range. Redis is more generous there: it accepts leading spaces, and takes an empty text for zero. Null if it is no number. */
    public static @Nullable Double parseBound(String text) {
        int start = 0;
        while (start < text.length() && (text.charAt(start) == ' ' || text.charAt(start) >= '\t' && text.charAt(start) <= '\r')) {
            start++;
        }
        return text.isEmpty() ? (Double) 0.0 : parse(text.substring(start));
    }

    /** Reads a number of any size: past the largest one it is infinite. Null if the text is no number. */
    public static @Nullable Double parse(String text) {
        if (DECIMAL.matcher(text).matches()) {
            return Double.parseDouble(text);
        }
        if (HEXADECIMAL.matcher(text).matches()) {
            return Double.parseDouble(text.indexOf('p') < 0 && text.indexOf('P') < 0 ? text + "p0" : text);
        }
        if (INFINITE.matcher(text).matches()) {
            return text.charAt(0) == '-' ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
        }
        return null;
    }
}
