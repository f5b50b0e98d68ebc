package io.grapevine.cache.documents;

import io.grapevine.types.DocumentNode;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.Json;
import io.grapevine.types.Write;
import io.grapevine.types.jsonpath.JsonKind;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Changes a document as a program has changed an object that it made of it.
 *
 * <p>Both are compared as the program would write them. So what its class does not know stays in the document. {@link ElementMatching} decides
 * which elements of an array are the same. One that has moved is removed and inserted again.
 */
public final class DocumentDifference implements BiFunction<DocumentValue, Write, DocumentValue> {

    private final DocumentNode before;
    private final DocumentNode after;

    public DocumentDifference(DocumentNode before, DocumentNode after) {
        this.before = before;
        this.after = after;
    }

    @Override
    public DocumentValue apply(DocumentValue document, Write write) {
        DocumentNode root = document.root();
        return root == null ? document.set(write, after.value()) : change(document, write, root, before, after);
    }

    /** @param node what the document has there */
    private static DocumentValue change(DocumentValue document, Write write, DocumentNode node, DocumentNode before, DocumentNode after) {
        if (isSame(before, after)) {
            return document;
        }
        JsonKind kind = node.kind();
        if (kind != before.kind() || kind != after.kind() || !Json.isContainer(kind) || kind == JsonKind.ARRAY && !covers(node, before)) {
            return document.set(write, node, after.value());
        }
        return kind == JsonKind.OBJECT ? changeObject(document, write, node, before, after) : changeArray(document, write, node, before, after);
    }

    private static DocumentValue changeObject(DocumentValue document, Write write, DocumentNode node, DocumentNode before, DocumentNode after) {
        DocumentValue changed = document;
        for (DocumentNode old : before.children()) {
            DocumentNode gone = after.member(old.memberName()) == null ? node.member(old.memberName()) : null;
            changed = gone == null ? changed : changed.remove(write, gone);
        }
        for (DocumentNode member : after.children()) {
            DocumentNode old = before.member(member.memberName());
            DocumentNode present = node.member(member.memberName());
            if (old != null && present != null) {
                changed = change(changed, write, present, old, member);
            } else if (old == null || !isSame(old, member)) {
                changed = changed.set(write, node, member.memberName(), member.value());
            }
        }
        return changed;
    }

    private static DocumentValue changeArray(DocumentValue document, Write write, DocumentNode node, DocumentNode before, DocumentNode after) {
        List<DocumentNode> old = before.children();
        List<DocumentNode> wanted = after.children();
        List<DocumentNode> present = node.children();
        ElementMatching matching = new ElementMatching(old, wanted);
        DocumentValue changed = document;
        boolean[] stays = new boolean[old.size()];
        // Elements are changed where they are, before they move. So they keep what the program's class does not know.
        DocumentNode[] moved = new DocumentNode[wanted.size()];
        for (int i = 0; i < wanted.size(); i++) {
            int source = matching.source(i);
            if (source != ElementMatching.NONE) {
                changed = change(changed, write, present.get(source), old.get(source), wanted.get(i));
                stays[source] = matching.stays(i);
                moved[i] = stays[source] ? null : changed.now(present.get(source));
            }
        }
        for (int i = 0; i < old.size(); i++) {
            changed = stays[i] ? changed : changed.remove(write, present.get(i));
        }
        for (int i = 0; i < wanted.size();) {
            int end = i;
            while (end < wanted.size() && matching.source(end) == ElementMatching.NONE) {
                end++;
            }
            if (end > i) {
                changed = changed.insert(write, node, i, wanted.subList(i, end).stream().map(DocumentNode::value).toList());
            } else if (moved[i] != null) {
                changed = changed.insertMoved(write, node, i, moved[i]);
            }
            i = Math.max(end, i + 1);
        }
        return changed;
    }

    private static boolean isSame(DocumentNode one, DocumentNode other) {
        return one.kind() == other.kind() && one.size() == other.size() && Arrays.equals(one.json(), other.json());
    }

    /** Whether the document has all that the program has read. If not, such as for a set in another order, the indexes mean other elements. */
    private static boolean covers(@Nullable DocumentNode node, DocumentNode read) {
        if (node == null || node.kind() != read.kind()) {
            return node == null && read.kind() == JsonKind.NULL;
        }
        return switch (read.kind()) {
            case OBJECT -> read.children().stream().allMatch(member -> covers(node.member(member.memberName()), member));
            case ARRAY -> {
                List<DocumentNode> elements = node.children();
                List<DocumentNode> expected = read.children();
                boolean is = elements.size() == expected.size();
                for (int i = 0; is && i < elements.size(); i++) {
                    is = covers(elements.get(i), expected.get(i));
                }
                yield is;
            }
            case NUMBER -> node.isSame(read.value());
            default -> Arrays.equals(node.text(), read.text());
        };
    }
}
