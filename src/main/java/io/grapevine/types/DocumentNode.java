package io.grapevine.types;

import io.grapevine.types.DocumentText.Place;
import io.grapevine.types.jsonpath.JsonKind;
import java.math.BigDecimal;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * One value in a version of a {@link DocumentValue}: the document itself, or a part of it at any depth. A change of the document needs it to say where. It finds the
 * same place in later versions.
 */
public final class DocumentNode {

    /** More children are read from the tree when they are asked for, so that they take little memory. */
    private static final int MAX_LISTED = 1_024;

    private final Fields fields;
    /** Without orphans. */
    private final Field field;
    private final @Nullable DocumentNode parent;
    private final Cell content;
    private final byte[] text;
    private final int depth;
    /** Null until somebody asks for them. Two threads may both compute them, with the same result. */
    private @Nullable Anchors anchors;
    /** Likewise. */
    private @Nullable Range range;

    /** The indexes of the fields of its members or elements: the first one, and the one after the last. */
    private record Range(int first, int end) {}

    private DocumentNode(Fields fields, Field field, @Nullable DocumentNode parent) {
        this.fields = fields;
        this.field = field;
        this.parent = parent;
        this.content = DocumentText.content(field);
        this.text = Objects.requireNonNull(content.text());
        this.depth = parent == null ? 0 : parent.depth + 1;
    }

    /**
     * The value of a field; null if it is not there.
     *
     * @param parent the object or array that it is in, of this version or an earlier one; null for the document itself
     */
    static @Nullable DocumentNode of(Fields fields, byte[] name, @Nullable DocumentNode parent) {
        Field field = parent == null ? fields.find(name) : parent.anchors().withoutOrphans(fields.find(name));
        return field == null ? null : new DocumentNode(fields, field, parent);
    }

    /** The same place in a later version; null if it is gone. */
    @Nullable DocumentNode in(Fields later) {
        return later == fields ? this : of(later, field.name(), parent);
    }

    Field field() {
        return field;
    }

    byte[] fieldName() {
        return field.name();
    }

    @Nullable DocumentNode parent() {
        return parent;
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
        return parent == null;
    }

    /** The name that a member of an object has there, in UTF-8. */
    public byte[] memberName() {
        return DocumentNames.part(field.name());
    }

    /** The content of a string, or the text of a number, {@code true}, {@code false} or {@code null}. */
    public byte[] text() {
        return switch (kind()) {
            case NUMBER -> content.sum() == null ? DocumentText.content(text)
                    : JsonNumbers.sumText(DocumentText.content(text), Objects.requireNonNull(number()));
            case TRUE -> Json.TRUE.text();
            case FALSE -> Json.FALSE.text();
            case NULL -> Json.NULL.text();
            default -> DocumentText.content(text);
        };
    }

    /** The length of a string in bytes, or about that of a number. */
    public int textLength() {
        return text.length - DocumentText.contentOffset(text);
    }

    /** About how many bytes its name and its text have, without its parts. */
    public int ownBytes() {
        return field.name().length + text.length + Long.BYTES;
    }

    /** The exact number; null if it has more digits than can be added up. */
    public @Nullable BigDecimal number() {
        return kind() == JsonKind.NUMBER ? DocumentText.total(DocumentText.content(text), content.sum()) : null;
    }

