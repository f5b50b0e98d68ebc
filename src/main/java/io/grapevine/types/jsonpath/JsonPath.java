package io.grapevine.types.jsonpath;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A path that finds values in a JSON tree. Immutable and thread-safe, so that it can be kept.
 *
 * <p>{@link #parse} reads JSONPath as RFC 9535 defines it, and passes its public tests (jsonpath-compliance-test-suite). It differs in this:
 *
 * <ul>
 * <li>A regular expression that stands in the path and cannot be read is refused, and does not just match nothing. So its author learns why nothing is found.
 * <li>Regular expressions may have more than RFC 9485 does: see {@link RegexParser}.
 * <li>Within brackets, there may also be space around the name or the index of a query that is compared: {@code $[?@[ 'a' ] == 1]}.
 * <li>Paths and searches have limits. What is past them is refused.
 * </ul>
 */
public final class JsonPath {

    /** The most characters of a path. */
    public static final int MAX_LENGTH = 16_384;

    private final Query query;
    private final boolean isOldSpelling;
    private final int weight;

    private JsonPath(Query query, boolean isOldSpelling, int weight) {
        this.query = query;
        this.isOldSpelling = isOldSpelling;
        this.weight = weight;
    }

    /** Reads a path as RFC 9535 defines it. */
    public static JsonPath parse(String path) throws JsonPathException {
        PathText text = begin(path, true);
        text.expect("$");
        return end(text, new ArrayList<>(), false);
    }

    /**
     * Reads a path of a Redis client: one that begins with {@code $} and a dot or bracket, or the {@linkplain #isOldSpelling old spelling}. In both, names after a dot may have all but
     * brackets, quotes, operators and space, as in {@code $.in-stock}, a dot may stand before a bracket, and {@code =~} does what {@code search} does. A query
     * that finds several values can be compared: the comparison holds if it does for one of them. A backslash before a letter that JSON has no escape for
     * stands for itself.
     */
    public static JsonPath parseForRedis(String path) throws JsonPathException {
        PathText text = begin(path, false);
        // $price is the old spelling of $["$price"].
        boolean isOldSpelling = !path.startsWith("$") || path.length() > 1 && ".[ \t\n\r".indexOf(path.charAt(1)) < 0;
        if (!isOldSpelling) {
            text.expect("$");
        }
        List<Segment> segments = new ArrayList<>();
        if (isOldSpelling && path.equals(".")) {
            text.skip(".");
        } else if (isOldSpelling && !text.isAtEnd() && !text.sees(".") && !text.sees("[")) {
            segments.add(new PathParser(text).named(false));
        }
        return end(text, segments, isOldSpelling);
    }

    private static PathText begin(String path, boolean isStrict) throws JsonPathException {
        if (path.length() > MAX_LENGTH) {
            throw new JsonPathException("the path is longer than " + MAX_LENGTH + " characters");
        }
        return new PathText(path, isStrict);
    }

    private static JsonPath end(PathText text, List<Segment> segments, boolean isOldSpelling) throws JsonPathException {
        segments.addAll(new PathParser(text).segments());
        if (!text.isAtEnd()) {
            throw text.refuse("expected '.', '[' or the end");
        }
        if (segments.size() > Work.MAX_DEPTH) {
            throw new JsonPathException("the path leads more than " + Work.MAX_DEPTH + " levels deep");
        }
        return new JsonPath(new Query(segments), isOldSpelling, text.weight());
    }

    /**
     * Whether the path does not begin with {@code $} for the root: {@code .a.b[0]}, {@code a["b"]}, or {@code .} for the root. Redis answers it with one value, and not with an array
     * of all.
     */
    public boolean isOldSpelling() {
        return isOldSpelling;
    }

    /** A measure of its memory: its characters, and the states of its regular expressions. Each takes up to some 50 bytes. */
    public int weight() {
        return weight;
    }

    /** Whether the path finds one value at most, whatever the tree is: it has only names and indexes. */
    public boolean isSingular() {
        return query.isSingular();
    }

    /** The name of the field that the path ends with; null if it ends with something else, or is the root. Where that field is missing, it can be added. */
    public @Nullable String lastName() {
        List<Segment> segments = query.segments();
        Segment last = segments.isEmpty() ? null : segments.get(segments.size() - 1);
        return last != null && !last.descends() && last.selectors().size() == 1 && last.selectors().get(0) instanceof Selector.Name name ? name.name() : null;
    }

    /** The path without its last part, which must not be the root. */
    public JsonPath parent() {
        List<Segment> segments = query.segments();
        return new JsonPath(new Query(segments.subList(0, segments.size() - 1)), isOldSpelling, weight);
    }

    /** Returns the first value that the path finds; null if there is none. For a {@linkplain #isSingular singular} path, that makes no garbage. */
    public <N> @Nullable N first(JsonTree<N> tree, N root) throws JsonPathException {
        return query.isSingular() ? query.only(tree, root) : query.first(tree, root, new Work(), root);
    }

    /** As {@link #first(JsonTree, Object)}, as a part of more work. */
    public <N> @Nullable N first(JsonTree<N> tree, N root, Work work) throws JsonPathException {
        return query.first(tree, root, work, root);
    }

    /**
     * Returns all values that the path finds, in the order of RFC 9535. One value can be there several times.
     *
     * @param most the most values to return. If there are more, the search is refused.
     */
    public <N> List<Match<N>> all(JsonTree<N> tree, N root, int most) throws JsonPathException {
        return find(tree, root, most, new Work(), (node, at) -> new Match<>(node, at.steps()));
    }

    /** As {@link #all}, without the steps that lead to each value. */
    public <N> List<N> nodes(JsonTree<N> tree, N root, int most) throws JsonPathException {
        return nodes(tree, root, most, new Work());
    }

    /** As {@link #nodes(JsonTree, Object, int)}, as a part of more work. */
    public <N> List<N> nodes(JsonTree<N> tree, N root, int most, Work work) throws JsonPathException {
        return find(tree, root, most, work, (node, at) -> node);
    }

    private <N, R> List<R> find(JsonTree<N> tree, N root, int most, Work work, BiFunction<N, Search<N>, R> result) throws JsonPathException {
        List<R> found = new ArrayList<>();
        new Search<>(tree, root, work, query.segments(), (node, at) -> {
            if (found.size() == most) {
                throw new JsonPathException("the path finds more than " + most + " values");
            }
            found.add(result.apply(node, at));
            return true;
        }).run(root, 0);
        return found;
    }
}
