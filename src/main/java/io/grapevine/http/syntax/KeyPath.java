package io.grapevine.http.syntax;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.keys.KeyText;
import java.io.ByteArrayOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the key from a raw path. It is percent-decoded once (RFC 3986 §2.1) and not changed otherwise: {@code +}, {@code //}, {@code ..}
 * and {@code %2F} are part of the key. It may have any bytes, or be the {@linkplain KeyText text} of a key that is not UTF-8.
 */
public final class KeyPath {

    private KeyPath() {}

    /** The {@linkplain ByteKeyCache#address address} of the key that begins at {@code from}. Returns null if it is invalid; {@link #refusal} tells why. */
    public static byte @Nullable [] decode(String path, int from) {
        byte[] plain = decodePlain(path, from);
        return plain == null ? decodeAny(path, from) : plain;
    }

    /** As {@link #decode}, but only for keys that are their own addresses; null for all others. */
    public static byte @Nullable [] decodePlain(String path, int from) {
        int end = path.length();
        int escapes = 0;
        for (int i = from; i < end; i++) {
            if (path.charAt(i) == '%') {
                escapes++;
            }
        }
        int length = end - from - 2 * escapes;
        if (length < 1 || length > ByteKeyCache.MAX_KEY_BYTES) {
            return null;
        }
        byte[] key = new byte[length];
        int seen = 0;
        int at = 0;
        for (int i = from; i < end; i++) {
            int c = path.charAt(i);
            if (c == '%') {
                c = escaped(path, i);
                i += 2;
            }
            if (c < 0 || c > 0xff || at == length) {
                return null;
            }
            seen |= c;
            key[at++] = (byte) c;
        }
        return (seen < 0x80 || Utf8.isValid(key, 0, length)) && (key[0] != 0 || ByteKeyCache.address(0, key) == key) ? key : null;
    }

    private static byte @Nullable [] decodeAny(String path, int from) {
        ByteArrayOutputStream decoded = new ByteArrayOutputStream();
        for (int i = from; i < path.length(); i++) {
            int c = path.charAt(i);
            if (c == '%') {
                c = escaped(path, i);
                i += 2;
            }
            if (c < 0 || c > 0xff) {
                return null;
            }
            decoded.write(c);
        }
        byte[] key = KeyText.decode(decoded.toByteArray());
        return key == null || key.length < 1 || key.length > ByteKeyCache.MAX_KEY_BYTES ? null : ByteKeyCache.address(0, key);
    }

    /** Does the same as {@link #decode}, but throws if the key is invalid. */
    public static byte[] required(String path, int from) throws BadRequestException {
        byte[] key = decode(path, from);
        if (key == null) {
            throw new BadRequestException("key", refusal(path, from));
        }
        return key;
    }

    /** Describes what is wrong with a key for which {@link #decode} returned null. */
    public static String refusal(String path, int from) {
        int bytes = 0;
        for (int i = from; i < path.length(); i++) {
            if (path.charAt(i) == '%') {
                if (escaped(path, i) < 0) {
                    return "the key has a bad escape: '" + path.substring(i, Math.min(i + 3, path.length()))
                            + "' is not % and two hexadecimal digits";
                }
                i += 2;
            }
            bytes++;
        }
        return bytes == 0 ? "the key is empty; it has 1 to " + ByteKeyCache.MAX_KEY_BYTES + " bytes"
                : bytes > ByteKeyCache.MAX_KEY_BYTES ? "the key has " + bytes + " bytes; it has at most " + ByteKeyCache.MAX_KEY_BYTES
                : path.startsWith("%00", from) ? "the key begins with %00val:, but no key that is not UTF-8 follows in percent-encoding"
                : "the key has a character that is not percent-encoded";
    }

    /** Decodes the escape at {@code i}. Returns a negative number if it is invalid. */
    public static int escaped(String text, int i) {
        if (i + 2 >= text.length()) {
            return -1;
        }
        return hexDigit(text.charAt(i + 1)) << 4 | hexDigit(text.charAt(i + 2));
    }

    private static int hexDigit(char c) {
        return c >= '0' && c <= '9' ? c - '0'
                : c >= 'a' && c <= 'f' ? c - 'a' + 10
                : c >= 'A' && c <= 'F' ? c - 'A' + 10
                : -1;
    }
}
