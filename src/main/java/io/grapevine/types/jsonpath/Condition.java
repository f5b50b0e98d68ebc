package io.grapevine.types.jsonpath;

import java.util.List;

/** What a filter asks of a node. */
interface Condition {

    <N> boolean holds(Search<N> search, N node) throws JsonPathException;

    /** Conditions without parts. */
    enum Constant implements Condition {
        ALWAYS {
            @Override
            public <N> boolean holds(Search<N> search, N node) {
                return true;
            }
        },
        HAS_CHILDREN {
            @Override
            public <N> boolean holds(Search<N> search, N node) {
                JsonKind kind = search.tree().kind(node);
                return (kind == JsonKind.OBJECT || kind == JsonKind.ARRAY) && search.tree().size(node) > 0;
            }
        }
    }

    /** @param result what the first part with this result decides: true for {@code ||}, false for {@code &&} */
    record Several(List<Condition> parts, boolean result) implements Condition {

        /** So many comparisons of values that were read already take as long as a look at a node. */
        private static final int PARTS_PER_LOOK = 8;

        @Override
        public <N> boolean holds(Search<N> search, N node) throws JsonPathException {
            search.work().look(parts.size() / PARTS_PER_LOOK);
            for (Condition part : parts) {
                if (part.holds(search, node) == result) {
                    return result;
                }
            }
            return !result;
        }
    }

    record Not(Condition condition) implements Condition {

        @Override
        public <N> boolean holds(Search<N> search, N node) throws JsonPathException {
            return !condition.holds(search, node);
        }
    }

    record Exists(FilterQuery query) implements Condition {

        @Override
        public <N> boolean holds(Search<N> search, N node) throws JsonPathException {
            return query.first(search, node) != null;
        }
    }

    /**
     * The functions {@code match} and {@code search}, and the operator {@code =~}.
     *
     * @param isWhole whether the expression has to match the whole text
     */
    record Matches(Operand text, Operand pattern, boolean isWhole) implements Condition {

        @Override
        public <N> boolean holds(Search<N> search, N node) throws JsonPathException {
            return text.anyValue(search, node, value -> value instanceof String found && matches(search, node, found));
        }

        private <N> boolean matches(Search<N> search, N node, String value) throws JsonPathException {
            Object expression = pattern.value(search, node);
            Regex regex = expression instanceof Regex known ? known : expression instanceof String read ? search.work().regex(read) : null;
            return regex != null && regex.matches(value, isWhole, search.work());
        }
    }
}
