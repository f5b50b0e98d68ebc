package io.grapevine.types;

import io.grapevine.types.DocumentText.Place;
import io.grapevine.types.RefusedWriteException.Why;
import io.grapevine.types.jsonpath.JsonKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Makes the changes of one write to the fields of a document. */
final class DocumentEdit {

    /** So many fields are removed in one step, so that a large removal takes little memory. */
    private static final int BATCH_FIELDS = 4_096;
    private static final byte[] WAS_STRING = DocumentText.hidden(new byte[1]);

    private final Write write;
    private Fields fields;
    /** How many members this write has added. */
    private int added;
    /** The object whose anchor was renewed last. */
    private @Nullable DocumentNode anchored;

    /** @param added how many members earlier changes of the same write have added */
    DocumentEdit(Fields fields, Write write, int added) {
        this.fields = fields;
        this.write = write;
        this.added = added;
    }

    int added() {
        return added;
    }

    Fields fields() {
        return fields;
    }

    /** Puts another value in the place of the whole document. */
    void setAll(Json value) {
        boolean wasString = fields.contains(DocumentNames.ROOT) && fields.contains(DocumentNames.WAS_STRING);
        fields = fields.clear(write);
        put(null, DocumentNames.ROOT, Place.NONE, value);
        if (wasString) {
            markAsString();
        }
    }

    void markAsString() {
        fields = fields.set(write, DocumentNames.WAS_STRING, WAS_STRING);
    }

    /** Puts another value in the place of one that may be there no more. */
    void set(DocumentNode node, Json value) {
        DocumentNode present = node.in(fields);
        if (present != null) {
            anchor(present.parent());
            removeParts(present.fieldName());
            put(present.parent(), present.fieldName(), present.place(), value);
        }
    }

    /** Sets a member of an object, which may be new. */
    void set(DocumentNode object, byte[] member, Json value) {
        DocumentNode parent = object.in(fields);
        if (parent == null || parent.kind() != JsonKind.OBJECT) {
            return;
        }
        DocumentNode present = parent.member(member);
        if (present != null) {
            set(present, value);
        } else {
            anchor(parent);
            put(parent, DocumentNames.name(parent.id(), member), Place.now(added++), value);
        }
    }

    /**
     * Inserts elements into an array.
     *
     * @param mark see {@link Position#mark}
     */
    void insert(DocumentNode array, int index, List<Json> values, long mark) {
        DocumentNode present = array.in(fields);
        if (present == null || present.kind() != JsonKind.ARRAY) {
            return;
        }
        byte[] id = present.id();
        int first = fields.rank(id);
        List<byte[]> positions = Gap.positions(fields, first, first + present.size(), first + index, id.length, values.size(), mark);
        for (int i = 0; i < values.size(); i++) {
            put(present, DocumentNames.name(id, positions.get(i)), Place.NONE, values.get(i));
        }
    }

    void remove(DocumentNode node) {
        if (node.isRoot()) {
            fields = fields.clear(write);
        } else if (node.in(fields) != null) {
            removeParts(node.fieldName());
            fields = fields.remove(write, node.fieldName());
        }
    }

    /** Removes the members or elements from index {@code from} (included) to {@code to} (excluded), in the order of their fields. */
    void remove(DocumentNode container, int from, int to) {
        DocumentNode present = container.in(fields);
        if (present != null && Json.isContainer(present.kind())) {
            int first = fields.rank(present.id());
            int count = fields.rank(DocumentNames.behind(present.id())) - first;
            Removal removal = new Removal();
            removal.addRange(first + Math.min(from, count), first + Math.min(to, count));
            removal.flush();
        }
    }

    /** Adds to a number, exactly. What several nodes add at the same time adds up. */
    void add(DocumentNode number, BigDecimal amount) {
        DocumentNode present = number.in(fields);
        if (present == null || present.kind() != JsonKind.NUMBER) {
            return;
        }
        byte[] name = present.fieldName();
        Cell before = present.content();
        byte[] text = Objects.requireNonNull(before.text());
        Cell plain = new Cell(before.writer(), before.timestamp(), DocumentText.content(text), before.sum());
        if (plain.total() == null) {
            throw new RefusedWriteException(Why.OVERFLOW, "the number has too many digits to add to it");
        }
        Cell sum = Increments.addDecimal(new Fields(fields.writers(), null), write, name, Field.of(name, plain), amount).get(0).newest();
        JsonNumbers.checkFinite(Objects.requireNonNull(sum.total()).doubleValue());
        if (amount.scale() != 0 && JsonNumbers.isInteger(DocumentText.content(text))) {
            // An integer that a double is added to becomes a double.
            text = DocumentText.appended(text, present.place(), new byte[] {'.', '0'});
        }
        replaceText(present, DocumentText.withSum(text, Objects.requireNonNull(sum.sum())));
    }

    /** Appends to a string. */
    void append(DocumentNode string, byte[] more) {
        DocumentNode present = string.in(fields);
        if (present != null && present.kind() == JsonKind.TEXT) {
            replaceText(present, DocumentText.appended(Objects.requireNonNull(present.content().text()), present.place(), more));
        }
    }

    private void replaceText(DocumentNode present, byte[] text) {
        anchor(present.parent());
        removeParts(present.fieldName());
        fields = fields.set(write, present.fieldName(), text);
    }

    /** @param node null if there is no document */
    void merge(@Nullable DocumentNode node, Json patch) {
        if (node != null) {
            if (node.in(fields) != null) {
                merge(node.parent(), node.fieldName(), patch);
            }
        } else {
            // Fields without a root are left from a document that was removed.
            fields = fields.clear(write);
            merge(null, DocumentNames.ROOT, patch);
        }
    }

