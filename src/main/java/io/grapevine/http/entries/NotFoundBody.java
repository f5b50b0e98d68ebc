package io.grapevine.http.entries;

import io.grapevine.cache.keys.KeyText;
import io.grapevine.http.exchange.Problem;
import java.util.Arrays;

/** Writes the body of a 404 for a missing key quickly: misses are as frequent as hits. */
public final class NotFoundBody {

    private static final byte[] END = {'"', '}'};
    private static final String HERE = "this node has no entry with this key";
    private static final String AT_SOURCE = "the upstream server does not have this key";
    private static final byte[] BEGIN = begin(HERE);
    private static final byte[] BEGIN_AT_SOURCE = begin(AT_SOURCE);

    private NotFoundBody() {}

    /** Returns a {@link Problem}. For most keys, the constant parts around the key are only copied. */
    public static byte[] bytes(byte[] key) {
        return bytes(key, BEGIN, HERE);
    }

    /** As {@link #bytes}, for a key whose value another server would have. */
    public static byte[] atSource(byte[] key) {
        return bytes(key, BEGIN_AT_SOURCE, AT_SOURCE);
    }

    private static byte[] bytes(byte[] key, byte[] begin, String detail) {
        if (!isPlain(key)) {
            return problem(detail, KeyText.ofAddress(key));
        }
        byte[] bytes = Arrays.copyOf(begin, begin.length + key.length + END.length);
        System.arraycopy(key, 0, bytes, begin.length, key.length);
        System.arraycopy(END, 0, bytes, begin.length + key.length, END.length);
        return bytes;
    }

    private static byte[] begin(String detail) {
        byte[] whole = problem(detail, "");
        return Arrays.copyOf(whole, whole.length - END.length);
    }

    private static byte[] problem(String detail, String key) {
        return Problem.bytes(404, detail, "key", key);
    }

    /** Whether all characters are ASCII and need no escape in JSON (RFC 8259 §7). */
    private static boolean isPlain(byte[] key) {
        for (byte b : key) {
            if (b < ' ' || b == '"' || b == '\\') {
                return false;
            }
        }
        return true;
    }
}
