package io.grapevine.types.jsonpath;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One walk through a tree along the segments of a path. It finds nodes in the order of RFC 9535, one after the other, so that it can end at any of them. Not
 * thread-safe.
 */
final class Search<N> {

    /** Gets each node that is found. */
    interface Visitor<N> {

        /**
         * @param at knows the {@linkplain #steps steps} to the node
         * @return false to end the search
         */
        boolean visit(N node, Search<N> at) throws JsonPathException;
    }

    private static final long KEPT_TEXT_FACTOR = 8;

    private final JsonTree<N> tree;
    private final N root;
    private final Work work;
    private final List<Segment> segments;
    private final Visitor<N> visitor;

    /** The steps from where the search has begun to where it is. */
    private @Nullable String[] names = new String[8];
    private int[] indexes = new int[8];
    private int depth;

    /** The values of operands that begin at the root, which are the same for all nodes; null until there is one. */
    private @Nullable Map<Operand, @Nullable Object> constants;
    /** The singular query that was evaluated last, for which node, and its value. A list such as {@code @.id==1 || @.id==2} reads the node once. */
    private @Nullable FilterQuery lastQuery;
    private @Nullable N lastNode;
    private @Nullable Object lastValue;

    Search(JsonTree<N> tree, N root, Work work, List<Segment> segments, Visitor<N> visitor) {
        this.tree = tree;
        this.root = root;
        this.work = work;
        this.segments = segments;
        this.visitor = visitor;
    }

    JsonTree<N> tree() {
        return tree;
    }

    /** The node that {@code $} stands for. */
    N root() {
        return root;
    }

    Work work() {
        return work;
    }

    /** The value that a singular query finds; null if there is none. */
    @SuppressWarnings("ReferenceEquality") // The parser makes equal queries the same object.
    @Nullable Object valueOf(FilterQuery query, N node) throws JsonPathException {
        if (query != lastQuery || node != lastNode) {
            lastValue = Operand.valueOf(this, query.first(this, node));
            lastQuery = query;
            lastNode = node;
        }
        return lastValue;
    }

    /** The value of an operand that does not depend on the node. It is computed once. */
    @Nullable Object constant(Operand operand) throws JsonPathException {
        Map<Operand, @Nullable Object> known = constants == null ? new LinkedHashMap<>() : constants;
        constants = known;
        if (!known.containsKey(operand)) {
            Object value = operand.value(this, root);
            // A text is kept until the search ends, so it counts for more.
            work.read(value instanceof String text ? KEPT_TEXT_FACTOR * text.length() : 0);
            known.put(operand, value);
        }
        return known.get(operand);
    }

    /** The steps to the node that is being visited. */
    List<Step> steps() {
        List<Step> steps = new ArrayList<>(depth);
        for (int i = 0; i < depth; i++) {
            steps.add(new Step(names[i], indexes[i]));
        }
        return steps;
    }

    /**
     * Finds all that the segments from {@code next} on select.
     *
     * @return false if the search is over
     */
    boolean run(N node, int next) throws JsonPathException {
        if (next == segments.size()) {
            return visitor.visit(node, this);
        }
        Segment segment = segments.get(next);
        work.look(segment.selectors().size() - 1L);
        for (Selector selector : segment.selectors()) {
            if (!selector.select(this, node, next + 1)) {
                return false;
            }
        }
        return !segment.descends() || enterChildren(node, Condition.Constant.HAS_CHILDREN, next);
    }

    /** As {@link #run}, for a child of the node where the search is. */
    boolean enter(N child, @Nullable String name, int index, int next) throws JsonPathException {
        work.look();
        work.down();
        if (depth == indexes.length) {
            names = Arrays.copyOf(names, 2 * depth);
            indexes = Arrays.copyOf(indexes, 2 * depth);
        }
        names[depth] = name;
        indexes[depth] = index;
        depth++;
        boolean goesOn = run(child, next);
        depth--;
        work.up();
        return goesOn;
    }

    /** As {@link #enter}, for all children for which a condition holds. */
    boolean enterChildren(N node, Condition condition, int next) throws JsonPathException {
        JsonKind kind = tree.kind(node);
        if (kind == JsonKind.ARRAY) {
            int size = tree.size(node);
            for (int i = 0; i < size; i++) {
                N child = tree.element(node, i);
                work.look();
                if (condition.holds(this, child) && !enter(child, null, i, next)) {
                    return false;
                }
            }
        } else if (kind == JsonKind.OBJECT) {
            // Putting the fields in order looks at all of them, even if the search ends at the first one.
            work.look(tree.size(node));
            Iterator<? extends Map.Entry<String, N>> fields = tree.fields(node);
            while (fields.hasNext()) {
                Map.Entry<String, N> field = fields.next();
                work.look();
                work.read(field.getKey().length());
                if (condition.holds(this, field.getValue()) && !enter(field.getValue(), field.getKey(), -1, next)) {
                    return false;
                }
            }
        }
        return true;
    }
}