    /** Changes a field as RFC 7396 says. Objects that it makes are the same for all nodes that make them at the same time. */
    private void merge(@Nullable DocumentNode parent, byte[] name, Json patch) {
        DocumentNode object = DocumentNode.of(fields, name, parent);
        if (object == null || object.kind() != JsonKind.OBJECT || patch.kind() != JsonKind.OBJECT) {
            Place place = object != null ? object.place() : parent == null ? Place.NONE : Place.now(added++);
            anchor(parent);
            removeParts(name);
            if (patch.kind() != JsonKind.OBJECT) {
                put(parent, name, place, patch);
                return;
            }
            object = createShared(parent, name, place, patch);
        }
        List<Json.Member> members = new ArrayList<>(patch.members());
        members.sort(Comparator.comparingInt(Json.Member::place));
        for (Json.Member member : members) {
            byte[] memberName = DocumentNames.name(object.id(), member.name());
            if (member.value().kind() != JsonKind.NULL) {
                merge(object, memberName, member.value());
                continue;
            }
            DocumentNode present = DocumentNode.of(fields, memberName, object);
            if (present != null) {
                remove(present);
            }
        }
    }

    private DocumentNode createShared(@Nullable DocumentNode parent, byte[] name, Place place, Json object) {
        checkDepth(parent, 1);
        byte[] id = DocumentNames.sharedId(name);
        // Nodes of the last release leave orphans without anchors.
        removeParts(name, id);
        fields = fields.set(write, name, DocumentText.of(object, id, place));
        return Objects.requireNonNull(DocumentNode.of(fields, name, parent));
    }

    // ---- anchors

    /** To be called before each write to a member: see {@link Anchors}. */
    private void anchor(@Nullable DocumentNode parent) {
        if (parent == null || !parent.isShared() || parent == anchored) {
            return;
        }
        DocumentNode object = parent.in(fields);
        if (object == null || !object.isShared()) {
            return;
        }
        if (!object.anchors().areIntact()) {
            removeOrphans(object.id(), object.anchors());
        }
        fields = Anchors.renew(fields, write, object.field(), object.id());
        anchored = parent;
    }

    private void removeOrphans(byte[] id, Anchors anchors) {
        fields.visit(fields.rank(id), fields.rank(DocumentNames.behind(id)), member -> {
            Field rest = anchors.withoutOrphans(member);
            if (rest == member) {
                return;
            }
            for (Cell cell : member.cells()) {
                byte[] lost = id(cell);
                if (lost != null && !has(rest, lost)) {
                    removeParts(member.name(), lost);
                }
            }
            fields = rest == null ? fields.remove(write, member.name()) : fields.with(fields.writers(), List.of(rest), List.of());
        });
        anchors.brokenNames(id).forEach(name -> fields = fields.remove(write, name));
    }

    // ---- removal

    /** Removes what is below a field. Several nodes may have put different arrays and objects there. */
    private void removeParts(byte[] name) {
        Field field = fields.find(name);
        if (field != null) {
            Removal removal = new Removal();
            removal.addParts(field);
            removal.flush();
        }
    }

    /** Removes all parts of the array or object that a field has or had, and theirs. */
    void removeParts(byte[] name, byte[] id) {
        Removal removal = new Removal();
        removal.addParts(name, id);
        removal.flush();
    }

    /** The id of the array or object that a cell has; null if it has another value. */
    static byte @Nullable [] id(Cell cell) {
        byte[] text = Objects.requireNonNull(cell.text());
        return Json.isContainer(DocumentText.kind(text)) ? DocumentText.content(text) : null;
    }

    /** Finds fields with all their parts in the version at its start, and removes them in batches. */
    private final class Removal {

        private final Fields before = fields;
        private final SortedSet<Field> batch = new TreeSet<>();

        void addParts(Field field) {
            for (Cell cell : field.cells()) {
                byte[] id = id(cell);
                // Concurrent creations of one object have one id.
                if (id != null && (cell == field.newest() || !Arrays.equals(id, id(field.newest())))) {
                    addParts(field.name(), id);
                }
            }
        }

        void addParts(byte[] name, byte[] id) {
            addPrefix(id);
            if (DocumentNames.isShared(name, id)) {
                addPrefix(DocumentNames.anchorPrefix(id));
            }
        }

        private void addPrefix(byte[] prefix) {
            addRange(before.rank(prefix), before.rank(DocumentNames.behind(prefix)));
        }

        void addRange(int from, int to) {
            before.visit(from, to, field -> {
                batch.add(field);
                addParts(field);
                if (batch.size() >= BATCH_FIELDS) {
                    flush();
                }
            });
        }

        void flush() {
            fields = fields.removeAll(write, batch);
            batch.clear();
        }
    }

    // ---- new values

    /** Writes a value to a field that has no parts. */
    private void put(@Nullable DocumentNode parent, byte[] name, Place place, Json value) {
        checkDepth(parent, value.depth());
        fields = NewFields.put(fields, write, name, place, value);
    }

    private static void checkDepth(@Nullable DocumentNode parent, int depth) {
        if ((parent == null ? 0 : parent.depth() + 1) + depth > Json.MAX_DEPTH) {
            throw new RefusedWriteException(Why.TOO_DEEP, "the document would be deeper than " + Json.MAX_DEPTH + " objects and arrays");
        }
    }

    /** Whether one of the cells of a field has this array or object. */
    static boolean has(@Nullable Field field, byte[] id) {
        return field != null && field.cells().stream().anyMatch(cell -> Arrays.equals(id(cell), id));
    }
}
