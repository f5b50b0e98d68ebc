package io.grapevine.cache.keys;

import static io.grapevine.base.Check.notNull;

import com.google.common.base.Utf8;
import io.grapevine.store.block.EscapedKey;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Keys as text. Redis clients can write any bytes. A key that is not UTF-8 appears as a zero character, {@code val:}, and its bytes in percent-encoding,
 * and can be given like that. So do keys that begin with {@code \0val:} themselves. All others are their text.
 */
public final class KeyText {

    private static final String ESCAPED = "\0val:";
    /** These stay as they are in a path, too (RFC 3986 §3.3). */
    private static final String PLAIN = "-._~:@!$'()*,;=";

    private KeyText() {}

    /**
     * The {@linkplain EscapedKey#address address} of a key in database 0 that is given as text. One that is not valid Unicode is refused, because two such keys
     * could have the same bytes.
     */
    public static byte[] encode(String text) {
        byte[] utf8 = utf8(text);
        return utf8.length == 0 || utf8[0] != 0 ? utf8 : EscapedKey.address(0, bytes(utf8));
    }

    /** The bytes of a key, or of the beginning of one, that is given as text. */
    public static byte[] bytes(String text) {
        return bytes(utf8(text));
    }

    /** The bytes of a key that is given as the UTF-8 bytes of its text. */
    private static byte[] bytes(byte[] utf8) {
        byte[] key = decode(utf8);
        if (key == null) {
            throw new IllegalArgumentException("the key begins with a zero byte and val:, but no key that is not UTF-8 follows in percent-encoding");
        }
        return key;
    }

    /**
     * The bytes of a key that a client names by its text in UTF-8, or by its own bytes. Null if it begins with a zero byte and {@code val:}, and is not the
     * text of a key.
     */
    public static byte @Nullable [] decode(byte[] given) {
        if (given.length == 0 || given[0] != 0 || !startsEscaped(given)) {
            return given;
        }
        ByteArrayOutputStream key = new ByteArrayOutputStream(given.length);
        for (int i = ESCAPED.length(); i < given.length; i++) {
            int next = given[i];
            if (next == '%') {
                int high = i + 2 < given.length ? Character.digit(given[i + 1], 16) : -1;
                int low = i + 2 < given.length ? Character.digit(given[i + 2], 16) : -1;
                if (high < 0 || low < 0) {
                    return null;
                }
                next = high << 4 | low;
                i += 2;
            }
            key.write(next);
        }
        byte[] bytes = key.toByteArray();
        return isText(bytes) ? null : bytes;
    }

    private static boolean startsEscaped(byte[] bytes) {
        for (int i = 0; i < ESCAPED.length(); i++) {
            if (i == bytes.length || bytes[i] != ESCAPED.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    private static boolean isText(byte[] key) {
        return Utf8.isWellFormed(key) && !startsEscaped(key);
    }

    /** The text of a key. */
    public static String of(byte[] key) {
        return isText(key) ? new String(key, StandardCharsets.UTF_8) : ESCAPED + percentEncoded(key);
    }

    /** The text of the key with an {@linkplain EscapedKey#address address}. */
    public static String ofAddress(byte[] address) {
        return of(EscapedKey.key(address));
    }

    /** The percent-encoded bytes of a key, as they stand in a path, if its text has them; null if it is the key itself. */
    public static @Nullable String percentEncoded(String text) {
        return text.startsWith(ESCAPED) ? text.substring(ESCAPED.length()) : null;
    }

    private static String percentEncoded(byte[] key) {
        StringBuilder text = new StringBuilder(3 * key.length);
        for (byte one : key) {
            if (one >= '0' && one <= '9' || one >= 'A' && one <= 'Z' || one >= 'a' && one <= 'z' || one > 0 && PLAIN.indexOf(one) >= 0) {
                text.append((char) one);
            } else {
                text.append('%').append(Character.toUpperCase(Character.forDigit(one >> 4 & 15, 16)))
                        .append(Character.toUpperCase(Character.forDigit(one & 15, 16)));
            }
        }
        return text.toString();
    }

    private static byte[] utf8(String text) {
        notNull("key", text);
        for (int i = 0; i < text.length(); i++) {
            if (Character.isSurrogate(text.charAt(i))) {
                return encodeStrictly(text);
            }
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] encodeStrictly(String text) {
        try {
            ByteBuffer bytes = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(text));
            byte[] array = new byte[bytes.remaining()];
            bytes.get(array);
            return array;
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the key has half of a surrogate pair; allowed: Unicode text", e);
        }
    }
}
