package io.grapevine.types;

import io.grapevine.types.DocumentText.Place;
import io.grapevine.types.jsonpath.JsonKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Writes a new value with all its parts to the fields of a document. It works in batches, so that a large value takes little more memory than the tree that
 * gets it.
 */
final class NewFields {

    private static final int BATCH_FIELDS = 4_096;

    private final Write write;
    private final Writer writer;
    private final DocumentNames names;
    private final List<Field> batch = new ArrayList<>();
    private Fields fields;

    /** An array or object whose parts are still to be written. */
    private static final class Container {

        private final byte[] id;
        private final Json value;

        Container(byte[] id, Json value) {
            this.id = id;
            this.value = value;
        }
    }

    private NewFields(Fields fields, Write write, byte[] name) {
        this.fields = fields;
        this.write = write;
        this.writer = fields.writers().writer(write);
        this.names = new DocumentNames(write, name);
    }

    /** Writes a value to a field that has no parts. */
    static Fields put(Fields fields, Write write, byte[] name, Place place, Json value) {
        if (!Json.isContainer(value.kind())) {
            return fields.set(write, name, DocumentText.of(value, name, place));
        }
        NewFields added = new NewFields(fields, write, name);
        Deque<Container> open = new ArrayDeque<>();
        added.add(name, place, value, open);
        // Ids count up in the order of the queue, so each batch is nearly sorted, and goes to one part of the tree.
        for (Container next = open.poll(); next != null; next = open.poll()) {
            for (Json.Member member : next.value.members()) {
                added.add(DocumentNames.name(next.id, member.name()), Place.now(member.place()), member.value(), open);
            }
            int index = 0;
            for (Json element : next.value.elements()) {
                added.add(DocumentNames.name(next.id, Position.of(index++)), Place.NONE, element, open);
            }
        }
        return added.flush();
    }

    private void add(byte[] name, Place place, Json value, Deque<Container> open) {
        byte[] id = Json.isContainer(value.kind()) ? names.nextId() : name;
        if (value.size() > 0) {
            open.add(new Container(id, value));
        }
        add(name, DocumentText.of(value, id, place));
    }

    /** Returns the fields of a new document with the value of another one. */
    static Fields copy(Write write, DocumentNode root) {
        NewFields added = new NewFields(Fields.NONE, write, DocumentNames.ROOT);
        added.copy(DocumentNames.ROOT, Place.NONE, root);
        return added.flush();
    }

    private void copy(byte[] name, Place place, DocumentNode node) {
        if (!Json.isContainer(node.kind())) {
            add(name, DocumentText.of(node.value(), name, place));
            return;
        }
        byte[] id = names.nextId();
        add(name, DocumentText.ofContainer(node.kind(), id, place));
        boolean isObject = node.kind() == JsonKind.OBJECT;
        int index = 0;
        for (DocumentNode child : node.children()) {
            copy(DocumentNames.name(id, isObject ? child.memberName() : Position.of(index)), isObject ? Place.now(index) : Place.NONE, child);
            index++;
        }
    }

    private void add(byte[] name, byte[] text) {
        batch.add(Field.of(name, new Cell(writer, write.timestamp(), text, null)));
        if (batch.size() == BATCH_FIELDS) {
            flush();
        }
    }

    private Fields flush() {
        batch.sort(null);
        fields = fields.with(fields.writers().with(writer, write.timestamp()), batch, List.of());
        batch.clear();
        return fields;
    }
}