    /** About how much memory the value takes. */
    public long weightBytes() {
        long sum = ownBytes();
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

    /** Whether it is an object that several nodes may have created, which has {@link Anchors}. */
    boolean isShared() {
        return kind() == JsonKind.OBJECT && DocumentNames.isShared(field.name(), id());
    }

    Anchors anchors() {
        Anchors known = anchors;
        if (known == null) {
            known = isShared() ? Anchors.of(fields, field, id()) : Anchors.INTACT;
            anchors = known;
        }
        return known;
    }

    /** How many members or elements there are; 0 for other values. */
    public int size() {
        return !Json.isContainer(kind()) ? 0 : anchors().areIntact() ? range().end - range().first : children().size();
    }

    private Range range() {
        Range known = range;
        if (known == null) {
            byte[] id = id();
            known = new Range(fields.rank(id), fields.rank(DocumentNames.behind(id)));
            range = known;
        }
        return known;
    }

    /** The member of an object with this name, in UTF-8; null if there is none. */
    public @Nullable DocumentNode member(byte[] wanted) {
        return kind() == JsonKind.OBJECT ? of(fields, DocumentNames.name(id(), wanted), this) : null;
    }

    /** The element of an array at an index; null if there is none. */
    public @Nullable DocumentNode element(int index) {
        if (kind() != JsonKind.ARRAY || index < 0) {
            return null;
        }
        return index < size() ? child(fields.get(range().first + index)) : null;
    }

    /** The members of an object or the elements of an array, in their order. */
    public List<DocumentNode> children() {
        if (!Json.isContainer(kind()) || depth >= Json.MAX_DEPTH) {
            // Nobody writes a deeper document.
            return List.of();
        }
        int first = range().first;
        int last = range().end;
        if (kind() == JsonKind.ARRAY && last - first > MAX_LISTED) {
            return new Children(last - first, index -> child(fields.get(first + index)));
        }
        return kind() == JsonKind.ARRAY ? listed(first, last) : last - first > MAX_LISTED ? manyMembers(first, last) : inOrder(listed(first, last));
    }

    private List<DocumentNode> listed(int first, int last) {
        List<DocumentNode> children = new ArrayList<>(last - first);
        fields.visit(first, last, found -> {
            Field visible = anchors().withoutOrphans(found);
            if (visible != null) {
                children.add(child(visible));
            }
        });
        return children;
    }

    /** Members with equal places keep the order of their names. */
    private static List<DocumentNode> inOrder(List<DocumentNode> members) {
        members.sort(Comparator.comparing(DocumentNode::place));
        return members;
    }

    private List<DocumentNode> manyMembers(int first, int last) {
        List<PlacedMember> placed = new ArrayList<>(last - first);
        for (int i = first; i < last; i++) {
            Field visible = anchors().withoutOrphans(fields.get(i));
            if (visible != null) {
                placed.add(new PlacedMember(child(visible).place(), i));
            }
        }
        placed.sort(Comparator.comparing(PlacedMember::place));
        int[] indexes = placed.stream().mapToInt(PlacedMember::index).toArray();
        return new Children(indexes.length, index -> child(Objects.requireNonNull(anchors().withoutOrphans(fields.get(indexes[index])))));
    }

    private DocumentNode child(Field visible) {
        return new DocumentNode(fields, visible, this);
    }

    /** @param index of its field */
    private record PlacedMember(Place place, int index) {}

    private static final class Children extends AbstractList<DocumentNode> implements RandomAccess {

        private final int size;
        private final IntFunction<DocumentNode> child;

        Children(int size, IntFunction<DocumentNode> child) {
            this.size = size;
            this.child = child;
        }

        @Override
        public DocumentNode get(int index) {
            return child.apply(Objects.checkIndex(index, size));
        }

        @Override
        public int size() {
            return size;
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

    /** Whether it is {@linkplain Json#isSame the same} as a value. That takes time by the size of the smaller one. */
    public boolean isSame(Json value) {
        if (kind() != value.kind() || size() != value.size()) {
            return false;
        }
        for (int i = 0; i < value.elements().size(); i++) {
            if (!Objects.requireNonNull(element(i)).isSame(value.elements().get(i))) {
                return false;
            }
        }
        for (Json.Member wanted : value.members()) {
            DocumentNode member = member(wanted.name());
            if (member == null || !member.isSame(wanted.value())) {
                return false;
            }
        }
        return Json.isContainer(kind()) || (kind() != JsonKind.TEXT || textLength() == value.text().length) && value().isSame(value);
    }

    /** The value as JSON, without spaces. */
    public byte[] json() {
        return JsonWriter.whole(this::writeTo);
    }

    /** Writes the value as JSON, without spaces. */
    public void writeTo(JsonWriter out) {
        out.countValue();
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
            case TEXT -> out.jsonString(text, DocumentText.contentOffset(text));
            default -> out.raw(text());
        }
    }
}
