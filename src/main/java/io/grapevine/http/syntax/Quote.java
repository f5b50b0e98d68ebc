package io.grapevine.http.syntax;

import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Shows clients and logs what a request has said. */
public final class Quote {

    private static final Pattern NOT_PRINTABLE = Pattern.compile("[^ -~]");
    private static final int MAX_SHOWN_CHARACTERS = 100;
    private static final int MAX_MESSAGE_CHARACTERS = 2_000;

    private Quote() {}

    /** Quotes and shortens a text that came from a client. */
    public static String of(@Nullable String text) {
        return "'" + NOT_PRINTABLE.matcher(start(String.valueOf(text))).replaceAll("?") + "'";
    }

    /** The text, or its start if it is long. */
    public static String start(String text) {
        return text.length() <= MAX_SHOWN_CHARACTERS ? text
                : text.substring(0, cutAt(text, MAX_SHOWN_CHARACTERS)) + "...";
    }

    /** Drops the middle of an error message that repeats a long input. Its end says what is allowed. */
    public static String abridged(String message) {
        int kept = MAX_MESSAGE_CHARACTERS / 8;
        return message.length() <= MAX_MESSAGE_CHARACTERS ? message
                : message.substring(0, cutAt(message, kept)) + "..."
                        + message.substring(cutAt(message, message.length() - kept));
    }

    private static int cutAt(String text, int index) {
        return Character.isLowSurrogate(text.charAt(index)) ? index - 1 : index;
    }
}
