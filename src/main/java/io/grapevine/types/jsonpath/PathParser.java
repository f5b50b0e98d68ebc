package io.grapevine.types.jsonpath;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads segments and their selectors. */
final class PathParser {

    /** The most filters and parentheses that may stand in each other. */
    private static final int MAX_NESTED = 50;

    private final PathText text;
    private final FilterParser filters;
    private int nested;

    PathParser(PathText text) {
        this.text = text;
        filters = new FilterParser(text, this);
    }

    /** Reads as many segments as there are. */
    List<Segment> segments() throws JsonPathException {
        List<Segment> segments = new ArrayList<>();
        while (true) {
            int from = text.index();
            text.skipSpace();
            if (!text.sees(".") && !text.sees("[")) {
                text.goTo(from);
                return segments;
            }
            segments.add(segment());
        }
    }

    private Segment segment() throws JsonPathException {
        boolean descends = text.skip("..");
        boolean isDotted = !descends && text.skip(".");
        return text.sees("[") && !(isDotted && text.isStrict()) ? new Segment(descends, selectors()) : named(descends);
    }

    /** Reads what stands after dots: a name or {@code *}. */
    Segment named(boolean descends) throws JsonPathException {
        return new Segment(descends, List.of(text.skip("*") ? new Selector.Filter(Condition.Constant.ALWAYS) : new Selector.Name(text.readName())));
    }

    private List<Selector> selectors() throws JsonPathException {
        text.expect("[");
        List<Selector> selectors = new ArrayList<>();
        do {
            text.skipSpace();
            selectors.add(selector());
            text.skipSpace();
        } while (text.skip(","));
        if (!text.skip("]")) {
            throw text.refuse("expected ',' or ']'");
        }
        return selectors;
    }

    private Selector selector() throws JsonPathException {
        if (text.skip("*")) {
            return new Selector.Filter(Condition.Constant.ALWAYS);
        }
        if (text.sees("'") || text.sees("\"")) {
            return new Selector.Name(text.readQuoted());
        }
        if (text.skip("?")) {
            text.skipSpace();
            return new Selector.Filter(filters.condition());
        }
        Long start = bound();
        if (!text.skipAfterSpace(":")) {
            if (start == null) {
                throw text.refuse("expected a name in quotes, an index, a slice, '*' or '?'");
            }
            return new Selector.Index(start);
        }
        text.skipSpace();
        Long end = bound();
        Long step = null;
        if (text.skipAfterSpace(":")) {
            text.skipSpace();
            step = bound();
        }
        return new Selector.Slice(start, end, step == null ? 1 : step);
    }

    private @Nullable Long bound() throws JsonPathException {
        return text.seesDigit() || text.sees("-") || text.sees("+") ? text.readInteger() : null;
    }

    /** Notes that something begins that may contain itself. */
    void down() throws JsonPathException {
        if (++nested > MAX_NESTED) {
            throw text.refuse("filters and parentheses are nested more than " + MAX_NESTED + " deep");
        }
    }

    void up() {
        nested--;
    }
}
