package io.grapevine.types;

import io.grapevine.types.Cell.Sum;
import io.grapevine.types.jsonpath.JsonKind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The text of a document's field.
 *
 * <pre>
 * text     head, [since], [place], content, or with a sum: head, [since], [place], sum, content
 * sum      setter, timestamp, count, slot…                  as in {@link Cell.Sum}
 * slot     writer, since, timestamp of the last change, number
 * </pre>
 *
 * <p>The head says the {@link JsonKind}, and what follows. Members of an object are shown in the order of {@code since}, the timestamp at which they came to it, and
 * then of their places in that write. Without it, they came with the write that made the text. The content is that of a string or a number, or the id of an array or
 * an object. A number that was incremented has the sum in its text, because streams have none in their cells: see {@link DocumentNames}. A hidden field,
 * which is no value of the document, is a {@code null} with content.
 */
final class DocumentText {

    private static final int KIND = 7;
    private static final int HAS_PLACE = 8;
    private static final int HAS_SINCE = 16;
    private static final int HAS_SUM = 32;
    private static final byte[] NOTHING = {};
    /** By the number that stands for them. */
    private static final List<JsonKind> KINDS =
            List.of(JsonKind.NULL, JsonKind.FALSE, JsonKind.TRUE, JsonKind.NUMBER, JsonKind.TEXT, JsonKind.ARRAY, JsonKind.OBJECT);

    private DocumentText() {}

    /** Where a member stands in its object. */
    record Place(long since, int number) implements Comparable<Place> {

        /** Of what is no member. */
        static final Place NONE = new Place(0, -1);

        /** A member that comes with the write. */
        static Place now(int number) {
            return new Place(0, number);
        }

        boolean isMember() {
            return number >= 0;
        }

        @Override
        public int compareTo(Place other) {
            return since != other.since ? Long.compare(since, other.since) : Integer.compare(number, other.number);
        }
    }

    // ---- writing

    /** @param id of the array or object, if it is one */
    static byte[] of(Json value, byte[] id, Place place) {
        JsonKind kind = value.kind();
        return of(kind, place, Json.isContainer(kind) ? id : kind == JsonKind.TEXT || kind == JsonKind.NUMBER ? value.text() : NOTHING, 0, NOTHING);
    }

    static byte[] ofContainer(JsonKind kind, byte[] id, Place place) {
        return of(kind, place, id, 0, NOTHING);
    }

    /** The text of a string or a number without a sum, with more content at its end. */
    static byte[] appended(byte[] text, Place place, byte[] more) {
        return of(kind(text), place, text, contentOffset(text), more);
    }

    /** @param content at least one byte */
    static byte[] hidden(byte[] content) {
        return of(JsonKind.NULL, Place.NONE, content, 0, NOTHING);
    }

    /** The content is that of an array from an index on, and then more. */
    private static byte[] of(JsonKind kind, Place place, byte[] content, int from, byte[] more) {
        int placeBytes = place.isMember() ? (Integer.SIZE - Integer.numberOfLeadingZeros(place.number | 1) + 6) / 7 : 0;
        byte[] text = new byte[1 + (place.since == 0 ? 0 : Long.BYTES) + placeBytes + content.length - from + more.length];
        text[0] = (byte) (KINDS.indexOf(kind) | (place.isMember() ? HAS_PLACE : 0) | (place.since == 0 ? 0 : HAS_SINCE));
        int at = 1;
        if (place.since != 0) {
            GrowingBytes.FIXED_64.set(text, at, place.since);
            at += Long.BYTES;
        }
        for (int i = 0; i < placeBytes; i++) {
            text[at++] = (byte) (place.number >>> 7 * i & 0x7f | (i < placeBytes - 1 ? 0x80 : 0));
        }
        System.arraycopy(content, from, text, at, content.length - from);
        System.arraycopy(more, 0, text, text.length - more.length, more.length);
        return text;
    }

    /** @param number of a {@link #logical} cell, with a sum */
    static byte[] withSum(byte[] number, Sum sum) {
        int content = contentOffset(number);
        ValueWriter out = new ValueWriter(Writers.NONE, 64 + number.length);
        out.u8(number[0] | HAS_SUM);
        out.raw(number, 1, content);
        writer(out, Objects.requireNonNull(sum.setter()), sum.setAt());
        out.varint(sum.slots().size());
        for (Slot slot : sum.slots()) {
            writer(out, slot.writer(), slot.since());
            out.distance(slot.since(), slot.timestamp());
            out.number(slot.sum());
        }
        out.raw(number, content, number.length);
        return out.bytes();
    }

