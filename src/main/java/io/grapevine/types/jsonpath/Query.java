package io.grapevine.types.jsonpath;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The segments of a path, or of a part of a filter. Immutable and thread-safe. */
final class Query {

    private final List<Segment> segments;
    /** One selector for each segment; null if the query can find several nodes. */
    private final Selector.Single @Nullable [] single;

    Query(List<Segment> segments) {
        this.segments = List.copyOf(segments);
        single = single(segments);
    }

    private static Selector.Single @Nullable [] single(List<Segment> segments) {
        List<Selector.Single> found = new ArrayList<>();
        for (Segment segment : segments) {
            if (segment.descends() || segment.selectors().size() > 1 || !(segment.selectors().get(0) instanceof Selector.Single only)) {
                return null;
            }
            found.add(only);
        }
        return found.toArray(Selector.Single[]::new);
    }

    List<Segment> segments() {
        return segments;
    }

    /** Whether it finds one node at most, whatever the tree is. */
    boolean isSingular() {
        return single != null;
    }

    /** The node that a {@linkplain #isSingular singular} query finds; null if there is none. */
    <N> @Nullable N only(JsonTree<N> tree, N node) {
        N at = node;
        for (Selector.Single selector : Objects.requireNonNull(single)) {
            N child = selector.child(tree, at);
            if (child == null) {
                return null;
            }
            at = child;
        }
        return at;
    }

    /**
     * The first node that is found; null if there is none.
     *
     * @param root the node that {@code $} stands for, and {@code node} that where the query begins
     */
    <N> @Nullable N first(JsonTree<N> tree, N root, Work work, N node) throws JsonPathException {
        if (single != null) {
            work.look(single.length);
            return only(tree, node);
        }
        List<N> found = new ArrayList<>(1);
        new Search<>(tree, root, work, segments, (match, at) -> {
            found.add(match);
            return false;
        }).run(node, 0);
        return found.isEmpty() ? null : found.get(0);
    }
}
