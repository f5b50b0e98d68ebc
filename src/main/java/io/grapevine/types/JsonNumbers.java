package io.grapevine.types;

import io.grapevine.types.RefusedWriteException.Why;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;

/**
 * Reads the numbers of documents and computes with them. As in Redis, a number is an integer if it has neither a point nor an exponent, and a double otherwise.
 */
public final class JsonNumbers {

    /** Parsing takes time by the square of the digits, so the digits after these are only looked at for whether they are all 0. */
    static final int EXACT_DIGITS = 1_000;

    /** Doubles whose first digit is in this range of powers of ten are written without an exponent. */
    private static final int LEAST_PLAIN_EXPONENT = -5;
    private static final int MOST_PLAIN_EXPONENT = 15;

    private JsonNumbers() {}

    public static boolean isInteger(byte[] number) {
        for (byte letter : number) {
            if (letter == '.' || letter == 'e' || letter == 'E') {
                return false;
            }
        }
        return true;
    }

    /** The value of a JSON number, exact up to {@link #EXACT_DIGITS} significant digits. */
    static BigDecimal decimal(byte[] number) {
        if (number.length <= EXACT_DIGITS) {
            return new BigDecimal(new String(number, StandardCharsets.ISO_8859_1));
        }
        StringBuilder digits = new StringBuilder("0");
        long exponent = 0;
        boolean isFraction = false;
        boolean isInexact = false;
        int at = number[0] == '-' ? 1 : 0;
        for (; at < number.length && number[at] != 'e' && number[at] != 'E'; at++) {
            if (number[at] == '.') {
                isFraction = true;
                continue;
            }
            exponent -= isFraction ? 1 : 0;
            if (digits.length() > EXACT_DIGITS) {
                exponent++;
                isInexact |= number[at] != '0';
            } else if (digits.length() > 1 || number[at] != '0') {
                digits.append((char) number[at]);
            }
        }
        exponent += at == number.length ? 0 : Long.parseLong(new String(number, at + 1, number.length - at - 1, StandardCharsets.ISO_8859_1));
        BigDecimal magnitude = new BigDecimal(new BigInteger(digits.append(isInexact ? '1' : '0').toString()), Math.toIntExact(1 - exponent));
        return number[0] == '-' ? magnitude.negate() : magnitude;
    }

    /** The text of a sum. It is a double if the number that was added to is one. */
    static byte[] sumText(byte[] first, BigDecimal sum) {
        return sum.scale() > 0 || isInteger(first) ? Decimals.text(sum) : Decimals.text(sum.setScale(1, RoundingMode.UNNECESSARY));
    }

    /** Multiplies two integers exactly, and all other numbers as doubles. */
    static byte[] product(byte[] number, BigDecimal factor) {
        BigDecimal value = decimal(number);
        double product = value.doubleValue() * factor.doubleValue();
        checkFinite(product);
        return isInteger(number) && factor.scale() == 0 ? Decimals.text(value.multiply(factor)) : text(product).getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Refuses a result that no double holds, because most clients could not read it. */
    static void checkFinite(double result) {
        if (!Double.isFinite(result)) {
            throw new RefusedWriteException(Why.OVERFLOW, "the result would be beyond " + Double.MAX_VALUE + ", the largest double");
        }
    }

    /** The shortest text that reads as this double. {@link Double#toString} is longer for the smallest ones. */
    private static String text(double number) {
        BigDecimal shortest = new BigDecimal(Double.toString(number)).stripTrailingZeros();
        while (shortest.precision() > 1) {
            BigDecimal rounded = shortest.round(new MathContext(shortest.precision() - 1, RoundingMode.HALF_EVEN));
            if (rounded.doubleValue() != number) {
                break;
            }
            shortest = rounded.stripTrailingZeros();
        }
        int exponent = shortest.precision() - shortest.scale() - 1;
        if (exponent < LEAST_PLAIN_EXPONENT || exponent > MOST_PLAIN_EXPONENT) {
            return shortest.scaleByPowerOfTen(-exponent).toPlainString() + "e" + exponent;
        }
        return shortest.toPlainString() + (shortest.scale() > 0 ? "" : ".0");
    }
}
