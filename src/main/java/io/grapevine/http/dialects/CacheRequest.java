package io.grapevine.http.dialects;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.grapevine.http.exchange.Parameter;
import io.grapevine.http.syntax.JsonText;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The body of Disperse's {@code PUT /cache/{key}}.
 *
 * <p>Existing clients rely on the rules of Go's JSON decoder: field names ignore case, the last of several fields with one name counts, and
 * a null does not override a string of the same name.
 *
 * @param value null if absent
 * @param duration null if absent
 * @param unsupported the name of a field that must not be ignored; null if there is none
 */
public record CacheRequest(@Nullable String value, @Nullable String duration, @Nullable String unsupported) {

    /** Parses a body. Returns null if it is not a JSON object, or if value or duration is not a string. */
    public static @Nullable CacheRequest parse(byte[] sent) {
        byte[] body = JsonText.withoutByteOrderMark(sent);
        String value = null;
        String duration = null;
        String unsupported = null;
        boolean hasNull = false;
        try (JsonParser parser = JsonText.parser(body, 0, body.length)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                return null;
            }
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String field = JsonText.fieldName(parser);
                boolean isValue = field.equals("value");
                JsonToken token = parser.nextToken();
                if (!isValue && !field.equals("duration")) {
                    if (token != JsonToken.VALUE_NULL && Parameter.redirectsWrite(field, parser.getText())) {
                        unsupported = field;
                    }
                    parser.skipChildren();
                } else if (token == JsonToken.VALUE_NULL) {
                    hasNull = true;
                } else if (token != JsonToken.VALUE_STRING) {
                    return null;
                } else if (isValue) {
                    value = parser.getText();
                } else {
                    duration = parser.getText();
                }
            }
            if (parser.nextToken() != null
                    || value != null && !JsonText.isUnicode(value)
                    || hasNull && (value == null || duration == null)) {
                return null;
            }
            return new CacheRequest(value, duration, unsupported);
        } catch (IOException e) {
            return null;
        }
    }

    public boolean isComplete() {
        return value != null && !value.isEmpty() && duration != null && !duration.isEmpty();
    }

    /** Whether the duration is a decimal int64: ASCII digits with an optional sign. */
    public boolean hasInt64Duration() {
        String text = duration == null ? "" : duration;
        int from = text.startsWith("+") || text.startsWith("-") ? 1 : 0;
        for (int i = from; i < text.length(); i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        try {
            Long.parseLong(text);
            return true;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /** May be zero or negative. */
    public long durationNanos() {
        return Long.parseLong(duration == null ? "0" : duration);
    }
}
