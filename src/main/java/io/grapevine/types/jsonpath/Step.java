package io.grapevine.types.jsonpath;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One step from a node to its child.
 *
 * @param name the name of a field; null for an element of an array
 * @param index the index of an element, from 0; -1 for a field
 */
public record Step(@Nullable String name, int index) {

    /** Writes steps from the root as a normalized path, which RFC 9535 defines: {@code $['a'][0]}. */
    public static String normalized(List<Step> steps) {
        StringBuilder text = new StringBuilder("$");
        for (Step step : steps) {
            if (step.name == null) {
                text.append('[').append(step.index).append(']');
            } else {
                text.append("['");
                step.name.chars().forEach(c -> appendEscaped(text, (char) c));
                text.append("']");
            }
        }
        return text.toString();
    }

    private static void appendEscaped(StringBuilder text, char c) {
        int known = "\b\t\n\f\r'\\".indexOf(c);
        if (known >= 0) {
            text.append('\\').append("btnfr'\\".charAt(known));
        } else if (c < ' ') {
            text.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
        } else {
            text.append(c);
        }
    }
}
