package io.grapevine.types.jsonpath;

import org.jspecify.annotations.Nullable;

/** Counts what the searches of one request do, with all their filters, and ends them if that is too much. Not thread-safe. */
public final class Work {

    /**
     * The most nodes that a search looks at, some of them several times. That takes less than a second. It is enough to walk through the largest document, but not to
     * compare each node with each other one.
     */
    static final int MAX_LOOKS = 5_000_000;

    /** The most levels that a search is deep in a tree, with those of its filters. More might take more stack than a thread has. */
    static final int MAX_DEPTH = 500;

    /** Reading or comparing so many bytes of a text takes about as long as a look at a node. */
    private static final int BYTES_PER_LOOK = 64;
    private static final int LONG_NUMBER_FACTOR = 8;

    private long looks;
    private int depth;

    /** The last expression that was no part of the path, because it is likely to be needed again; null if it cannot be read. */
    private @Nullable Regex lastRegex;
    private @Nullable String lastExpression;

    void look() throws JsonPathException {
        look(1);
    }

    /** Counts a text that is read or compared. */
    void read(long bytes) throws JsonPathException {
        look(bytes / BYTES_PER_LOOK);
    }

    /** Counts a node whose value is read. Digits take much longer than letters. */
    <N> void read(JsonTree<N> tree, N node) throws JsonPathException {
        read((long) tree.ownBytes(node) * (tree.kind(node) == JsonKind.NUMBER && tree.ownBytes(node) > BYTES_PER_LOOK ? LONG_NUMBER_FACTOR : 1));
    }

    /** Counts work of the caller that takes as long as a look at so many nodes. */
    public void look(long nodes) throws JsonPathException {
        looks += nodes;
        if (looks > MAX_LOOKS) {
            throw new JsonPathException("the path has to look at more than " + MAX_LOOKS + " values; make it more specific");
        }
    }

    void down() throws JsonPathException {
        if (++depth > MAX_DEPTH) {
            throw new JsonPathException("the path leads more than " + MAX_DEPTH + " levels deep");
        }
    }

    void up() {
        depth--;
    }

    /** Reads a regular expression that stands in the tree. Returns null if it is none. */
    @Nullable Regex regex(String expression) throws JsonPathException {
        if (!expression.equals(lastExpression)) {
            look(expression.length());
            lastExpression = expression;
            try {
                lastRegex = Regex.of(expression, 0);
            } catch (JsonPathException e) {
                lastRegex = null;
            }
            look(lastRegex == null ? States.MAX_STATES / 8 : lastRegex.stateCount() / 8);
        }
        return lastRegex;
    }
}
