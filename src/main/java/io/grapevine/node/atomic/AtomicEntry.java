package io.grapevine.node.atomic;

import io.grapevine.base.Bytes;
import java.math.BigInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The value of an atomic key.
 *
 * @param version names the write. Versions of a key only rise, also when it is removed and created again, and after all voters
 *     were lost.
 * @param contentType the type of the value as in HTTP, in ISO-8859-1; empty if the writer gave none
 */
public record AtomicEntry(long version, Bytes value, Bytes contentType) {

    private static final Pattern DIGITS = Pattern.compile("[+-]?[0-9]{1,19}");
    private static final int MAX_TEXT_BYTES = 64;

    /**
     * The value as a whole number; null if it is none that fits in 64 bits. A value from a file that was saved by hand may begin with a byte
     * order mark and end with a line break.
     */
    public @Nullable Long number() {
        String text = value.length() > MAX_TEXT_BYTES ? "" : value.toString();
        String digits = (text.startsWith("\ufeff") ? text.substring(1) : text).strip();
        BigInteger number = DIGITS.matcher(digits).matches() ? new BigInteger(digits) : null;
        return number == null || number.bitLength() > 63 ? null : number.longValue();
    }
}
