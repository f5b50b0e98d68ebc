package io.grapevine.types;

import io.grapevine.jsonpath.JsonKind;
import io.grapevine.types.RefusedWriteException.Why;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A JSON document. What several nodes change in different places at the same time is all there, and what they add to a number adds up. Of two values for one
 * place, the later one wins. An object or array that is replaced or removed takes its parts with it, even those that another node changes at the same time.
 *
 * <p>{@link #root} leads to its values. Each change takes a {@link DocumentNode} of this version or an earlier one, and returns the same document if that place
 * is there no more. Read new values with {@link Json#read}.
 *
 * <p>To nodes of earlier releases a document is a stream of a type that they do not know: {@link DocumentNames} and {@link DocumentText} say what its fields are.
 */
public final class DocumentValue extends TypedValue {

    public static final DocumentValue EMPTY = new DocumentValue(Fields.NONE, List.of());

    /** Arrays and objects that are gone, and may have parts that another node has written at the same time. The next write removes those. */
    private final List<LostPlace> lost;
    /** The timestamp of the write that made this version, and how many members it has added. More changes of the same write put theirs behind those. */
    private final long writtenAt;
    private final int added;

    private static final class LostPlace {

        /** The one that had it. */
        private final byte[] field;
        private final byte[] id;

        LostPlace(byte[] field, byte[] id) {
            this.field = field;
            this.id = id;
        }
    }

    DocumentValue(Fields fields) {
        this(fields, List.of());
    }

    private DocumentValue(Fields fields, List<LostPlace> lost) {
        this(fields, lost, 0, 0);
    }

    private DocumentValue(Fields fields, List<LostPlace> lost, long writtenAt, int added) {
        super(fields);
        this.lost = lost;
        this.writtenAt = writtenAt;
        this.added = added;
    }

    @Override
    public Type type() {
        return Type.DOCUMENT;
    }

    /** The whole document; null if there is none. */
    public @Nullable DocumentNode root() {
        return DocumentNode.of(fields(), DocumentNames.ROOT, 0);
    }

    /** What is now in the place of a value of an earlier version; null if that place is gone. */
    public @Nullable DocumentNode now(DocumentNode earlier) {
        return DocumentNode.of(fields(), earlier.fieldName(), earlier.depth());
    }

    /** How many values the document has, about; 0 if there is none. */
    @Override
    public int size() {
        return hiddenCount() == 0 ? fields().size() : 0;
    }

    @Override
    int hiddenCount() {
        int all = fields().size();
        return all > 0 && fields().get(0).name().length == DocumentNames.ROOT.length ? 0 : all;
    }

    /** About how long the value at a place in the order of names is as JSON, with its name and a comma. */
    public int jsonBytes(int place) {
        Field field = fields().get(place);
        DocumentNode node = Objects.requireNonNull(DocumentNode.of(fields(), field.name(), 0));
        int name = node.place().isMember() ? node.memberName().length + 3 : 0;
        return 1 + name + (Json.isContainer(node.kind()) ? 2 : node.text().length + (node.kind() == JsonKind.TEXT ? 2 : 0));
    }

    // ---- changes

    /** Replaces the whole document, or makes one. */
    public DocumentValue set(Write write, Json value) {
        return edit(write, edit -> edit.setAll(value));
    }

    /** Replaces a value. */
    public DocumentValue set(Write write, DocumentNode node, Json value) {
        return node.isRoot() ? set(write, value) : edit(write, edit -> edit.set(node, value));
    }

    /**
     * Sets a member of an object, which may be new.
     *
     * @param name in UTF-8
     */
    public DocumentValue set(Write write, DocumentNode object, byte[] name, Json value) {
        return edit(write, edit -> edit.set(object, name, value));
    }

    /** Removes a value, or the whole document. */
    public DocumentValue remove(Write write, DocumentNode node) {
        return edit(write, edit -> edit.remove(node));
    }

    /** Removes all members of an object or elements of an array. Those that another node adds at the same time stay. */
    public DocumentValue clear(Write write, DocumentNode container) {
        return edit(write, edit -> edit.clear(container));
    }

    /** @param index the one that the first of the elements gets: 0 to the size of the array */
    public DocumentValue insert(Write write, DocumentNode array, int index, List<Json> elements) {
        return edit(write, edit -> edit.insert(array, index, elements));
    }

    /** Adds to a number, exactly. What several nodes add at the same time adds up. */
    public DocumentValue add(Write write, DocumentNode number, BigDecimal amount) {
        return edit(write, edit -> edit.add(number, amount));
    }

    /** Multiplies a number, exactly. Of what several nodes do with it at the same time, the last product counts. */
    public DocumentValue multiply(Write write, DocumentNode number, BigDecimal factor) {
        BigDecimal before = number.number();
        BigDecimal product = before == null ? null : Decimals.normalized(before.multiply(factor));
        if (product == null) {
            throw new RefusedWriteException(Why.OVERFLOW, "the product would have too many digits");
        }
        return set(write, number, Json.number(Decimals.text(product)));
    }

    /**
     * Changes a value as RFC 7396 says: members of the patch are set, and those that are null removed.
     *
     * @param node null for the whole document, which may not be there
     */
    public DocumentValue merge(Write write, @Nullable DocumentNode node, Json patch) {
        return edit(write, edit -> edit.merge(node == null ? root() : node, patch));
    }

    private DocumentValue edit(Write write, Consumer<DocumentEdit> change) {
        DocumentEdit edit = new DocumentEdit(fields(), write, writtenAt == write.timestamp() ? added : 0);
        change.accept(edit);
        if (edit.fields() == fields()) {
            return this;
        }
        for (LostPlace gone : lost) {
            if (!DocumentEdit.has(edit.fields().find(gone.field), gone.id)) {
                edit.removeAll(gone.id);
            }
        }
        return new DocumentValue(edit.fields(), List.of(), write.timestamp(), edit.added());
    }

    @Override
    public DocumentValue copy(Write write) {
        DocumentNode root = root();
        return root == null ? EMPTY : EMPTY.set(write, root.value());
    }

    // ---- merges

    @Override
    TypedValue joined(Fields joined, TypedValue other) {
        List<LostPlace> gone = new ArrayList<>(lost);
        gone.addAll(((DocumentValue) other).lost);
        addLost(fields(), joined, gone);
        addLost(other.fields(), joined, gone);
        return new DocumentValue(joined, gone.isEmpty() ? List.of() : gone);
    }

    private static void addLost(Fields before, Fields after, List<LostPlace> gone) {
        Tree.visitDifference(before.tree(), after.tree(), (old, field) -> {
            if (old != null) {
                for (Cell cell : old.cells()) {
                    byte[] id = DocumentEdit.id(cell);
                    if (id != null && !DocumentEdit.has(field, id)) {
                        gone.add(new LostPlace(old.name(), id));
                    }
                }
            }
            return true;
        });
    }

    // ---- for the reader

    /** Takes the stream as which a document is encoded. */
    static DocumentValue of(TypedValue decoded) throws InvalidValueException {
        Fields fields = decoded.fields();
        if (decoded.type() != Type.STREAM || !fields.allMatch(0, fields.size(), DocumentValue::isOfDocument)) {
            throw new InvalidValueException("not a document");
        }
        return new DocumentValue(fields);
    }

    private static boolean isOfDocument(Field field) {
        for (Cell cell : field.cells()) {
            if (!DocumentText.accepts(field.name(), cell.text())) {
                return false;
            }
        }
        return true;
    }
}
