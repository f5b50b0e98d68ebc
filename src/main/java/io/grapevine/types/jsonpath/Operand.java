package io.grapevine.types.jsonpath;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Something in a filter that has a value. */
interface Operand {

    /**
     * Returns a {@link String}, a {@link BigDecimal}, {@link JsonKind#TRUE}, {@link JsonKind#FALSE} or {@link JsonKind#NULL}, a {@link Part} for an object or an array,
     * and null if there is no value.
     */
    <N> @Nullable Object value(Search<N> search, N node) throws JsonPathException;

    /** Asks something of a value. */
    interface Test {
        boolean holds(@Nullable Object value) throws JsonPathException;
    }

    /** Whether a test holds for its value, or for one of them if it has {@link Several}. */
    default <N> boolean anyValue(Search<N> search, N node, Test test) throws JsonPathException {
        return test.holds(value(search, node));
    }

    /** An object or an array. */
    record Part<N>(N node) {}

    /** What {@link #value} returns for a node. */
    static <N> @Nullable Object valueOf(Search<N> search, @Nullable N node) throws JsonPathException {
        if (node == null) {
            return null;
        }
        JsonTree<N> tree = search.tree();
        JsonKind kind = tree.kind(node);
        search.work().read(tree, node);
        return switch (kind) {
            case TEXT -> tree.text(node);
            case NUMBER -> tree.number(node);
            case TRUE, FALSE, NULL -> kind;
            case OBJECT, ARRAY -> new Part<>(node);
        };
    }

    /** @param constant what {@link #value} returns, or a {@link Regex} */
    record Literal(Object constant) implements Operand {

        @Override
        public <N> Object value(Search<N> search, N node) {
            return constant;
        }
    }

    /** An operand that begins at the root, and so has one value for all nodes. */
    record Constant(Operand of) implements Operand {

        @Override
        public <N> @Nullable Object value(Search<N> search, N node) throws JsonPathException {
            search.work().look();
            return search.constant(of);
        }
    }

    /** The value of the only node that a singular query can find. */
    record Single(FilterQuery query) implements Operand {

        @Override
        public <N> @Nullable Object value(Search<N> search, N node) throws JsonPathException {
            return search.valueOf(query, node);
        }
    }

    /** The values of all nodes that a query finds. Redis compares each of them; RFC 9535 has no such operand. */
    record Several(FilterQuery query) implements Operand {

        @Override
        public <N> @Nullable Object value(Search<N> search, N node) throws JsonPathException {
            return new Only(query).value(search, node);
        }

        @Override
        public <N> boolean anyValue(Search<N> search, N node, Test test) throws JsonPathException {
            boolean[] holds = new boolean[1];
            query.each(search, node, (match, at) -> {
                holds[0] = test.holds(valueOf(search, match));
                return !holds[0];
            });
            return holds[0];
        }
    }

    /** The function {@code value}: the value of the node that a query finds, if there is only one. */
    record Only(FilterQuery query) implements Operand {

        @Override
        public <N> @Nullable Object value(Search<N> search, N node) throws JsonPathException {
            List<N> found = new ArrayList<>(2);
            query.each(search, node, (match, at) -> {
                found.add(match);
                return found.size() < 2;
            });
            return found.size() == 1 ? valueOf(search, found.get(0)) : null;
        }
    }

    /** The function {@code count}: how many nodes a query finds. */
    record Count(FilterQuery query) implements Operand {

        @Override
        public <N> Object value(Search<N> search, N node) throws JsonPathException {
            int[] count = new int[1];
            query.each(search, node, (match, at) -> {
                count[0]++;
                return true;
            });
            return BigDecimal.valueOf(count[0]);
        }
    }

    /** The function {@code length}: the number of characters, elements or fields. */
    record Length(Operand of) implements Operand {

        @Override
        public <N> @Nullable Object value(Search<N> search, N node) throws JsonPathException {
            Object value = of.value(search, node);
            if (value instanceof String text) {
                search.work().read(text.length());
                return BigDecimal.valueOf(text.codePointCount(0, text.length()));
            }
            if (value instanceof Part<?> part) {
                @SuppressWarnings("unchecked") // All nodes of a search are from one tree.
                N container = (N) part.node();
                return BigDecimal.valueOf(search.tree().size(container));
            }
            return null;
        }
    }
}
