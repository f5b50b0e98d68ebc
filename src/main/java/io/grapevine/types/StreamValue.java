package io.grapevine.types;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A log: entries in the order of their IDs. What several nodes add at the same time is all there. An entry of another node may arrive late, between
 * entries that are here already; those of one node arrive in their order.
 *
 * <p>Behind the entries stands what a stream knows besides them: its last ID, the highest that was removed by a client, and how many entries each
 * origin has added. So a stream exists as long as nobody removes it as a whole, even without entries. Behind that stand notes, with what consumer groups have read.
 */
public final class StreamValue extends TypedValue {

    public static final StreamValue EMPTY = new StreamValue(Fields.NONE);

    /** Above the first byte of each {@link StreamId#bytes}, and below that of all other fields. */
    private static final byte[] AFTER_ENTRIES = {Long.BYTES + 1};
    /** The ID that was the last one when its entry was removed, or that a client has set. */
    private static final byte[] LAST = {'l'};
    private static final byte[] REMOVED = {'r'};
    /** How many entries a writer has added. The id of the writer follows the letter. */
    private static final byte[] ADDED = {'a'};
    /** What the names of notes begin with: behind those of all other fields. */
    static final byte NOTE = 's';
    private static final int ADDED_BYTES = ADDED.length + 2 * Long.BYTES;

    /** Null until somebody needs it. Two threads may both build it, with the same result. */
    private @Nullable NoteIndex index;

    StreamValue(Fields fields) {
        super(fields);
    }

    /**
     * Creates a stream for a key that gets a new value. It has no history, so it cannot be merged with others. The last three parameters are those of {@link #set}.
     *
     * @param entries their contents by their IDs, as in {@link StreamEntry}
     */
    public static StreamValue of(SortedMap<StreamId, List<byte[]>> entries, StreamId last, StreamId lastRemoved, long added) {
        List<byte[]> ids = entries.keySet().stream().map(StreamId::bytes).toList();
        List<byte[]> contents = entries.values().stream().map(StreamEntry::pack).toList();
        return new StreamValue(Fields.NONE.setAll(Write.LATER, ids, contents)).set(Write.LATER, last, lastRemoved, added);
    }

    @Override
    public Type type() {
        return Type.STREAM;
    }

    @Override
    int hiddenCount() {
        return fields().size() - length();
    }

    @Override
    int firstHidden() {
        return length();
    }

    /** Only new entries count. Consumer groups write notes when they read, and have to be able to drain a stream that is full. */
    @Override
    public boolean hasGrownFrom(TypedValue before) {
        return !(before instanceof StreamValue stream && stream.last().equals(last())) && super.hasGrownFrom(before);
    }

    // ---- what is there

    /** The number of entries. */
    public int length() {
        return fields().rank(AFTER_ENTRIES);
    }

    /** How many entries have lower IDs. */
    public int place(StreamId id) {
        return fields().rank(id.bytes());
    }

    /** The ID of the entry at an index, which has to be there. */
    public StreamId idAt(int index) {
        return idOf(fields().get(index));
    }

    /** Whether there is an entry with this ID. */
    public boolean contains(StreamId id) {
        int place = place(id);
        return place < length() && idAt(place).equals(id);
    }

    /** Passes the entries from index {@code from} (included) to {@code to} (excluded) to the visitor. */
    public void visit(int from, int to, Consumer<StreamEntry> visitor) {
        fields().visit(from, Math.min(to, length()), field -> visitor.accept(
                new StreamEntry(idOf(field), Objects.requireNonNull(StreamEntry.unpack(Objects.requireNonNull(field.content().text()))))));
    }

    private static StreamId idOf(Field field) {
        return Objects.requireNonNull(StreamId.of(field.name()));
    }

    /** The highest ID that the stream has had, or that was set. The next one has to be above it. */
    public StreamId last() {
        StreamId noted = highest(LAST);
        int length = length();
        StreamId top = length == 0 ? StreamId.ZERO : idAt(length - 1);
        return noted.compareTo(top) > 0 ? noted : top;
    }

    /** The highest ID among entries that clients have removed one by one. */
    public StreamId lastRemoved() {
        return highest(REMOVED);
    }

