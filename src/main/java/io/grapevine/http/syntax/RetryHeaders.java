package io.grapevine.http.syntax;

import io.grapevine.base.WriteAttempt;
import io.netty.util.AsciiString;
import io.vertx.core.MultiMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The headers that make it safe to retry a write (docs/CONSISTENCY.md).
 *
 * <p>The deadline is a Unix time and not a duration, because a client's kernel keeps sending a request after the
 * client has closed the connection. The node cannot know how long ago a request was made.
 *
 * @param deadlineMillis as in {@link WriteAttempt}
 * @param idempotencyKey without its quotes; null if there is none
 */
public record RetryHeaders(long deadlineMillis, @Nullable String idempotencyKey) {

    public static final AsciiString DEADLINE = AsciiString.cached("Grapevine-Deadline");
    public static final AsciiString IDEMPOTENCY_KEY = AsciiString.cached("Idempotency-Key");
    public static final RetryHeaders NONE = new RetryHeaders(WriteAttempt.NO_DEADLINE, null);
    /** What {@link #parseDeadline} returns for a malformed value. */
    public static final long MALFORMED = -1;

    /** Enough until the year 2286. A time in milliseconds has 13 digits, and would never pass. */
    private static final int MAX_SECONDS_DIGITS = 10;

    private static final int MAX_KEY_CHARS = 255;

    /** Parses the headers of a write. */
    public static RetryHeaders of(MultiMap headers) throws BadRequestException {
        String deadline = single(headers, DEADLINE);
        String key = single(headers, IDEMPOTENCY_KEY);
        if (deadline == null && key == null) {
            return NONE;
        }
        long deadlineMillis = deadline == null ? WriteAttempt.NO_DEADLINE : parseDeadline(deadline);
        if (deadline != null && deadlineMillis == MALFORMED) {
            String hint = deadline.matches("\\d{11,}(\\.\\d+)?") ? ", which looks like milliseconds or less" : "";
            throw new BadRequestException(
                    DEADLINE.toString(),
                    DEADLINE + " is " + Quote.of(deadline) + hint
                            + "; allowed: a Unix time in seconds, such as 1798735608 or 1798735608.25");
        }
        if (key != null && !isKey(key)) {
            throw new BadRequestException(
                    IDEMPOTENCY_KEY.toString(),
                    IDEMPOTENCY_KEY + " is " + Quote.of(key) + "; allowed: 1 to " + MAX_KEY_CHARS
                            + " printable ASCII characters, such as a UUID, with or without double quotes around them");
        }
        return new RetryHeaders(
                deadlineMillis, key != null && key.startsWith("\"") ? key.substring(1, key.length() - 1) : key);
    }

    private static @Nullable String single(MultiMap headers, AsciiString name) throws BadRequestException {
        if (!headers.contains(name)) {
            return null;
        }
        List<String> all = headers.getAll(name);
        if (all.size() > 1) {
            throw new BadRequestException(
                    name.toString(), "found " + all.size() + " " + name + " headers; allowed: one");
        }
        return all.get(0).strip();
    }

    /** Returns Unix milliseconds, rounded down, or {@link #MALFORMED}. */
    public static long parseDeadline(CharSequence text) {
        int point = digitsEnd(text, 0);
        int length = text.length();
        boolean hasFraction = point + 1 < length && text.charAt(point) == '.' && digitsEnd(text, point + 1) == length;
        if (point == 0 || point > MAX_SECONDS_DIGITS || point < length && !hasFraction) {
            return MALFORMED;
        }
        long millis = 0;
        for (int at = 0; at <= point + 3; at++) {
            if (at != point) {
                millis = 10 * millis + (at < length ? text.charAt(at) - '0' : 0);
            }
        }
        return millis;
    }

    private static int digitsEnd(CharSequence text, int from) {
        int at = from;
        while (at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9') {
            at++;
        }
        return at;
    }

    /** Whether this is a string of RFC 8941 §3.3.3, or the content of one that needs no escapes. */
    public static boolean isKey(CharSequence text) {
        int length = text.length();
        boolean isQuoted = length > 1 && text.charAt(0) == '"' && text.charAt(length - 1) == '"';
        int from = isQuoted ? 1 : 0;
        int to = length - from;
        boolean isEscaped = false;
        for (int at = from; at < to; at++) {
            char c = text.charAt(at);
            boolean isSpecial = c == '"' || c == '\\';
            if (c < ' ' || c > '~' || (isEscaped ? !isSpecial : isSpecial && !(isQuoted && c == '\\'))) {
                return false;
            }
            isEscaped = !isEscaped && isSpecial;
        }
        return !isEscaped && to > from && to - from <= MAX_KEY_CHARS;
    }
}
