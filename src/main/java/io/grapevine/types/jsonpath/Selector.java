package io.grapevine.types.jsonpath;

import org.jspecify.annotations.Nullable;

/** Selects some children of a node. */
sealed interface Selector {

    /**
     * Goes on with each selected child.
     *
     * @param next the segment that follows
     * @return false if the search is over
     */
    <N> boolean select(Search<N> search, N node, int next) throws JsonPathException;

    /** Selects one child at most. */
    sealed interface Single extends Selector {

        <N> @Nullable N child(JsonTree<N> tree, N node);
    }

    record Name(String name) implements Single {

        @Override
        public <N> @Nullable N child(JsonTree<N> tree, N node) {
            return tree.kind(node) == JsonKind.OBJECT ? tree.field(node, name) : null;
        }

        @Override
        public <N> boolean select(Search<N> search, N node, int next) throws JsonPathException {
            N child = child(search.tree(), node);
            return child == null || search.enter(child, name, -1, next);
        }
    }

    /** @param index negative to count from the end */
    record Index(long index) implements Single {

        @Override
        public <N> @Nullable N child(JsonTree<N> tree, N node) {
            int place = place(tree, node);
            return place < 0 ? null : tree.element(node, place);
        }

        @Override
        public <N> boolean select(Search<N> search, N node, int next) throws JsonPathException {
            int place = place(search.tree(), node);
            return place < 0 || search.enter(search.tree().element(node, place), null, place, next);
        }

        /** Negative if there is no such element. */
        private <N> int place(JsonTree<N> tree, N node) {
            if (tree.kind(node) != JsonKind.ARRAY) {
                return -1;
            }
            int size = tree.size(node);
            long place = index < 0 ? size + index : index;
            return place < 0 || place >= size ? -1 : (int) place;
        }
    }

    /** @param start null for the first element in the direction of the step, and {@code end} for all up to the last one */
    record Slice(@Nullable Long start, @Nullable Long end, long step) implements Selector {

        @Override
        public <N> boolean select(Search<N> search, N node, int next) throws JsonPathException {
            if (step == 0 || search.tree().kind(node) != JsonKind.ARRAY) {
                return true;
            }
            int size = search.tree().size(node);
            long first = step > 0 ? 0 : size - 1L;
            long last = step > 0 ? size : -1;
            long from = start == null ? first : bound(start, size, first, last);
            long to = end == null ? last : bound(end, size, first, last);
            for (long i = from; step > 0 ? i < to : i > to; i += step) {
                if (!search.enter(search.tree().element(node, (int) i), null, (int) i, next)) {
                    return false;
                }
            }
            return true;
        }

        private static long bound(long index, int size, long one, long other) {
            long place = index < 0 ? size + index : index;
            return Math.min(Math.max(one, other), Math.max(Math.min(one, other), place));
        }
    }

    /** Selects all children for which a condition holds. */
    record Filter(Condition condition) implements Selector {

        @Override
        public <N> boolean select(Search<N> search, N node, int next) throws JsonPathException {
            return search.enterChildren(node, condition, next);
        }
    }
}
