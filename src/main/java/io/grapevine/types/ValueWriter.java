package io.grapevine.types;

import io.grapevine.base.Slice;
import io.grapevine.types.Cell.Sum;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a value. Equal values have equal bytes.
 *
 * <pre>
 * value    type, count, writer…, count, field…
 * writer   since, run (8 bytes), last write
 * field    length, name, cell…
 * cell     head, [writer, timestamp], [text], [sum]
 * sum      writer of the text or 0, [its timestamp], count, slot…
 * slot     writer, timestamp of the last change, since, number
 * </pre>
 *
 * <p>Numbers are LEB128. Writers are named by their place in the list. A timestamp is written as the distance from one that
 * the reader knows already, see {@link #distance}.
 */
final class ValueWriter extends GrowingBytes {

    /** The code for the type of a hash whose fields have deadlines. Only {@link #write} makes it. */
    static final int HASH_WITH_DEADLINES = 8;

    /** The cell has a text. */
    static final int TEXT = 1;
    /** The cell has a text, which is an integer and written as such. */
    static final int INTEGER = 2;
    /** The two bits for one of these, or 0. */
    static final int TEXT_KIND = 3;
    /** The cell has slots. */
    static final int SUM = 4;
    /** The cell belongs to the same write as the one before it. */
    static final int SAME_WRITE = 8;
    /** The field has one more cell. */
    static final int MORE = 16;

    /** What stands before the number of a slot if it is a {@code long}. */
    static final int LONG = 0;

    /** The bits of a timestamp that count within a millisecond. They are mostly 0. */
    static final int COUNTER_BITS = 16;
    static final long COUNTER_MASK = (1L << COUNTER_BITS) - 1;

    private static final int USUAL_BYTES = 128;
    private static final int PIECE_BYTES = 16 << 10;
    /** A text of more bytes is no integer of 64 bits. */
    static final int MAX_INTEGER_BYTES = 20;

    private Writers writers;
    /** The place of a writer whose last write is a later one than the list says; negative if there is none. */
    private int changedWriter = -1;
    private long lastOfChanged;
    /** Which write the last cell belongs to: the place of its writer in the list, and the timestamp. */
    private int cellWriter = -1;
    private long cellTimestamp;

    /** @param usualBytes the size of the value, if that is known roughly */
    ValueWriter(Writers writers, int usualBytes) {
        super(usualBytes);
        this.writers = writers;
    }

    /** Begins with another value, so that this object can be used again. */
    void restart(Writers ofValue) {
        restart(ofValue, -1, 0);
    }

    /**
     * As {@link #restart(Writers)}, after another write.
     *
     * @param writer the place of its writer in the list
     */
    void restart(Writers ofValue, int writer, long timestamp) {
        restart();
        writers = ofValue;
        changedWriter = writer;
        lastOfChanged = timestamp;
        cellWriter = -1;
        cellTimestamp = 0;
    }

    static byte[] write(TypedValue.Type type, Fields fields) {
        return new ValueWriter(fields.writers(), USUAL_BYTES).writeAll(type, fields);
    }

    /** Writes a value after a {@link #restart(Writers)} with its writers, and returns all that was written since. */
    byte[] writeAll(TypedValue.Type type, Fields fields) {
        int start = length();
        begin(type, fields.size());
        fields.visit(0, fields.size(), this::field);
        byte[] bytes = bytes();
        if (hasDeadlines(type, fields)) {
            bytes[start] = HASH_WITH_DEADLINES;
        }
        return bytes;
    }

    /** As {@link TypedValue#encodeInPieces}. */
    static void writeInPieces(TypedValue.Type type, Fields fields, ObjIntConsumer<byte[]> pieces) {
        ValueWriter out = new ValueWriter(fields.writers(), 2 * PIECE_BYTES);
        out.begin(hasDeadlines(type, fields) ? HASH_WITH_DEADLINES : type.code(), fields.size());
        fields.visit(0, fields.size(), field -> {
            out.field(field);
            if (out.length() >= PIECE_BYTES) {
                out.flushTo(pieces);
            }
        });
        out.flushTo(pieces);
    }

    private static boolean hasDeadlines(TypedValue.Type type, Fields fields) {
        return type == TypedValue.Type.HASH && new HashValue(fields).hasDeadlines();
    }

    /** Writes all that comes before the fields. */
    void begin(TypedValue.Type type, int fieldCount) {
        begin(type.code(), fieldCount);
    }

    private void begin(int typeCode, int fieldCount) {
        u8(typeCode);
        varint(writers.size());
        for (int i = 0; i < writers.size(); i++) {
            long since = writers.since(i);
            if (i == 0) {
                fixed64(since);
            } else {
                distance(writers.since(i - 1), since);
            }
            fixed64(writers.run(i));
            distance(since, last(i));
        }
        varint(fieldCount);
    }

    private long last(int writer) {
        return writer == changedWriter ? lastOfChanged : writers.last(writer);
    }

    /** Returns the number that this text writes, if it is the usual way to write it; null if not. */
    static @Nullable Long integer(byte[] text) {
        return integer(text, 0, text.length);
    }

    private static @Nullable Long integer(byte[] text, int from, int to) {
        int length = to - from;
        int first = length > 1 && text[from] == '-' ? from + 1 : from;
        if (length == 0 || length > MAX_INTEGER_BYTES || text[first] == '0' && length > 1) {
            return null;
        }
        // Negative, because the lowest number has no positive counterpart.
        long number = 0;
        for (int i = first; i < to; i++) {
            int digit = text[i] - '0';
            if (digit < 0 || digit > 9 || number < (Long.MIN_VALUE + digit) / 10) {
                return null;
            }
            number = 10 * number - digit;
        }
        if (first > from) {
            return number;
        }
        return number == Long.MIN_VALUE ? null : (Long) (-number);
    }

    void field(Field field) {
        storedText(field.storedName());
        List<Cell> cells = field.cells();
        for (int i = 0; i < cells.size(); i++) {
            cell(cells.get(i), i < cells.size() - 1);
        }
    }

    private void cell(Cell cell, boolean more) {
        Object text = cell.storedText();
        Long integer = text instanceof byte[] array ? integer(array) : null;
        Sum sum = cell.sum();
        int head = (text == null ? 0 : integer == null ? TEXT : INTEGER) | (sum == null ? 0 : SUM) | (more ? MORE : 0);
        cellId(head, writers.indexOf(cell.writer()), cell.timestamp());
        if (text != null) {
            text(text, integer);
        }
        if (sum != null) {
            sum(cell, sum);
        }
    }

    /**
     * Writes the only cell of a field, which has nothing but a text.
     *
     * @param writer the place of its writer in the list
     */
    void textCell(int writer, long timestamp, Slice text) {
        Long integer = integer(text.array(), text.from(), text.to());
        cellId(integer == null ? TEXT : INTEGER, writer, timestamp);
        if (integer != null) {
            signed(integer);
        } else {
            text(text);
        }
    }

    /** @param integer the number that the text writes; null if it has to be written as a text */
    private void text(Object text, @Nullable Long integer) {
        if (integer != null) {
            signed(integer);
        } else {
            storedText(text);
        }
    }

    /**
     * Writes the beginning of a cell.
     *
     * @param head without regard to {@link #SAME_WRITE}
     * @param writer the place of its writer in the list
     */
    void cellId(int head, int writer, long timestamp) {
        if (writer == cellWriter && timestamp == cellTimestamp) {
            u8(head | SAME_WRITE);
            return;
        }
        u8(head & ~SAME_WRITE);
        varint(writer);
        distance(last(writer), timestamp);
        cellWriter = writer;
        cellTimestamp = timestamp;
    }

    private void sum(Cell cell, Sum sum) {
        Writer setter = sum.setter();
        varint(setter == null ? 0 : writers.indexOf(setter) + 1);
        if (setter != null) {
            distance(cell.timestamp(), sum.setAt());
        }
        varint(sum.slots().size());
        for (Slot slot : sum.slots()) {
            slot(writers.indexOf(slot.writer()), slot.timestamp(), slot.since());
            number(slot.sum());
        }
    }

    /**
     * Writes a slot of the last cell. Its number follows.
     *
     * @param writer the place of its writer in the list
     */
    void slot(int writer, long timestamp, long since) {
        varint(writer);
        distance(cellTimestamp, timestamp);
        distance(timestamp, since);
    }

    void number(long number) {
        varint(LONG);
        signed(number);
    }

    void number(BigDecimal number) {
        if (Decimals.isLong(number)) {
            // The usual case, without a BigInteger.
            number(number.longValue());
        } else if (number.unscaledValue().bitLength() < Long.SIZE) {
            varint(2L * number.scale());
            signed(number.unscaledValue().longValue());
        } else {
            varint(2L * number.scale() + 1);
            text(number.unscaledValue().toByteArray());
        }
    }

    /**
     * Writes a timestamp for a reader that knows another one, and which of the two is later: the milliseconds between them, with
     * a lower bit that says whether the counters differ, and if so, the counter.
     */
    void distance(long known, long timestamp) {
        long millis = Math.abs((timestamp >>> COUNTER_BITS) - (known >>> COUNTER_BITS));
        boolean differs = (timestamp & COUNTER_MASK) != (known & COUNTER_MASK);
        varint(millis << 1 | (differs ? 1 : 0));
        if (differs) {
            varint(timestamp & COUNTER_MASK);
        }
    }
}
