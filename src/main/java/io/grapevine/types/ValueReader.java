package io.grapevine.types;

import io.grapevine.base.Slice;
import io.grapevine.types.Cell.Sum;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads what {@link ValueWriter} wrote. Each value has only one encoding, and all others are refused. */
final class ValueReader extends CheckedCursor {

    /** The shortest encodings of a writer after the first one, a field and a slot. They limit what a count can make this class allocate. */
    private static final int WRITER_BYTES = 10;
    private static final int FIELD_BYTES = 2;
    private static final int SLOT_BYTES = 5;
    /** The longest sum of a slot: far more than {@link Decimals} lets anybody add up. */
    private static final int MAX_NUMBER_BYTES = 320;

    private static final TypedValue.Type[] TYPES = TypedValue.Type.values();

    private Writers writers = Writers.NONE;
    private boolean hasDeadlines;
    /** Which write the last cell belongs to: the place of its writer in the list, and the timestamp. */
    private int cellWriter = -1;
    private long cellTimestamp;
    private @Nullable Cell previous;

    ValueReader(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    /** @param end the index after the last byte of the value */
    ValueReader(byte[] bytes, int position, int end) {
        super(bytes, position, end);
    }

    /** Begins with another value, so that this object can be used again. */
    void restart(byte[] other, int from, int to) {
        moveTo(other, from, to);
        writers = Writers.NONE;
        hasDeadlines = false;
        rewind(from);
    }

    TypedValue read() throws InvalidValueException {
        TypedValue.Type type = readType();
        Writers written = readWriters();
        Fields fields = new Fields(written, fields(type));
        if (!isAtEnd()) {
            throw malformed("bytes after the last field");
        }
        TypedValue value = TypedValue.of(type, fields);
        if (value instanceof HashValue hash && hash.hasDeadlines() != hasDeadlines) {
            throw malformed("a hash with the wrong type");
        }
        return value;
    }

    /** Whether {@link #readType} has found a hash whose fields have deadlines. */
    boolean hasDeadlines() {
        return hasDeadlines;
    }

    // ---- for those who need a part of a value: in this order

    TypedValue.Type readType() throws InvalidValueException {
        int code = u8();
        if (code == ValueWriter.HASH_WITH_DEADLINES) {
            hasDeadlines = true;
            return TypedValue.Type.HASH;
        }
        for (TypedValue.Type type : TYPES) {
            if (type.code() == code) {
                return type;
            }
        }
        throw malformed("an unknown type");
    }

    /** Reads which writes the value contains. */
    Writers readWriters() throws InvalidValueException {
        writers = writers();
        return writers;
    }

    /** As {@link #readWriters}, for those who have forgotten the list before they read the next value. Most values have one writer, and need no object for it. */
    Writers readWriters(OnlyWriter reused) throws InvalidValueException {
        int before = position;
        if (count(WRITER_BYTES) != 1) {
            position = before;
            return readWriters();
        }
        long since = fixed64();
        long run = fixed64();
        writers = reused.set(since, run, lastWrite(since));
        return writers;
    }

    int readFieldCount() throws InvalidValueException {
        return count(FIELD_BYTES);
    }

    byte[] readName() throws InvalidValueException {
        return text();
    }

    int readSlotCount() throws InvalidValueException {
        return count(SLOT_BYTES);
    }

    /** Goes back to the first field, or to the beginning. */
    void rewind(int firstField) {
        position = firstField;
        cellWriter = -1;
        cellTimestamp = 0;
        previous = null;
    }

    /** Compares the name of the next field with another one, without reading it. */
    int compareName(Slice name) throws InvalidValueException {
        int before = position;
        int length = count(1);
        int order = Arrays.compareUnsigned(bytes, position, position + length, name.array(), name.from(), name.to());
        position = before;
        return order;
    }

    /** Goes to the first field whose name does not come before this one. Returns how many it has skipped. */
    int skipFieldsBefore(Slice name, int count) throws InvalidValueException {
        int skipped = 0;
        while (skipped < count && compareName(name) < 0) {
            skipField();
            skipped++;
        }
        return skipped;
    }

    void skipFields(int count) throws InvalidValueException {
        for (int i = 0; i < count; i++) {
            skipField();
        }
    }

    /** Copies the next fields without decoding them. */
    void copyFields(int count, ValueWriter to) throws InvalidValueException {
        for (int i = 0; i < count; i++) {
            copyField(to);
        }
    }

    private void copyField(ValueWriter to) throws InvalidValueException {
        int name = position;
        skipText();
        to.raw(bytes, name, position);
        int head;
        do {
            head = u8();
            cellId(head);
            int content = position;
            skipContent(head);
            to.cellId(head, cellWriter, cellTimestamp);
            to.raw(bytes, content, position);
        } while ((head & ValueWriter.MORE) != 0);
    }

    void skipField() throws InvalidValueException {
        skipText();
        int head;
        do {
            head = u8();
            cellId(head);
            skipContent(head);
        } while ((head & ValueWriter.MORE) != 0);
    }

    void skipCellText(int head) throws InvalidValueException {
        if ((head & ValueWriter.TEXT_KIND) == ValueWriter.INTEGER) {
            varint();
        } else if ((head & ValueWriter.TEXT_KIND) != 0) {
            skipText();
        }
    }

    private void skipContent(int head) throws InvalidValueException {
        skipCellText(head);
        if ((head & ValueWriter.SUM) != 0) {
            if (varint() != 0) {
                skipTimestamp();
            }
            for (int slots = count(SLOT_BYTES); slots > 0; slots--) {
                varint();
                skipTimestamp();
                skipTimestamp();
                skipNumber();
            }
        }
    }

    void skipNumber() throws InvalidValueException {
        if ((varint() & 1) == 0) {
            varint();
        } else {
            skipText();
        }
    }

    void skipTimestamp() throws InvalidValueException {
        if ((varint() & 1) != 0) {
            varint();
        }
    }

    Field readField(TypedValue.Type type) throws InvalidValueException {
        byte[] name = text();
        int head = u8();
        Cell cell = cell(type, head);
        if ((head & ValueWriter.MORE) == 0) {
            return Field.of(name, cell);
        }
        List<Cell> cells = new ArrayList<>();
        cells.add(cell);
        while ((head & ValueWriter.MORE) != 0) {
            head = u8();
            Cell next = cell(type, head);
            if (Cell.NEWEST_FIRST.compare(cell, next) >= 0) {
                throw malformed("cells out of order");
            }
            cells.add(next);
            cell = next;
        }
        return Field.of(name, cells);
    }

    private Writers writers() throws InvalidValueException {
        int count = count(WRITER_BYTES);
        Writer[] ids = new Writer[count];
        long[] last = new long[count];
        for (int i = 0; i < count; i++) {
            long since = i == 0 ? fixed64() : after(ids[i - 1].since());
            ids[i] = new Writer(since, fixed64());
            last[i] = lastWrite(since);
            if (i > 0 && ids[i - 1].compareTo(ids[i]) >= 0) {
                throw malformed("writers out of order");
            }
        }
        return new Writers(ids, last);
    }

    private long lastWrite(long since) throws InvalidValueException {
        long last = after(since);
        if (since < 1 || last > Write.MAX_TIMESTAMP) {
            throw malformed("a writer with a timestamp out of range");
        }
        return last;
    }

    private @Nullable Tree<Field> fields(TypedValue.Type type) throws InvalidValueException {
        int count = count(FIELD_BYTES);
        if (type == TypedValue.Type.COUNTER && (count > 1 || count == 1 && bytes[position] != 0)) {
            throw malformed("a counter with fields");
        }
        return Tree.of(count, new Tree.Source<Field, InvalidValueException>() {
            private @Nullable Field before;

            @Override
            public Field next() throws InvalidValueException {
                Field field = readField(type);
                if (before != null && before.compareTo(field) >= 0) {
                    throw malformed("fields out of order");
                }
                if (type == TypedValue.Type.STREAM && !StreamValue.accepts(field)) {
                    throw malformed("a field that a stream cannot have");
                }
                if (type == TypedValue.Type.HYPERLOGLOG && !HyperLogLogValue.accepts(field)) {
                    throw malformed("a field that a HyperLogLog cannot have");
                }
                before = field;
                return field;
            }
        });
    }

    private Cell cell(TypedValue.Type type, int head) throws InvalidValueException {
        cellId(head);
        byte[] text = textOf(head);
        Sum sum = (head & ValueWriter.SUM) == 0 ? null : sum(cellTimestamp);
        if (head > (ValueWriter.MORE | ValueWriter.SAME_WRITE | ValueWriter.SUM | ValueWriter.TEXT_KIND) || !isValid(type, text, sum)) {
            throw malformed("a cell that a " + type + " cannot have");
        }
        // Elements of a set that were added together share one cell.
        boolean isShared = type == TypedValue.Type.SET && (head & ValueWriter.SAME_WRITE) != 0;
        Cell before = previous;
        Cell cell = isShared && before != null ? before : new Cell(writers.id(cellWriter), cellTimestamp, text, sum);
        previous = cell;
        return cell;
    }

    /** Reads which write a cell belongs to. Returns the timestamp. */
    long cellId(int head) throws InvalidValueException {
        if ((head & ValueWriter.SAME_WRITE) != 0) {
            if (cellWriter < 0) {
                throw malformed("the first cell refers to one before it");
            }
            return cellTimestamp;
        }
        int writer = writer();
        long timestamp = before(writers.last(writer), writers.since(writer));
        if (timestamp == cellTimestamp && writer == cellWriter) {
            throw malformed("a write that is named twice");
        }
        cellWriter = writer;
        cellTimestamp = timestamp;
        return timestamp;
    }

    private static boolean isValid(TypedValue.Type type, byte @Nullable [] text, @Nullable Sum sum) {
        if (sum != null) {
            boolean isNumber = text == null || Decimals.decimal(text) != null;
            return type != TypedValue.Type.SET && type != TypedValue.Type.LIST && isNumber && (text == null) == (sum.setter() == null);
        }
        return switch (type) {
            case SET -> text == null;
            case HASH, LIST, STREAM, HYPERLOGLOG, DOCUMENT, BLOOM -> text != null;
            case SORTED_SET -> Scores.isScore(text);
            case COUNTER -> text != null && Decimals.decimal(text) != null;
            case UNKNOWN -> false;
        };
    }

    private byte @Nullable [] textOf(int head) throws InvalidValueException {
        return switch (head & ValueWriter.TEXT_KIND) {
            case 0 -> null;
            case ValueWriter.TEXT -> {
                byte[] text = text();
                if (ValueWriter.integer(text) != null) {
                    throw malformed("an integer that is written as a text");
                }
                yield text;
            }
            case ValueWriter.INTEGER -> Long.toString(signed()).getBytes(StandardCharsets.ISO_8859_1);
            default -> throw malformed("an unknown kind of text");
        };
    }

    private Sum sum(long timestamp) throws InvalidValueException {
        int place = (int) varint(0, writers.size());
        Writer setter = place == 0 ? null : writers.id(place - 1);
        long setAt = setter == null ? 0 : before(timestamp, setter.since());
        if (setter != null && setAt > writers.last(place - 1)) {
            throw malformed("a text that was set after its writer's last write");
        }
        int count = count(SLOT_BYTES);
        List<Slot> slots = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            int index = writer();
            Writer writer = writers.id(index);
            long changed = before(timestamp, writer.since());
            Slot slot = new Slot(writer, before(changed, writer.since()), changed, number());
            if (changed > writers.last(index) || i > 0 && Slot.BY_ID.compare(slots.get(i - 1), slot) >= 0) {
                throw malformed("slots out of order, or newer than their writer's last write");
            }
            slots.add(slot);
        }
        if (count == 0) {
            throw malformed("a sum without slots");
        }
        return new Sum(setter, setAt, List.copyOf(slots));
    }

