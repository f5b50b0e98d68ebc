package io.grapevine.types.jsonpath;

import org.jspecify.annotations.Nullable;

/**
 * A query inside a filter.
 *
 * @param isAbsolute whether it begins at the root ({@code $}) or at the node that is tested ({@code @})
 */
record FilterQuery(boolean isAbsolute, Query query) {

    <N> @Nullable N first(Search<N> search, N node) throws JsonPathException {
        search.work().look(query.segments().isEmpty() || !query.isSingular() ? 1 : 0);
        return query.first(search.tree(), search.root(), search.work(), isAbsolute ? search.root() : node);
    }

    <N> void each(Search<N> search, N node, Search.Visitor<N> visitor) throws JsonPathException {
        search.work().look();
        new Search<>(search.tree(), search.root(), search.work(), query.segments(), visitor).run(isAbsolute ? search.root() : node, 0);
    }
}
