package io.grapevine.types.jsonpath;

import java.math.BigDecimal;
import java.util.Iterator;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads a JSON tree whose nodes are of any class. A search asks only for what it looks at, and the tree must not change meanwhile.
 *
 * @param <N> a node. It never has to know its parent.
 */
public interface JsonTree<N> {

    JsonKind kind(N node);

    /** The number of fields of an object, or of elements of an array. */
    int size(N node);

    /** Returns null if the object has no such field. */
    @Nullable N field(N object, String name);

    /** All fields, in their order. */
    Iterator<? extends Map.Entry<String, N>> fields(N object);

    /** @param index from 0 to the size of the array, exclusive */
    N element(N array, int index);

    /** About how many bytes the name of a node and its text or digits have. A search counts them as work. */
    default int ownBytes(N node) {
        return 0;
    }

    /** The value of a text, without quotes and escapes. */
    String text(N text);

    /** The value of a number, with all digits. */
    BigDecimal number(N number);
}