    BigDecimal number() throws InvalidValueException {
        long head = varint(0, 2L * Decimals.MAX_PLACES + 1);
        int scale = (int) (head >>> 1);
        BigDecimal number;
        if ((head & 1) == 0) {
            number = BigDecimal.valueOf(signed(), scale);
        } else {
            byte[] digits = text();
            if (digits.length <= Long.BYTES || digits.length > MAX_NUMBER_BYTES || !Arrays.equals(digits, new BigInteger(digits).toByteArray())) {
                throw malformed("a number in a longer form than necessary");
            }
            number = new BigDecimal(new BigInteger(digits), scale);
        }
        if (Decimals.stripped(number).scale() != scale) {
            throw malformed("a number with zeros at its end");
        }
        return number;
    }

    int writer() throws InvalidValueException {
        return (int) varint(0, writers.size() - 1L);
    }

    /** Reads a timestamp that is not below the known one. */
    long after(long known) throws InvalidValueException {
        long millis = varint(0, Write.MAX_TIMESTAMP >>> ValueWriter.COUNTER_BITS - 1);
        return timestamp(known, (known >>> ValueWriter.COUNTER_BITS) + (millis >>> 1), millis, known, Long.MAX_VALUE);
    }

    /** Reads a timestamp that is not above the known one, and at least {@code least}. */
    long before(long known, long least) throws InvalidValueException {
        long millis = varint(0, Write.MAX_TIMESTAMP >>> ValueWriter.COUNTER_BITS - 1);
        return timestamp(known, (known >>> ValueWriter.COUNTER_BITS) - (millis >>> 1), millis, least, known);
    }

    private long timestamp(long known, long millis, long head, long least, long most) throws InvalidValueException {
        long counter = known & ValueWriter.COUNTER_MASK;
        if ((head & 1) != 0) {
            long other = varint(0, ValueWriter.COUNTER_MASK);
            if (other == counter) {
                throw malformed("a counter that is written twice");
            }
            counter = other;
        }
        long timestamp = (millis << ValueWriter.COUNTER_BITS) + counter;
        if (millis < 0 || timestamp < least || timestamp > most) {
            throw malformed("a timestamp out of range");
        }
        return timestamp;
    }
}