    /** How many entries were ever added, by all nodes together. */
    public long added() {
        return fields().reduce(fields().rank(ADDED), fields().rank(LAST), 0L, (sum, field) -> sum + count(field.content()));
    }

    /** Whether the last write has removed single entries, and not only the oldest ones. */
    public boolean endsWithRemoval() {
        Cell content = fields().content(REMOVED);
        return content != null && content.timestamp() == timestamp();
    }

    /** Of IDs that were noted at the same time, the highest one counts. */
    private StreamId highest(byte[] name) {
        StreamId highest = StreamId.ZERO;
        Field field = fields().find(name);
        if (field != null) {
            for (Cell cell : field.cells()) {
                StreamId id = Objects.requireNonNull(StreamId.of(Objects.requireNonNull(cell.text())));
                highest = id.compareTo(highest) > 0 ? id : highest;
            }
        }
        return highest;
    }

    // ---- notes

    /** Passes the notes whose names begin with these bytes to the visitor, in the order of their names: each name, and its text. */
    public void visitNotes(byte[] beginning, BiConsumer<byte[], byte[]> visitor) {
        visitNotes(beginning, beginning, Integer.MAX_VALUE, visitor);
    }

    /** Passes at most so many of these notes, from the first one whose name is not below {@code from}. */
    public void visitNotes(byte[] beginning, byte[] from, int most, BiConsumer<byte[], byte[]> visitor) {
        int first = fields().rank(noteName(from));
        int end = fields().rank(behind(beginning));
        fields().visit(first, first + Math.min(most, end - first), field -> visitor.accept(
                Arrays.copyOfRange(field.name(), 1, field.name().length), Objects.requireNonNull(field.content().text())));
    }

    /** How many notes have names that begin with these bytes. */
    public int noteCount(byte[] beginning) {
        return fields().rank(behind(beginning)) - fields().rank(noteName(beginning));
    }

    /** The name of one of these notes. */
    public byte[] noteName(byte[] beginning, int place) {
        byte[] name = fields().get(fields().rank(noteName(beginning)) + place).name();
        return Arrays.copyOfRange(name, 1, name.length);
    }

    /** The text of a note; null if it is not there. */
    public byte @Nullable [] note(byte[] name) {
        Cell content = fields().content(noteName(name));
        return content == null ? null : content.text();
    }

    /**
     * The notes of one kind in another order. The first call takes time for all of them. From then on, changes keep a large index up to date.
     *
     * @param kind the first byte of their names
     * @param keyOf makes a unique key of the name and the text of a note. It has to be the same object in each call
     * @return the keys
     */
    public SetValue index(byte kind, BinaryOperator<byte[]> keyOf) {
        NoteIndex known = index;
        if (known == null || !known.isOf(kind, keyOf)) {
            known = NoteIndex.of(this, kind, keyOf);
            index = known;
        }
        return known.keys();
    }

    /** Writes notes. */
    public StreamValue withNotes(Write write, List<byte[]> names, List<byte[]> texts) {
        return names.isEmpty() ? this : with(fields().setAll(write, names.stream().map(StreamValue::noteName).toList(), texts));
    }

    /** Removes notes. */
    public StreamValue withoutNotes(Write write, List<byte[]> names) {
        Fields rest = fields();
        for (byte[] name : names) {
            rest = rest.remove(write, noteName(name));
        }
        return rest == fields() ? this : with(rest);
    }

    private static byte[] noteName(byte[] name) {
        return ByteBuffer.allocate(1 + name.length).put(NOTE).put(name).array();
    }

    /** Behind all names that begin with these bytes. */
    private static byte[] behind(byte[] beginning) {
        byte[] name = noteName(beginning);
        int last = name.length - 1;
        while (name[last] == -1) {
            last--;
        }
        name[last]++;
        return Arrays.copyOf(name, last + 1);
    }

    private static long count(@Nullable Cell content) {
        Long number = content == null ? null : ValueWriter.integer(Objects.requireNonNull(content.text()));
        return number == null ? 0 : number;
    }

    // ---- changes

    /** The ID that this node gives to the next entry; null if there is none above the last one. */
    public @Nullable StreamId nextId(Write write) {
        return last().next(write);
    }

