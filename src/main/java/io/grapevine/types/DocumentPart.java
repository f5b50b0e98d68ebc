package io.grapevine.types;

import io.grapevine.types.jsonpath.JsonKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who has last written a value in a document. Values that came with the object or array that they are in are not listed by themselves.
 *
 * @param path as RFC 6901 writes it; empty for the document itself
 * @param run the lower half of the writer's origin
 * @param writtenMillis about when, in Unix milliseconds by the writer's clock
 */
public record DocumentPart(String path, long run, long writtenMillis) {

    /** Looking at more takes too long. */
    private static final int MOST_VALUES = 10_000;

    /** The parts of a document, from its beginning on. Of one with very many values, the last ones are missing. */
    public static List<DocumentPart> of(DocumentValue document, int most) {
        List<DocumentPart> parts = new ArrayList<>();
        DocumentNode root = document.root();
        if (root != null) {
            add(parts, most, new int[] {MOST_VALUES}, "", root, null);
        }
        return parts;
    }

    private static void add(List<DocumentPart> parts, int most, int[] left, String path, DocumentNode node, @Nullable Cell around) {
        Cell cell = node.content();
        if (parts.size() >= most || left[0]-- <= 0) {
            return;
        }
        if (around == null || cell.timestamp() != around.timestamp() || cell.writer().run() != around.writer().run()) {
            parts.add(new DocumentPart(path, cell.writer().run(), cell.timestamp() >>> ValueWriter.COUNTER_BITS));
        }
        boolean isObject = node.kind() == JsonKind.OBJECT;
        int index = 0;
        for (DocumentNode child : node.children()) {
            String name = isObject ? new String(child.memberName(), StandardCharsets.UTF_8).replace("~", "~0").replace("/", "~1") : String.valueOf(index++);
            add(parts, most, left, path + '/' + name, child, cell);
        }
    }
}
