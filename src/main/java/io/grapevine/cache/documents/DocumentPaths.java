package io.grapevine.cache.documents;

import io.grapevine.store.block.EntryBlock;
import io.grapevine.types.DocumentNode;
import io.grapevine.types.DocumentTree;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.JsonWriter;
import io.grapevine.types.jsonpath.JsonPath;
import io.grapevine.types.jsonpath.JsonPathException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds parts of a document by JSON pointer or JSONPath. */
public final class DocumentPaths {

    /** The most values that a path finds. */
    private static final int MAX_MATCHES = 100_000;
    /** The longest answer: that of the largest document. */
    private static final int MAX_PART_BYTES = EntryBlock.MAX_VALUE_BYTES;

    private DocumentPaths() {}

    /**
     * Returns the part as JSON, or null if there is none. A JSONPath that can find several values gives an array of them.
     *
     * @throws IllegalArgumentException if this is no path, or it finds too much
     */
    public static byte @Nullable [] find(DocumentValue document, String path) {
        DocumentNode root = document.root();
        if (root == null) {
            return null;
        }
        if (!path.startsWith("$")) {
            if (!path.isEmpty() && path.charAt(0) != '/') {
                throw new IllegalArgumentException("path is '" + path + "'; allowed: a JSON pointer such as /items/0, or a JSONPath such as $.items[0]");
            }
            DocumentNode found = JsonPointer.parse(path).find(root);
            return found == null ? null : found.json();
        }
        try {
            JsonPath parsed = JsonPath.parseForRedis(path);
            if (parsed.isSingular()) {
                DocumentNode found = parsed.first(DocumentTree.TREE, root);
                return found == null ? null : found.json();
            }
            List<DocumentNode> found = parsed.nodes(DocumentTree.TREE, root, MAX_MATCHES);
            return JsonWriter.answer(MAX_PART_BYTES, out -> {
                out.add('[');
                for (DocumentNode node : found) {
                    node.writeTo(out);
                    out.add(',');
                }
                out.close(']');
            });
        } catch (JsonPathException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }
}
