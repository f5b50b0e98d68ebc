package io.grapevine.http.syntax;

import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads JSON strings as UTF-8. Jackson would hold five times the length of a string to do that in one piece. */
public final class JsonStrings {

    private static final int SHORT_BYTES = 8_192;
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String UNESCAPED = "\"\\/\b\f\n\r\t";

    private JsonStrings() {}

    /**
     * Returns the string at which a parser stands; null if it has half of a surrogate pair. The parser rejects control
     * characters in a long string when it moves on.
     *
     * @param text all that the parser reads
     */
    public static byte @Nullable [] utf8(JsonParser parser, byte[] text) throws IOException {
        int from = (int) parser.currentTokenLocation().getByteOffset() + 1;
        int to = from;
        boolean hasEscapes = false;
        for (; to < text.length && text[to] != '"'; to++) {
            if (text[to] == '\\') {
                hasEscapes = true;
                to++;
            }
        }
        if (to - from <= SHORT_BYTES) {
            String value = parser.getText();
            return JsonText.isUnicode(value) ? value.getBytes(StandardCharsets.UTF_8) : null;
        } else if (to >= text.length) {
            throw new IOException("the string at byte " + from + " does not end");
        } else if (!hasEscapes) {
            return Arrays.copyOfRange(text, from, to);
        }
        int length = unescape(text, from, to, null);
        if (length < 0) {
            return null;
        }
        byte[] value = new byte[length];
        unescape(text, from, to, value);
        return value;
    }

    /** Returns the length of the value, or -1 for half of a surrogate pair. Only counts if {@code out} is null. */
    private static int unescape(byte[] text, int from, int to, byte @Nullable [] out) throws IOException {
        int length = 0;
        for (int at = from; at < to; ) {
            int next = text[at++];
            if (next == '\\' && text[at] == 'u') {
                char unit = hex(text, at + 1);
                at += 5;
                next = unit;
                if (Character.isSurrogate(unit)) {
                    char low = text[at] == '\\' && text[at + 1] == 'u' ? hex(text, at + 2) : 0;
                    if (!Character.isSurrogatePair(unit, low)) {
                        return -1;
                    }
                    next = Character.toCodePoint(unit, low);
                    at += 6;
                }
            } else if (next == '\\') {
                int index = ESCAPES.indexOf(text[at++]);
                if (index < 0) {
                    throw invalidEscape(at - 1);
                }
                next = UNESCAPED.charAt(index);
            }
            // The bytes of a character that was not escaped are negative, and are copied one by one.
            byte[] encoded = next < 0x80 ? null : Character.toString(next).getBytes(StandardCharsets.UTF_8);
            if (out != null && encoded == null) {
                out[length] = (byte) next;
            } else if (out != null && encoded != null) {
                System.arraycopy(encoded, 0, out, length, encoded.length);
            }
            length += encoded == null ? 1 : encoded.length;
        }
        return length;
    }

    /** The closing quote is no digit, so this never reads past the string. */
    private static char hex(byte[] text, int from) throws IOException {
        int unit = 0;
        for (int at = from; at < from + 4; at++) {
            int digit = Character.digit(text[at] & 0xff, 16);
            if (digit < 0) {
                throw invalidEscape(at);
            }
            unit = unit << 4 | digit;
        }
        return (char) unit;
    }

    private static IOException invalidEscape(int at) {
        return new IOException("invalid escape sequence at byte " + at);
    }
}
