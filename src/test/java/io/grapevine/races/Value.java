package io.grapevine.races;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What a key holds on a single server. Requests are identified by their position in the {@link Story}.
 *
 * @param beginning the request that has put or created the value
 * @param deadline in seconds after the race
 */
record Value(ValueType type, List<Element> elements, int beginning, int deadline) {

    static final int NEVER = Integer.MAX_VALUE;
    /** The deadline of a value that expires during the race. */
    static final int EXPIRING = 0;

    static final Value MISSING = new Value(ValueType.NONE, List.of(), -1, NEVER);

    /** A string that holds a number or a JSON object counts as a counter or a document. */
    enum ValueType {
        NONE,
        TEXT,
        COUNTER,
        DOCUMENT,
        HASH,
        SET,
        SORTED_SET,
        LIST,
        STREAM,
        HYPERLOGLOG,
        BLOOM;

        boolean isCollection() {
            return endsWhenEmpty() || this == STREAM;
        }

        boolean isOrdered() {
            return this == LIST || this == STREAM;
        }

        boolean endsWhenEmpty() {
            return this == HASH || this == SET || this == SORTED_SET || this == LIST;
        }
    }

    /** A field, member or addition. The amounts of elements with the same name add up. */
    record Element(String name, long amount, int request) {}

    boolean exists() {
        return type != ValueType.NONE;
    }

    boolean has(String name) {
        return elements.stream().anyMatch(element -> element.name.equals(name));
    }

    long sum() {
        return elements.stream().mapToLong(Element::amount).sum();
    }

    Value withDeadline(int seconds) {
        return exists() ? new Value(type, elements, beginning, seconds) : this;
    }

    Value withElements(List<Element> others) {
        return new Value(type, List.copyOf(others), beginning, deadline);
    }

    Value plus(Element element) {
        List<Element> more = new ArrayList<>(elements);
        more.add(element);
        return new Value(type, more, beginning, deadline);
    }

    /** Replaces the element of the same name. */
    Value with(Element element) {
        return without(element.name::equals).plus(element);
    }

    Value without(Predicate<String> names) {
        List<Element> rest = new ArrayList<>(elements);
        rest.removeIf(element -> names.test(element.name));
        return new Value(type, rest, beginning, deadline);
    }

    Reading reading() {
        Map<String, Long> amounts = new LinkedHashMap<>();
        elements.forEach(element -> amounts.merge(element.name, element.amount, Long::sum));
        return new Reading(Reading.content(type, amounts), deadline);
    }
}
