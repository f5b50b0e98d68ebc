package io.grapevine.types.jsonpath;

import java.math.BigDecimal;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A comparison in a filter. Texts are ordered by their characters, and numbers by their values, whatever their digits are. Other values have no order, but are equal
 * or not.
 */
record Comparison(Operand left, Operator operator, Operand right) implements Condition {

    enum Operator {
        EQUAL("=="),
        DIFFERENT("!="),
        AT_MOST("<="),
        AT_LEAST(">="),
        LESS("<"),
        MORE(">");

        private final String sign;

        Operator(String sign) {
            this.sign = sign;
        }

        String sign() {
            return sign;
        }
    }

    @Override
    public <N> boolean holds(Search<N> search, N node) throws JsonPathException {
        return left.anyValue(search, node, first -> right.anyValue(search, node, second -> holds(search, first, second)));
    }

    private <N> boolean holds(Search<N> search, @Nullable Object first, @Nullable Object second) throws JsonPathException {
        if (first instanceof String one && second instanceof String other) {
            search.work().read(Math.min(one.length(), other.length()));
        } else if (first instanceof BigDecimal one && second instanceof BigDecimal other) {
            search.work().read(Math.max(one.precision(), other.precision()));
        }
        return switch (operator) {
            case EQUAL -> areEqual(search, first, second);
            case DIFFERENT -> !areEqual(search, first, second);
            case LESS -> isLess(first, second);
            case MORE -> isLess(second, first);
            case AT_MOST -> isLess(first, second) || areEqual(search, first, second);
            case AT_LEAST -> isLess(second, first) || areEqual(search, first, second);
        };
    }

    private static boolean isLess(@Nullable Object first, @Nullable Object second) {
        if (first instanceof BigDecimal one && second instanceof BigDecimal other) {
            return one.compareTo(other) < 0;
        }
        return first instanceof String one && second instanceof String other && compare(one, other) < 0;
    }

    /** Compares characters, of which {@link String} has some in two halves. */
    private static int compare(String one, String other) {
        int length = Math.min(one.length(), other.length());
        for (int i = 0; i < length; i++) {
            char first = one.charAt(i);
            char second = other.charAt(i);
            if (first != second) {
                boolean isHalf = Character.isSurrogate(first);
                return isHalf == Character.isSurrogate(second) ? first - second : isHalf ? 1 : -1;
            }
        }
        return one.length() - other.length();
    }

    @SuppressWarnings("unchecked") // All nodes of a search are from one tree.
    private static <N> boolean areEqual(Search<N> search, @Nullable Object first, @Nullable Object second) throws JsonPathException {
        if (first == null || second == null) {
            return first == second;
        }
        if (first instanceof BigDecimal one && second instanceof BigDecimal other) {
            return one.compareTo(other) == 0;
        }
        if (first instanceof Operand.Part<?> one && second instanceof Operand.Part<?> other) {
            return areEqualNodes(search.tree(), search.work(), (N) one.node(), (N) other.node());
        }
        return first.equals(second);
    }

    private static <N> boolean areEqualNodes(JsonTree<N> tree, Work work, N one, N other) throws JsonPathException {
        work.look();
        JsonKind kind = tree.kind(one);
        if (tree.kind(other) != kind) {
            return false;
        }
        work.read(tree, one);
        work.read(tree, other);
        return switch (kind) {
            case TRUE, FALSE, NULL -> true;
            case TEXT -> tree.text(one).equals(tree.text(other));
            case NUMBER -> tree.number(one).compareTo(tree.number(other)) == 0;
            case OBJECT, ARRAY -> {
                work.down();
                boolean areEqual = tree.size(one) == tree.size(other)
                        && (kind == JsonKind.ARRAY ? haveEqualElements(tree, work, one, other) : haveEqualFields(tree, work, one, other));
                work.up();
                yield areEqual;
            }
        };
    }

    private static <N> boolean haveEqualElements(JsonTree<N> tree, Work work, N one, N other) throws JsonPathException {
        int size = tree.size(one);
        for (int i = 0; i < size; i++) {
            if (!areEqualNodes(tree, work, tree.element(one, i), tree.element(other, i))) {
                return false;
            }
        }
        return true;
    }

    /** Their order says nothing. */
    private static <N> boolean haveEqualFields(JsonTree<N> tree, Work work, N one, N other) throws JsonPathException {
        work.look(tree.size(one));
        Iterator<? extends Map.Entry<String, N>> fields = tree.fields(one);
        while (fields.hasNext()) {
            Map.Entry<String, N> field = fields.next();
            N same = tree.field(other, field.getKey());
            if (same == null || !areEqualNodes(tree, work, field.getValue(), same)) {
                return false;
            }
        }
        return true;
    }
}
