package io.grapevine.base;

import java.util.HexFormat;
import java.util.regex.Pattern;

/** Makes text from clients safe for a log that is read in a terminal. */
public final class LogText {

    /** Control characters except the tab, line separators, and the characters that change the direction of text. */
    private static final Pattern UNSAFE = Pattern.compile("[\\p{Cc}\\x{2028}-\\x{202e}\\x{2066}-\\x{2069}&&[^\\t]]");

    private LogText() {}

    /** Replaces those characters by Unicode escapes, as in JSON. */
    public static String escape(String text) {
        return UNSAFE.matcher(text).replaceAll(found -> "\\\\u" + HexFormat.of().toHexDigits(found.group().charAt(0)));
    }
}