    private static void writer(ValueWriter out, Writer writer, long timestamp) {
        out.fixed64(writer.since());
        out.fixed64(writer.run());
        out.distance(writer.since(), timestamp);
    }

    // ---- reading

    /** What readers see of a field, and the next write starts from: a text without a sum, and the sum beside it. */
    static Cell content(Field field) {
        if (field.hasOneCell()) {
            return logical(field.newest());
        }
        return Cell.combined(field.cells().stream().map(DocumentText::logical).toList());
    }

    private static Cell logical(Cell cell) {
        byte[] text = Objects.requireNonNull(cell.text());
        if ((text[0] & HAS_SUM) == 0) {
            return cell;
        }
        try {
            return logical(cell, text);
        } catch (InvalidValueException e) {
            // It was checked when it came here.
            throw new IllegalStateException(e);
        }
    }

    private static Cell logical(Cell cell, byte[] text) throws InvalidValueException {
        ValueReader in = new ValueReader(text);
        skipPlace(in);
        int place = in.position();
        Writer setter = new Writer(in.fixed64(), in.fixed64());
        long setAt = in.after(setter.since());
        int count = in.readSlotCount();
        List<Slot> slots = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            Writer writer = new Writer(in.fixed64(), in.fixed64());
            long since = in.after(writer.since());
            slots.add(new Slot(writer, since, in.after(since), in.number()));
        }
        byte[] number = Arrays.copyOf(text, place + text.length - in.position());
        number[0] &= ~HAS_SUM;
        System.arraycopy(text, in.position(), number, place, number.length - place);
        return new Cell(cell.writer(), cell.timestamp(), number, new Sum(setter, setAt, List.copyOf(slots)));
    }

    /** Reads the head, and where a member stands. */
    private static int skipPlace(ValueReader in) throws InvalidValueException {
        int head = in.u8();
        if ((head & HAS_SINCE) != 0) {
            in.fixed64();
        }
        if ((head & HAS_PLACE) != 0) {
            in.varint(0, Integer.MAX_VALUE);
        }
        return head;
    }

    static JsonKind kind(byte[] text) {
        return KINDS.get(text[0] & KIND);
    }

    static boolean isHidden(byte[] text) {
        return kind(text) == JsonKind.NULL && contentOffset(text) < text.length;
    }

    static boolean isMember(byte[] text) {
        return (text[0] & HAS_PLACE) != 0;
    }

    /** @param setAt when the text was written */
    static Place place(byte[] text, long setAt) {
        if (!isMember(text)) {
            return Place.NONE;
        }
        ByteCursor in = new ByteCursor(text, 1);
        long since = (text[0] & HAS_SINCE) == 0 ? setAt : in.fixed64();
        return new Place(since, (int) in.varint());
    }

    /** Of a text without a sum. */
    static byte[] content(byte[] text) {
        return Arrays.copyOfRange(text, contentOffset(text), text.length);
    }

    /** Where the content of a text without a sum begins. */
    static int contentOffset(byte[] text) {
        int at = 1 + ((text[0] & HAS_SINCE) == 0 ? 0 : Long.BYTES);
        if (isMember(text)) {
            while (text[at++] < 0) {
                // The number goes on.
            }
        }
        return at;
    }

    /** The exact value of a number; null if it has more digits than can be added up. */
    static @Nullable BigDecimal total(byte[] digits, @Nullable Sum sum) {
        return new Cell(new Writer(0, 0), 0, digits, sum).total();
    }

    /** Whether a document can have a field with this name and text. */
    static boolean accepts(byte[] name, byte @Nullable [] text) {
        if (!DocumentNames.isName(name) || text == null) {
            return false;
        }
        try {
            ValueReader in = new ValueReader(text);
            int head = skipPlace(in);
            boolean fits = head < 2 * HAS_SUM && (head & KIND) < KINDS.size();
            if (fits && (head & HAS_SUM) != 0) {
                Cell number = logical(new Cell(new Writer(0, 0), 0, text, null), text);
                Sum sum = Objects.requireNonNull(number.sum());
                return (head & KIND) == KINDS.indexOf(JsonKind.NUMBER) && !sum.slots().isEmpty() && total(content(Objects.requireNonNull(number.text())), sum) != null;
            }
            return fits && (!Json.isContainer(kind(text)) || DocumentNames.isId(content(text)));
        } catch (InvalidValueException e) {
            return false;
        }
    }
}