    /** As {@link #nextId(Write)}, with given milliseconds. */
    public @Nullable StreamId nextId(Write write, long millis) {
        return last().next(write, millis);
    }

    /**
     * Adds an entry.
     *
     * @param id above {@link #last}
     * @param content as in {@link StreamEntry}
     */
    public StreamValue add(Write write, StreamId id, List<byte[]> content) {
        if (id.compareTo(last()) <= 0) {
            throw new IllegalArgumentException("the ID " + id + " is not above " + last() + ", the last one of the stream");
        }
        byte[] own = countOf(fields().writers().writer(write));
        Fields after = fields().set(write, id.bytes(), StreamEntry.pack(content));
        return with(after.set(write, own, text(1 + count(fields().content(own)))));
    }

    /** Removes those of the entries that are there. Returns the same object if there are none. */
    public StreamValue remove(Write write, List<StreamId> ids) {
        Fields rest = fields();
        StreamId highest = lastRemoved();
        for (StreamId id : ids) {
            Fields before = rest;
            rest = rest.remove(write, id.bytes());
            highest = rest != before && id.compareTo(highest) > 0 ? id : highest;
        }
        return rest == fields() ? this : keepingLast(write, rest.set(write, REMOVED, highest.bytes()));
    }

    /** Removes the oldest entries. */
    public StreamValue trim(Write write, int count) {
        List<byte[]> names = new ArrayList<>();
        fields().visit(0, Math.min(count, length()), field -> names.add(field.name()));
        Fields rest = fields();
        for (byte[] name : names) {
            rest = rest.remove(write, name);
        }
        return rest == fields() ? this : keepingLast(write, rest);
    }

    /** The last ID stays when its entry goes. */
    private StreamValue keepingLast(Write write, Fields rest) {
        StreamValue after = with(rest);
        StreamId last = last();
        return after.last().equals(last) ? after : after.with(rest.set(write, LAST, last.bytes()));
    }

    /**
     * Sets what {@link #last}, {@link #lastRemoved} and {@link #added} return.
     *
     * @param last not below that of the last entry
     */
    public StreamValue set(Write write, StreamId last, StreamId lastRemoved, long added) {
        Fields after = fields();
        List<byte[]> counts = new ArrayList<>();
        after.visit(after.rank(ADDED), after.rank(LAST), field -> counts.add(field.name()));
        for (byte[] count : counts) {
            after = after.remove(write, count);
        }
        after = after.set(write, countOf(after.writers().writer(write)), text(added));
        after = lastRemoved.equals(StreamId.ZERO) ? after.remove(write, REMOVED) : after.set(write, REMOVED, lastRemoved.bytes());
        return with(after.set(write, LAST, last.bytes()));
    }

    @Override
    StreamValue with(Fields changed) {
        NoteIndex known = index;
        StreamValue after = new StreamValue(changed);
        after.index = known == null ? null : known.changed(fields(), changed);
        return after;
    }

    @Override
    public StreamValue copy(Write write) {
        return new StreamValue(fields().copy(write)).set(write, last(), lastRemoved(), added());
    }

    private static byte[] countOf(Writer writer) {
        return ByteBuffer.allocate(ADDED_BYTES).put(ADDED).putLong(writer.since()).putLong(writer.run()).array();
    }

    private static byte[] text(long number) {
        return Long.toString(number).getBytes(StandardCharsets.ISO_8859_1);
    }

    // ---- for the reader

    /** Whether a stream can have this field. */
    static boolean accepts(Field field) {
        byte[] name = field.name();
        StreamId id = StreamId.of(name);
        boolean isId = Arrays.equals(name, LAST) || Arrays.equals(name, REMOVED);
        boolean isCount = name.length == ADDED_BYTES && name[0] == ADDED[0];
        boolean isNote = name.length > 1 && name[0] == NOTE;
        for (Cell cell : field.cells()) {
            byte[] text = cell.text();
            boolean fits = text != null && cell.sum() == null
                    && (id != null ? StreamEntry.unpack(text) != null : isId ? StreamId.of(text) != null : isNote || isCount && ValueWriter.integer(text) != null);
            if (!fits) {
                return false;
            }
        }
        return true;
    }
}
