package io.grapevine.types;

import io.grapevine.base.ChunkedBytes;
import io.grapevine.base.ContentHash;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one write has left in a field: a text, a number that others may add to, or only the fact that the field is there.
 * Writer and timestamp identify the cell.
 *
 * <p>A number is a text that somebody has set, and slots with what each origin has added to it. The next write to the
 * field makes a cell that contains all of this one.
 */
final class Cell {

    static final Comparator<Cell> NEWEST_FIRST = Comparator.comparingLong(Cell::timestamp).thenComparing(Cell::writer).reversed();

    /** The text that was set last is the highest. */
    private static final Comparator<Cell> BY_TEXT =
            Comparator.comparingLong(Cell::setAt).thenComparing(Cell::setter, Comparator.nullsFirst(Comparator.naturalOrder()));

    private static final Comparator<Cell> BY_CONTENT = Comparator
            .<Cell, byte[]>comparing(Cell::text, Comparator.nullsFirst(Arrays::compare))
            .thenComparing(cell -> String.valueOf(cell.sum));

    private static final int SLOT_BYTES = 32;

    private final Writer writer;
    private final long timestamp;
    /** A {@linkplain ChunkedBytes stored} byte string. */
    private final @Nullable Object text;
    private final @Nullable Sum sum;

    /**
     * What was added to a number, and to which one.
     *
     * @param setter who has set the text that the slots count from; null if nobody has, and they count from 0
     * @param setAt the timestamp of that write; 0 if there is no setter
     * @param slots sorted by id; at least one
     */
    record Sum(@Nullable Writer setter, long setAt, List<Slot> slots) {

        private boolean isSameText(@Nullable Writer otherSetter, long otherSetAt) {
            return setAt == otherSetAt && Objects.equals(setter, otherSetter);
        }
    }

    /** Creates a cell. The text is shared, not copied, and must not be changed. */
    Cell(Writer writer, long timestamp, byte @Nullable [] text, @Nullable Sum sum) {
        this(text == null ? null : ChunkedBytes.store(text), writer, timestamp, sum);
    }

    private Cell(@Nullable Object text, Writer writer, long timestamp, @Nullable Sum sum) {
        this.writer = writer;
        this.timestamp = timestamp;
        this.text = text;
        this.sum = sum;
    }

    Writer writer() {
        return writer;
    }

    long timestamp() {
        return timestamp;
    }

    byte @Nullable [] text() {
        return text == null ? null : ChunkedBytes.array(text);
    }

    /** The text, for the methods of {@link ChunkedBytes}. */
    @Nullable Object storedText() {
        return text;
    }

    /** A cell of another write that shares this text, and has no sum. */
    Cell rewritten(Writer by, long at) {
        return new Cell(text, by, at, null);
    }

    @Nullable Sum sum() {
        return sum;
    }

    /** Who has set the text; null if nobody has. */
    @Nullable Writer setter() {
        return sum != null ? sum.setter() : text != null ? writer : null;
    }

    /** The timestamp of the write that has set the text; 0 if nobody has. */
    long setAt() {
        return sum != null ? sum.setAt() : text != null ? timestamp : 0;
    }

    /** The timestamp of the first write that is part of this cell. */
    long firstTimestamp() {
        return sum == null || sum.setter() != null ? setAt() : sum.slots().stream().mapToLong(Slot::since).min().orElse(0);
    }

    /** The number that text and slots add up to. Null if the text is not a number. */
    @Nullable BigDecimal total() {
        BigDecimal total = text == null ? BigDecimal.ZERO : Decimals.decimal(ChunkedBytes.array(text));
        if (total == null || sum == null) {
            return total;
        }
        for (Slot slot : sum.slots()) {
            total = total.add(slot.sum());
        }
        return Decimals.stripped(total);
    }

    boolean hasSameId(Cell other) {
        return timestamp == other.timestamp && writer.equals(other.writer);
    }

    /** Whether both are equal in all that they contain. */
    boolean isSame(Cell other) {
        return this == other || hasSameId(other) && ChunkedBytes.equal(text, other.text) && Objects.equals(sum, other.sum);
    }

    /** A hash over all that the cell contains. */
    long hash() {
        long hash = ContentHash.of(writer.since(), writer.run(), timestamp);
        if (text != null) {
            hash = hashWithText(hash, ContentHash.ofStored(text));
        }
        if (sum != null) {
            hash = ContentHash.of(hash, sum.setter() == null ? 0 : sum.setter().hash(sum.setAt()), 2);
            for (Slot slot : sum.slots()) {
                long number = ContentHash.of(slot.sum().unscaledValue().toByteArray());
                hash = ContentHash.of(hash, ContentHash.of(slot.writer().hash(slot.timestamp()), slot.since(), slot.sum().scale()), number);
            }
        }
        return hash;
    }

    /** The {@link #hash} of a cell with a text, out of that of the same cell without one. */
    static long hashWithText(long hash, long textHash) {
        return ContentHash.of(hash, textHash, 1);
    }

    /** The length of the text; 0 if it is so short that it may be encoded as an integer. */
    int textBytes() {
        return text == null || ChunkedBytes.length(text) <= ValueWriter.MAX_INTEGER_BYTES ? 0 : ChunkedBytes.length(text);
    }

    /** About how many bytes the cell takes in a {@link Leaf}. */
    int packedBytes() {
        return 8 + (text == null ? 0 : ChunkedBytes.length(text) + 2) + (sum == null ? 0 : 8 + SLOT_BYTES * sum.slots().size());
    }

    /**
     * Chooses between two versions of one cell. They differ only if two processes wrote under one origin, as after copying a
     * running machine; then all nodes have to choose the same.
     */
    static Cell sameOf(Cell one, Cell other) {
        return one.isSame(other) || BY_CONTENT.compare(one, other) >= 0 ? one : other;
    }

    /**
     * Combines cells that were written at the same time, for readers and for the next write. The text that was set last
     * counts, with all that was added to it. What was added to another text does not: its writer had not seen the last one.
     * Slots without a text come from a field that did not exist. They count if they began after the last text was set.
     * The same holds where one of the two texts was set by nobody, but is the {@linkplain EndedRuns sum of earlier slots}.
     *
     * @param cells of one field, newest first; at least one
     */
    static Cell combined(List<Cell> cells) {
        Cell newest = cells.get(0);
        if (cells.size() == 1) {
            return newest;
        }
        Cell last = Collections.max(cells, BY_TEXT);
        Writer setter = last.setter();
        long setAt = last.setAt();
        boolean isSum = EndedRuns.isSum(setter);
        TreeMap<Slot, Slot> slots = new TreeMap<>(Slot.BY_ID);
        for (Cell cell : cells) {
            Sum sum = cell.sum;
            if (sum == null) {
                continue;
            }
            boolean isSameText = sum.isSameText(setter, setAt);
            for (Slot slot : sum.slots()) {
                if (isSameText || (isSum || sum.setter() == null || EndedRuns.isSum(sum.setter())) && slot.since() > setAt) {
                    slots.merge(slot, slot, Slot::latest);
                }
            }
        }
        return slots.isEmpty() ? last : new Cell(last.text, newest.writer, newest.timestamp, new Sum(setter, setAt, List.copyOf(slots.values())));
    }
}
