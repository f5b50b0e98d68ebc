package io.grapevine.tools.trial;

import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The value and TTL of a key in a {@link Race}.
 *
 * @param fields the fields of a document. A counter, or any other value, is the single field {@link #WHOLE}
 * @param ttl whole days such as {@code 2d}, {@code none}, or {@code other}
 */
record EntryState(Map<String, String> fields, String ttl) {

    static final String WHOLE = "";
    static final EntryState MISSING = new EntryState(Map.of(), "");

    private static final long DAY_SECONDS = 86_400;
    /** A race is read within this time after its TTLs were set. */
    private static final long MAX_AGE_SECONDS = 450;

    /** Reads one result of {@code /v1/batch/get}. Throws if the node could not serve it. */
    static EntryState of(@Nullable Object result) throws IOException {
        int status = (int) Json.number(result, "status");
        if (status == 404) {
            return MISSING;
        } else if (status != 200) {
            throw new IOException("a read got the status " + status);
        }
        String value = Json.text(result, "value");
        Map<String, String> fields = new TreeMap<>();
        if (value.startsWith("{") && Json.parse(value) instanceof Map<?, ?> document) {
            document.forEach((name, field) -> fields.put(String.valueOf(name), String.valueOf(field)));
        } else {
            fields.put(WHOLE, value);
        }
        return new EntryState(fields, Json.field(result, "ttl") == null ? "none" : days(Json.number(result, "ttl")));
    }

    boolean isMissing() {
        return equals(MISSING);
    }

    /** The value as JSON. */
    String value() {
        String whole = fields.get(WHOLE);
        if (whole != null) {
            return whole;
        }
        return fields.entrySet().stream()
                .map(field -> Json.quote(field.getKey()) + ":" + field.getValue())
                .sorted()
                .collect(Collectors.joining(",", "{", "}"));
    }

    @Override
    public String toString() {
        return isMissing() ? "nothing" : value() + " (TTL " + ttl + ")";
    }

    private static String days(double seconds) {
        long days = Math.round(seconds / DAY_SECONDS);
        return days > 0 && Math.abs(days * DAY_SECONDS - seconds) < MAX_AGE_SECONDS ? days + "d" : "other";
    }
}
