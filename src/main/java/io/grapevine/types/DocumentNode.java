package io.grapevine.types;

import io.grapevine.jsonpath.JsonKind;
import io.grapevine.types.DocumentText.Place;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One value in a version of a {@link DocumentValue}: the document itself, or a part of it at any depth. A change of the document needs it to say where. It finds the
 * same place in later versions.
 */
public final class DocumentNode {

    private final Fields fields;
    private final byte[] name;
    private final Cell content;
    private final byte[] text;
    private final int depth;

    private DocumentNode(Fields fields, byte[] name, Cell content, int depth) {
        this.fields = fields;
        this.name = name;
        this.content = content;
        this.text = Objects.requireNonNull(content.text());
        this.depth = depth;
    }

    /** The value of a field; null if it is not there. */
    static @Nullable DocumentNode of(Fields fields, byte[] name, int depth) {
        Field field = fields.find(name);
        return field == null ? null : new DocumentNode(fields, name, DocumentText.content(field), depth);
    }

    byte[] fieldName() {
        return name;
    }

    /** How many objects and arrays it is in. */
    int depth() {
        return depth;
    }

    public JsonKind kind() {
        return DocumentText.kind(text);
    }

    /** Whether it is the document itself. */
    public boolean isRoot() {
        return name.length == DocumentNames.ROOT.length;
    }

    /** The name that a member of an object has there, in UTF-8. */
    public byte[] memberName() {
        return DocumentNames.part(name);
    }

    /** The content of a string, or the text of a number, {@code true}, {@code false} or {@code null}. */
    public byte[] text() {
        return switch (kind()) {
            case NUMBER -> content.sum() == null ? DocumentText.content(text) : Decimals.text(Objects.requireNonNull(number()));
            case TRUE -> Json.TRUE.text();
            case FALSE -> Json.FALSE.text();
            case NULL -> Json.NULL.text();
            default -> DocumentText.content(text);
        };
    }

    /** The exact number; null if it has more digits than can be added up. */
    public @Nullable BigDecimal number() {
        return kind() == JsonKind.NUMBER ? DocumentText.total(DocumentText.content(text), content.sum()) : null;
    }

    /** About how much memory the value takes. */
    public long weightBytes() {
        long sum = (long) name.length + text.length + Long.BYTES;
        for (DocumentNode child : children()) {
            sum += child.weightBytes();
        }
        return sum;
    }

    /** The timestamp of the last write to this value, but not to its parts. */
    public long writtenAt() {
        return content.timestamp();
    }

    // ---- objects and arrays

    byte[] id() {
        return DocumentText.content(text);
    }

    /** How many members or elements there are; 0 for other values. */
    public int size() {
        return Json.isContainer(kind()) ? last() - fields.rank(id()) : 0;
    }

    private int last() {
        return fields.rank(DocumentNames.behind(id()));
    }

    /** The member of an object with this name, in UTF-8; null if there is none. */
    public @Nullable DocumentNode member(byte[] wanted) {
        return kind() == JsonKind.OBJECT ? of(fields, DocumentNames.name(id(), wanted), depth + 1) : null;
    }

    /** The element of an array at an index; null if there is none. */
    public @Nullable DocumentNode element(int index) {
        if (kind() != JsonKind.ARRAY || index < 0) {
            return null;
        }
        int place = fields.rank(id()) + index;
        return place < last() ? child(fields.get(place)) : null;
    }

    /** The members of an object or the elements of an array, in their order. */
    public List<DocumentNode> children() {
        if (!Json.isContainer(kind()) || depth >= Json.MAX_DEPTH) {
            // Nobody writes a deeper document.
            return List.of();
        }
        int first = fields.rank(id());
        int last = last();
        List<DocumentNode> children = new ArrayList<>(last - first);
        fields.visit(first, last, field -> children.add(child(field)));
        return kind() == JsonKind.ARRAY || children.size() < 2 ? children : inOrder(children);
    }

    private DocumentNode child(Field field) {
        return new DocumentNode(fields, field.name(), DocumentText.content(field), depth + 1);
    }

    private static List<DocumentNode> inOrder(List<DocumentNode> members) {
        List<PlacedMember> placed = new ArrayList<>(members.size());
        members.forEach(member -> placed.add(new PlacedMember(member.place(), member)));
        placed.sort(null);
        return placed.stream().map(PlacedMember::member).toList();
    }

    private record PlacedMember(Place place, DocumentNode member) implements Comparable<PlacedMember> {

        @Override
        public int compareTo(PlacedMember other) {
            // Members with equal places keep the order of their names.
            return place.compareTo(other.place);
        }
    }

    /** Where this member stands in its object; {@link Place#NONE} if it is no member of one. */
    Place place() {
        return DocumentText.place(text, content.setAt());
    }

    /** What the write before has left, for one that adds to a number. */
    Cell content() {
        return content;
    }

    // ---- as a whole

    /** The value without its history, to be written elsewhere. */
    public Json value() {
        return switch (kind()) {
            case NULL -> Json.NULL;
            case TRUE -> Json.TRUE;
            case FALSE -> Json.FALSE;
            case NUMBER -> Json.number(text());
            case TEXT -> Json.string(text());
            case ARRAY -> Json.array(children().stream().map(DocumentNode::value).toList());
            case OBJECT -> {
                List<Json.Member> members = new ArrayList<>();
                children().forEach(member -> members.add(new Json.Member(member.memberName(), members.size(), member.value())));
                yield Json.object(members);
            }
        };
    }

    /** The value as JSON, without spaces. */
    public byte[] json() {
        JsonWriter out = new JsonWriter(256);
        writeTo(out);
        return out.bytes();
    }

    /** Writes the value as JSON, without spaces. */
    public void writeTo(JsonWriter out) {
        switch (kind()) {
            case OBJECT -> {
                out.add('{');
                for (DocumentNode member : children()) {
                    out.jsonString(member.memberName());
                    out.add(':');
                    member.writeTo(out);
                    out.add(',');
                }
                out.close('}');
            }
            case ARRAY -> {
                out.add('[');
                for (DocumentNode element : children()) {
                    element.writeTo(out);
                    out.add(',');
                }
                out.close(']');
            }
            case TEXT -> out.jsonString(text());
            default -> out.raw(text());
        }
    }
}
