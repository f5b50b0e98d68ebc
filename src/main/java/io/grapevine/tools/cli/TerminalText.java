package io.grapevine.tools.cli;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Text of users as a terminal may show it. Control characters could move the cursor, change the title or type commands, and marks for the direction of text could
 * make a line look like another one. They are shown as escapes; all other text stays as it is.
 */
final class TerminalText {

    private TerminalText() {}

    /** Decodes UTF-8; null if the bytes are something else. */
    static @Nullable String decode(byte[] bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            return null;
        }
    }

    /** For a cell or a line: line breaks and tabs are escaped, too. */
    static String line(String text) {
        return escape(text, false, false);
    }

    /** For a whole value: its lines stay lines. */
    static String lines(String text) {
        return escape(text, true, false);
    }

    /** For a JSON document, which stays the same document. */
    static String json(String text) {
        return escape(text, true, true);
    }

    private static String escape(String text, boolean keepLines, boolean json) {
        int harmless = 0;
        while (harmless < text.length() && !isHarmful(text, harmless, keepLines)) {
            harmless++;
        }
        if (harmless == text.length()) {
            return text;
        }
        StringBuilder escaped = new StringBuilder(text.length() + 16).append(text, 0, harmless);
        for (int i = harmless; i < text.length(); i++) {
            char c = text.charAt(i);
            if (!isHarmful(text, i, keepLines)) {
                escaped.append(c);
            } else if (c == '\n') {
                escaped.append("\\n");
            } else if (c == '\r') {
                escaped.append("\\r");
            } else if (c == '\t') {
                escaped.append("\\t");
            } else {
                boolean isShort = c < 0x100 && !json;
                String digits = Integer.toHexString(c);
                escaped.append(isShort ? "\\x" : "\\u").append("0000", 0, (isShort ? 2 : 4) - digits.length()).append(digits);
            }
        }
        return escaped.toString();
    }

    private static boolean isHarmful(String text, int index, boolean keepLines) {
        char c = text.charAt(index);
        if (c == '\n' || c == '\t') {
            return !keepLines;
        } else if (c == '\r') {
            return !keepLines || index + 1 == text.length() || text.charAt(index + 1) != '\n';
        }
        return c < ' ' || c >= 0x7f && c <= 0x9f || c >= 0x202a && c <= 0x202e || c >= 0x2066 && c <= 0x2069;
    }
}
