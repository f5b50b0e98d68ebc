package io.grapevine.types.jsonpath;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the conditions of filters, and checks the types of what functions get and give. */
final class FilterParser {

    private final PathText text;
    private final PathParser paths;
    /** Equal queries get one operand, so that a search recognizes them. */
    private final Map<List<?>, Operand> singles = new LinkedHashMap<>();

    FilterParser(PathText text, PathParser paths) {
        this.text = text;
        this.paths = paths;
    }

    Condition condition() throws JsonPathException {
        paths.down();
        Condition condition = several("||", true);
        paths.up();
        return condition;
    }

    private Condition several(String sign, boolean result) throws JsonPathException {
        List<Condition> parts = new ArrayList<>();
        do {
            text.skipSpace();
            parts.add(result ? several("&&", false) : single());
        } while (text.skipAfterSpace(sign));
        return parts.size() == 1 ? parts.get(0) : new Condition.Several(parts, result);
    }

    private Condition single() throws JsonPathException {
        boolean isNegated = text.skip("!");
        if (isNegated) {
            text.skipSpace();
        }
        Condition condition;
        if (text.skip("(")) {
            condition = condition();
            text.skipSpace();
            text.expect(")");
        } else {
            condition = test(isNegated);
        }
        return isNegated ? new Condition.Not(condition) : condition;
    }

    /** Reads a comparison, a query for something that may exist, or a function that is true or false. */
    private Condition test(boolean isNegated) throws JsonPathException {
        int from = text.index();
        Object left = term();
        if (!isNegated && !text.isStrict() && text.skipAfterSpace("=~")) {
            text.skipSpace();
            return new Condition.Matches(compared(left, from), expression(), false);
        }
        Comparison.Operator operator = isNegated ? null : operator();
        if (operator != null) {
            Operand first = compared(left, from);
            text.skipSpace();
            int second = text.index();
            return new Comparison(first, operator, compared(term(), second));
        }
        if (left instanceof Condition condition) {
            return condition;
        }
        if (left instanceof FilterQuery query) {
            return new Condition.Exists(query);
        }
        throw text.refuse("expected a comparison");
    }

    private Comparison.@Nullable Operator operator() {
        for (Comparison.Operator operator : Comparison.Operator.values()) {
            if (text.skipAfterSpace(operator.sign())) {
                return operator;
            }
        }
        return null;
    }

    /** As {@link #operand}, for one side of a comparison. */
    private Operand compared(Object term, int index) throws JsonPathException {
        return !text.isStrict() && term instanceof FilterQuery query && !query.query().isSingular() ? new Operand.Several(query) : operand(term, index);
    }

    private static Operand once(FilterQuery query, Operand operand) {
        return query.isAbsolute() ? new Operand.Constant(operand) : operand;
    }

    /** Makes a value of what {@link #term} has read at an index. */
    private Operand operand(Object term, int index) throws JsonPathException {
        if (term instanceof Operand operand) {
            return operand;
        }
        if (term instanceof FilterQuery query && query.query().isSingular()) {
            return singles.computeIfAbsent(List.of(query.isAbsolute(), query.query().segments()), any -> once(query, new Operand.Single(query)));
        }
        text.goTo(index);
        throw text.refuse(term instanceof FilterQuery ? "expected a query that can find only one value" : "match and search cannot be compared");
    }

    /** Reads an {@link Operand}, a {@link FilterQuery}, or a {@link Condition} that is a function. */
    private Object term() throws JsonPathException {
        if (text.sees("@") || text.sees("$")) {
            boolean isAbsolute = !text.skip("@") && text.skip("$");
            return new FilterQuery(isAbsolute, new Query(paths.segments()));
        }
        if (text.sees("'") || text.sees("\"")) {
            return new Operand.Literal(text.readQuoted());
        }
        int from = text.index();
        if (text.seesDigit() || text.sees("-")) {
            try {
                return new Operand.Literal(new BigDecimal(text.readNumber()));
            } catch (NumberFormatException e) {
                text.goTo(from);
                throw text.refuse("a number has too large an exponent");
            }
        }
        String word = text.readWord();
        if (text.skip("(")) {
            return function(word, from);
        }
        return switch (word) {
            case "true" -> new Operand.Literal(JsonKind.TRUE);
            case "false" -> new Operand.Literal(JsonKind.FALSE);
            case "null" -> new Operand.Literal(JsonKind.NULL);
            default -> {
                text.goTo(from);
                throw text.refuse("expected '@', '$', '(', a function, a text, a number, true, false or null");
            }
        };
    }

    private Object function(String name, int index) throws JsonPathException {
        paths.down();
        text.skipSpace();
        Object function = switch (name) {
            case "length" -> new Operand.Length(value());
            case "count" -> {
                FilterQuery query = query();
                yield once(query, new Operand.Count(query));
            }
            case "value" -> {
                FilterQuery query = query();
                yield once(query, new Operand.Only(query));
            }
            case "match", "search" -> {
                Operand searched = value();
                text.skipSpace();
                text.expect(",");
                text.skipSpace();
                yield new Condition.Matches(searched, expression(), name.equals("match"));
            }
            default -> {
                text.goTo(index);
                throw text.refuse("expected length, count, value, match or search");
            }
        };
        text.skipSpace();
        text.expect(")");
        paths.up();
        return function;
    }

    private Operand value() throws JsonPathException {
        int from = text.index();
        return operand(term(), from);
    }

    private FilterQuery query() throws JsonPathException {
        int from = text.index();
        if (term() instanceof FilterQuery query) {
            return query;
        }
        text.goTo(from);
        throw text.refuse("expected a query");
    }

    /** Reads a regular expression. One that stands in the path is checked now, so that whoever has written it learns what is wrong. */
    private Operand expression() throws JsonPathException {
        int from = text.index();
        Operand operand = value();
        if (!(operand instanceof Operand.Literal literal && literal.constant() instanceof String expression)) {
            return operand;
        }
        Regex regex = Regex.of(expression, from);
        text.addStates(regex.stateCount());
        return new Operand.Literal(regex);
    }
}
