package io.grapevine.config;

import io.grapevine.base.TextEncoding;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats numbers of bytes: {@code 65536}, {@code 64KiB}, {@code 256MiB}, {@code 1GiB}; or with the units of 1,000:
 * {@code 64kB}, {@code 256MB}, {@code 1GB}. There may be a space before the unit.
 *
 * <p>{@code 64M}, {@code 64m} and {@code 64mb} are refused: some programs mean 1,000 by it, and others 1,024.
 */
public final class ByteSizes {

    private static final Pattern WRITTEN = Pattern.compile("([0-9]{1,32})[\\s\\h]*(B|kB|KB|MB|GB|TB|(?i:[KMGT]iB?))?");
    private static final BigInteger MOST = BigInteger.valueOf(Long.MAX_VALUE);

    private ByteSizes() {}

    /** @throws IllegalArgumentException with a message that says what is allowed */
    public static long parse(String text) {
        Matcher matcher = WRITTEN.matcher(TextEncoding.trim(text));
        if (!matcher.matches()) {
            throw new IllegalArgumentException("allowed: " + SizeRange.SYNTAX);
        }
        BigInteger bytes = new BigInteger(matcher.group(1)).multiply(unit(matcher.group(2)));
        if (bytes.compareTo(MOST) > 0) {
            throw new IllegalArgumentException("allowed: " + SizeRange.SYNTAX);
        }
        return bytes.longValueExact();
    }

    /** Formats a size with the largest binary unit that divides it: {@code 1MiB}, {@code 1200}. */
    public static String format(long bytes) {
        long left = bytes;
        String unit = "";
        for (String next : new String[] {"KiB", "MiB", "GiB", "TiB"}) {
            if (left == 0 || left % 1_024 != 0) {
                break;
            }
            left /= 1_024;
            unit = next;
        }
        return left + unit;
    }

    private static BigInteger unit(String unit) {
        if (unit == null || unit.equals("B")) {
            return BigInteger.ONE;
        }
        int power = "KMGT".indexOf(Character.toUpperCase(unit.charAt(0))) + 1;
        return BigInteger.valueOf(Character.toUpperCase(unit.charAt(1)) == 'I' ? 1_024 : 1_000).pow(power);
    }
}
