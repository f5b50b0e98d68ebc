package io.grapevine.types;

import io.grapevine.base.ContentHash;
import io.grapevine.types.jsonpath.JsonKind;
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
 * is there no more. Read new values with {@link Json#read}. All changes of one write share a {@link DocumentBudget}.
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
    /** What that write has written so far. */
    private final DocumentBudget spent;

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
        this(fields, lost, 0, 0, DocumentBudget.UNUSED);
    }

    private DocumentValue(Fields fields, List<LostPlace> lost, long writtenAt, int added, DocumentBudget spent) {
        super(fields);
        this.lost = lost;
        this.writtenAt = writtenAt;
        this.added = added;
        this.spent = spent;
    }

    /** Makes a document of a string with a JSON text. */
    public static DocumentValue ofString(Write write, Json value) {
        DocumentEdit edit = new DocumentEdit(Fields.NONE, write, 0);
        edit.setAll(value);
        edit.markAsString();
        return new DocumentValue(edit.fields());
    }

    /** Whether the key had a string before its first change in part. Clients that read it as a string can go on doing so. */
    public boolean wasString() {
        return fields().contains(DocumentNames.WAS_STRING);
    }

    @Override
    public Type type() {
        return Type.DOCUMENT;
    }

    @Override
    public boolean isReplacedBy(Write write) {
        return putTimestamp() == write.timestamp();
    }

    /**
     * The timestamp of the write that has set the whole document; 0 if there is none. A merge patch creates an object
     * that other nodes can create too, and additions to a number merge.
     */
    public long putTimestamp() {
        DocumentNode root = root();
        return root == null || root.isShared() || root.content().sum() != null ? 0 : root.writtenAt();
    }

    /** The whole document; null if there is none. */
    public @Nullable DocumentNode root() {
        return DocumentNode.of(fields(), DocumentNames.ROOT, null);
    }

    /** What is now in the place of a value of an earlier version; null if that place is gone. */
    public @Nullable DocumentNode now(DocumentNode earlier) {
        return earlier.in(fields());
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
        if (DocumentText.isHidden(Objects.requireNonNull(field.newest().text()))) {
            return 0;
        }
        DocumentNode node = Objects.requireNonNull(DocumentNode.of(fields(), field.name(), null));
        int name = node.place().isMember() ? node.memberName().length + 3 : 0;
        return 1 + name + (Json.isContainer(node.kind()) ? 2 : node.text().length + (node.kind() == JsonKind.TEXT ? 2 : 0));
    }

    // ---- changes

    /** Replaces the whole document, or makes one. */
    public DocumentValue set(Write write, Json value) {
        return edit(write, spent(write).plus(value, 1), edit -> edit.setAll(value));
    }

    /** Replaces a value. */
    public DocumentValue set(Write write, DocumentNode node, Json value) {
        return node.isRoot() ? set(write, value) : edit(write, spent(write).plus(value, 1), edit -> edit.set(node, value));
    }

    /**
     * Sets a member of an object, which may be new.
     *
     * @param name in UTF-8
     */
    public DocumentValue set(Write write, DocumentNode object, byte[] name, Json value) {
        return edit(write, spent(write).plus(value, 1), edit -> edit.set(object, name, value));
    }

    /** Removes a value, or the whole document. */
    public DocumentValue remove(Write write, DocumentNode node) {
        return edit(write, spent(write), edit -> edit.remove(node));
    }

    /** Removes all members of an object or elements of an array. Those that another node adds at the same time stay. */
    public DocumentValue clear(Write write, DocumentNode container) {
        return remove(write, container, 0, Integer.MAX_VALUE);
    }

    /** Removes the elements of an array from index {@code from} (included) to {@code to} (excluded). */
    public DocumentValue remove(Write write, DocumentNode array, int from, int to) {
        return edit(write, spent(write), edit -> edit.remove(array, from, to));
    }

    /** @param index the one that the first of the elements gets: 0 to the size of the array */
    public DocumentValue insert(Write write, DocumentNode array, int index, List<Json> elements) {
        return insert(write, array, index, elements, Position.mark(write));
    }

    /**
     * Inserts a copy of a value that the caller removes elsewhere. Nodes that move one value to the same place at the same time make one element, not two.
     *
     * @param moved of this version or an earlier one
     */
    public DocumentValue insertMoved(Write write, DocumentNode array, int index, DocumentNode moved) {
        return insert(write, array, index, List.of(moved.value()), Position.mark(ContentHash.of(moved.fieldName()), moved.writtenAt()));
    }

    private DocumentValue insert(Write write, DocumentNode array, int index, List<Json> elements, long mark) {
        DocumentBudget budget = spent(write);
        for (Json element : elements) {
            budget = budget.plus(element, 1);
        }
        return edit(write, budget, edit -> edit.insert(array, index, elements, mark));
    }

    /**
     * Adds to a number, exactly. What several nodes add at the same time adds up.
     *
     * @param amount counts as an integer if its scale is 0
     */
    public DocumentValue add(Write write, DocumentNode number, BigDecimal amount) {
        return edit(write, spent(write), edit -> edit.add(number, amount));
    }

    /**
     * Multiplies a number: two integers exactly, and all others as doubles. Of what several nodes do with it at the same time, the last product counts.
     *
     * @param factor counts as an integer if its scale is 0
     */
    public DocumentValue multiply(Write write, DocumentNode number, BigDecimal factor) {
        return set(write, number, Json.number(JsonNumbers.product(number.text(), factor)));
    }

    /**
     * Appends to a string. Of what several nodes do with it at the same time, the last string counts.
     *
     * @param more in UTF-8
     */
    public DocumentValue append(Write write, DocumentNode string, byte[] more) {
        return edit(write, spent(write).plus(1, (long) string.textLength() + more.length), edit -> edit.append(string, more));
    }

    /**
     * Changes a value as RFC 7396 says: members of the patch are set, and those that are null removed.
     *
     * @param node null for the whole document, which may not be there
     */
    public DocumentValue merge(Write write, @Nullable DocumentNode node, Json patch) {
        return edit(write, spent(write).plus(patch, 1), edit -> edit.merge(node == null ? root() : node, patch));
    }

    private DocumentBudget spent(Write write) {
        return writtenAt == write.timestamp() ? spent : DocumentBudget.UNUSED;
    }

    /** @param budget what the write has written after this change */
    private DocumentValue edit(Write write, DocumentBudget budget, Consumer<DocumentEdit> change) {
        DocumentEdit edit = new DocumentEdit(fields(), write, writtenAt == write.timestamp() ? added : 0);
        change.accept(edit);
        if (edit.fields() == fields()) {
            return this;
        }
        for (LostPlace gone : lost) {
            if (!DocumentEdit.has(edit.fields().find(gone.field), gone.id)) {
                edit.removeParts(gone.field, gone.id);
            }
        }
        return new DocumentValue(edit.fields(), List.of(), write.timestamp(), edit.added(), budget);
    }

    @Override
    public DocumentValue copy(Write write) {
        DocumentNode root = root();
        if (root == null) {
            return EMPTY;
        }
        DocumentEdit edit = new DocumentEdit(NewFields.copy(write, root), write, 0);
        if (wasString()) {
            edit.markAsString();
        }
        return new DocumentValue(edit.fields());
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
