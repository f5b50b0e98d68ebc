package io.grapevine.races;

import io.grapevine.races.Value.ValueType;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a client reads of a key.
 *
 * @param deadline in seconds after the race
 */
record Reading(String content, int deadline) {

    static final Reading MISSING = new Reading("missing", Value.NEVER);

    /** The form in which the values of the judge and of the nodes are compared. */
    static String content(ValueType type, Map<String, Long> amounts) {
        String prefix = type.name().toLowerCase(Locale.ROOT) + " ";
        return switch (type) {
            case NONE -> MISSING.content;
            case COUNTER, HYPERLOGLOG ->
                prefix + amounts.values().stream().mapToLong(Long::longValue).sum();
            case DOCUMENT, HASH, SORTED_SET -> prefix + new TreeMap<>(amounts);
            case SET, BLOOM -> prefix + new TreeMap<>(amounts).keySet();
            case TEXT, LIST, STREAM -> prefix + amounts.keySet();
        };
    }

    Reading at(int second) {
        return second < deadline ? this : MISSING;
    }

    @Override
    public String toString() {
        return deadline == Value.NEVER ? content : content + " until " + deadline;
    }
}
