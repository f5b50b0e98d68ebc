package io.grapevine.types;

import io.grapevine.base.ContentHash;
import io.grapevine.base.LargeValue;
import io.grapevine.base.ValueId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import java.util.function.LongBinaryOperator;
import java.util.function.ObjIntConsumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A value that several nodes can change at the same time, without losing a change. Each method that changes something returns
 * a new value.
 *
 * <p>{@link #join} merges two copies. It is commutative, associative and idempotent, and equal values have equal
 * {@linkplain #encode bytes}, whatever the order of merges was.
 *
 * <p>An empty value still knows what was removed from it. So a node that removes the last field has to keep the value, or a
 * change that another node makes at the same time brings removed fields back.
 */
public abstract sealed class TypedValue implements LargeValue permits BloomValue, CounterValue, DocumentValue, HashValue, HyperLogLogValue, ListValue, SetValue, SortedSetValue, StreamValue {

    /** The type of a value, with its code in the encoded form. */
    public enum Type {
        COUNTER(1),
        HASH(2),
        SET(3),
        SORTED_SET(4),
        LIST(5),
        STREAM(6),
        HYPERLOGLOG(7),
        /** Encoded as a stream without entries, so that nodes of the last release can apply changes to a large one. The map knows which it is. */
        DOCUMENT(6),
        /** Encoded as a hash, for the same reason. */
        BLOOM(2),
        /** A type that a later release has added. This one keeps such values and passes them on, but cannot read them. No value is written with its code. */
        UNKNOWN(-1);

        private final int code;

        Type(int code) {
            this.code = code;
        }

        /** Whether elements outlive a concurrent removal of the key. A value of another type ends as a whole. */
        public boolean isCollection() {
            return this == HASH || this == SET || this == SORTED_SET || this == LIST || this == STREAM;
        }

        /** Whether clients can add to the value or to its elements. */
        public boolean hasNumbers() {
            return this == COUNTER || this == HASH || this == SORTED_SET || this == DOCUMENT;
        }

        int code() {
            return code;
        }
    }

    /** A value with so many fields is a large one. Digests depend on it, so it never changes. */
    static final int LARGE_FIELDS = 128;

    /** A value with fewer fields is a large one if its names and texts have more bytes than this. So a value of at most this many encoded bytes is not. */
    public static final int LARGE_TEXT_BYTES = 1 << 20;

    /** A removal may add this much bookkeeping to a value, such as the last ID of a stream. */
    private static final int MAX_BOOKKEEPING_BYTES = 256;

    /** How many elements are looked at for an {@linkplain #estimate estimate}. */
    private static final int SAMPLES = 32;

    private final Fields fields;

    TypedValue(Fields fields) {
        this.fields = fields;
    }

    public abstract Type type();

    /** The number of fields or elements. */
    public int size() {
        return fields.size();
    }

    public final boolean isEmpty() {
        return size() == 0;
    }

    /** How many fields readers do not see. They stand together. */
    int hiddenCount() {
        return 0;
    }

    /** How many fields come before the hidden ones. */
    int firstHidden() {
        return 0;
    }

    /** The name of a field or an element, by its place in the order of names. */
    public final byte[] nameAt(int place) {
        return fields.get(place < firstHidden() ? place : place + hiddenCount()).name();
    }

    /** Counts the fields or elements whose names are not above this one. */
    public final int countUpTo(byte[] name) {
        int count = fields.rank(name) + (fields.contains(name) ? 1 : 0);
        return count <= firstHidden() ? count : Math.max(firstHidden(), count - hiddenCount());
    }

    /** Passes the names of all fields or elements to the visitor, in order. */
    public final void visitNames(Consumer<byte[]> visitor) {
        fields.visit(0, firstHidden(), field -> visitor.accept(field.name()));
        fields.visit(firstHidden() + hiddenCount(), fields.size(), field -> visitor.accept(field.name()));
    }

    /**
     * Estimates a sum over all elements, such as the length of a text with them, from a few of them and from what all weigh. It is exact if each element adds as
     * many bytes as it has, and a constant.
     *
     * @param added what an element adds, by its place in the order of names
     */
    public final long estimate(IntToLongFunction added) {
        int hidden = hiddenCount();
        int first = firstHidden();
        double shown = sample(fields.size() - hidden, place -> added.applyAsLong(place) - weightOf(place < first ? place : place + hidden));
        return fields.weightBytes() + Math.round(shown - sample(hidden, place -> weightOf(first + place)));
    }

    private static double sample(int count, IntToLongFunction function) {
        int looks = Math.min(count, SAMPLES);
        long sum = 0;
        for (int i = 0; i < looks; i++) {
            sum += function.applyAsLong((int) ((long) i * count / looks));
        }
        return looks == 0 ? 0 : (double) sum * count / looks;
    }

    private long weightOf(int place) {
        return fields.get(place).weightBytes();
    }

    /**
     * Reads what writes to these fields or elements will read of large values, so that the processor has it in its cache.
     *
     * @param values one for each name
     * @return a number that depends on what was read
     */
    public static long look(List<TypedValue> values, List<byte[]> names) {
        @SuppressWarnings({"unchecked", "rawtypes"})
        @Nullable Tree<Field>[] trees = new Tree[names.size()];
        List<Field> probes = new ArrayList<>(trees.length);
        for (int i = 0; i < trees.length; i++) {
            trees[i] = values.get(i).fields.tree();
            probes.add(Field.probe(names.get(i)));
        }
        return Tree.look(trees, probes);
    }

    /** The timestamp of the last write to a field or an element; 0 if there is none. */
    public final long writtenAt(byte[] name) {
        Cell content = fields.content(name);
        return content == null ? 0 : content.timestamp();
    }

    /**
     * Visits the name and the last write of each field or element that another version lacks, or has otherwise.
     *
     * @param before null to visit all
     */
    public final void visitWrittenSince(@Nullable TypedValue before, ObjLongConsumer<byte[]> visitor) {
        Tree.visitDifference(before == null ? null : before.fields.tree(), fields.tree(), (old, field) -> {
            if (field != null) {
                visitor.accept(field.name(), field.content().timestamp());
            }
            return true;
        });
    }

    /** The timestamp of the last write that the value contains; 0 if there is none. The next write needs a higher one. */
    public final long timestamp() {
        return fields.writers().latest();
    }

    /**
     * Whether the last write has added to a number.
     *
     * @param before the value before that write; null if there was none. Looks only at what differs from it.
     */
    public final boolean endsWithIncrement(@Nullable TypedValue before) {
        long latest = timestamp();
        return !Tree.visitDifference(before == null ? null : before.fields.tree(), fields.tree(),
                (old, field) -> field == null || field.content().timestamp() != latest || field.content().sum() == null);
    }

    /** Whether parts of the value have deadlines. Such a value has an encoded form that earlier releases refuse. */
    public boolean hasDeadlines() {
        return false;
    }

    /** What readers see at a time. */
    public TypedValue at(long unixMillis) {
        return this;
    }

    /** As {@link #hasDeadlines()}, for encoded bytes that begin at an index. */
    public static boolean hasDeadlines(byte[] bytes, int from) {
        return from < bytes.length && bytes[from] == ValueWriter.HASH_WITH_DEADLINES;
    }

    /** Whether the last write has given a part of the value a deadline. */
    public boolean endsWithDeadline() {
        return false;
    }

    /** Returns a value that contains the changes of both. The other one must have the same type. */
    public final TypedValue join(TypedValue other) {
        if (type() != other.type()) {
            throw new IllegalArgumentException("a " + type() + " cannot be merged with a " + other.type());
        }
        return joined(fields.join(other.fields), other);
    }

    /** Returns a value of this type with the merged fields. */
    TypedValue joined(Fields joined, TypedValue other) {
        return with(joined);
    }

    /** Returns the value without elements. It still knows which ones there were. */
    public final TypedValue cleared(Write write) {
        return with(fields.clear(write));
    }

    /** Returns this version as one of the given value. */
    public final TypedValue named(ValueId id) {
        return with(fields.with(ValueMarks.write(fields.writers(), id), List.of(), List.of()), List.of(), List.of());
    }

    /** The highest {@link ValueId#endedUntil} of the versions that this one was made of. */
    public final long endedUntil() {
        return ValueMarks.read(fields.writers(), true).endedUntil();
    }

    /** Whether this write has set the whole value, as a put does. */
    public boolean isReplacedBy(Write write) {
        return false;
    }

    /** Whether clients see something of this version in the value that it was merged into. */
    public final boolean showsIn(TypedValue merged) {
        if (isEmpty() || merged.isEmpty()) {
            return false;
        }
        // A stream exists also without an entry.
        int elementCount = type().isCollection() ? fields.size() - hiddenCount() : 0;
        return elementCount == 0 || IntStream.range(0, elementCount).anyMatch(place -> {
            Field shown = merged.fields.find(nameAt(place));
            return shown != null && shown.unseenBy(fields.writers()) != shown;
        });
    }

    /**
     * Returns an empty value that removes some of the elements of this one when the two are {@linkplain #join joined}; null if it would remove none.
     *
     * @param removedUntil gets the {@code since} and {@code run} of a {@linkplain WriterVisitor writer}, and returns the timestamp up to which its writes were removed; 0 if none was
     */
    public final @Nullable TypedValue tombstone(LongBinaryOperator removedUntil) {
        Writers removed = fields.writers().until(removedUntil);
        Fields tombstone = new Fields(removed, null);
        boolean removesNothing = removed.size() == 0 || fields.allMatch(0, fields.size(),
                field -> field.unseenBy(removed) == field && !RemovedAmounts.hasAny(type(), field, tombstone));
        return removesNothing ? null : of(type(), tombstone);
    }

    /**
     * Returns this value without the parts of its numbers that another version has removed; the same one if it has
     * none.
     */
    public final TypedValue withoutAmountsRemovedBy(TypedValue other, Supplier<Write> write) {
        Fields rest = type().hasNumbers() ? RemovedAmounts.remove(type(), fields, other.fields, write) : fields;
        return rest == fields ? this : with(rest);
    }

    /** Returns an empty value that removes all elements of this one when the two are {@linkplain #join joined}. */
    public final TypedValue tombstone() {
        return of(type(), new Fields(fields.writers(), null));
    }

    public final void visitWriters(WriterVisitor visitor) {
        ValueMarks.without(fields.writers()).visit(visitor);
    }

    /** Returns a new value with the same elements, for another key. Only this write has made it. */
    public TypedValue copy(Write write) {
        return of(type(), fields.copy(write));
    }

    /** Whether the map holds the value as it is, and not as bytes. All nodes agree on that, because it depends on the value only. */
    public final boolean isLarge() {
        return fields.size() >= LARGE_FIELDS || fields.textBytes() > LARGE_TEXT_BYTES;
    }

    /** Whether a write that has made this value out of another one has added data. Limits on the size of values apply only to such writes. */
    public boolean hasGrownFrom(TypedValue before) {
        long growth = fields.weightBytes() - before.fields.weightBytes();
        boolean hasFewerElements = fields.size() - hiddenCount() < before.fields.size() - before.hiddenCount();
        return growth > (hasFewerElements ? MAX_BOOKKEEPING_BYTES : 0);
    }

    @Override
    public final long contentHash() {
        return ContentHash.of(fields.hash(), type().code(), 0);
    }

    @Override
    public final long computedHash() {
        try {
            return decode(encode()).contentHash();
        } catch (InvalidValueException | RuntimeException e) {
            // What is no value any more has certainly changed.
            return ~contentHash();
        }
    }

    @Override
    public long weightBytes() {
        return fields.weightBytes() + writerBytes();
    }

    /** About how much memory a long list of writers takes, which is more than its encoded length. */
    public final long writerBytes() {
        return fields.writers().weightBytes();
    }

    @Override
    public final long unsharedBytes() {
        return fields.writers().unsharedBytes();
    }

    @Override
    public final long sharedBytes(LargeValue other) {
        return other instanceof TypedValue value && value.type() == type() ? (long) (weightBytes() * FieldSample.sharedFraction(fields, value.fields)) : 0;
    }

    /** An upper bound for the length of the {@linkplain #encode encoded} value. A change keeps it up to date. */
    public final long mostEncodedBytes() {
        return fields.weightBytes();
    }

    @Override
    public void prepare() {
        contentHash();
    }

    @Override
    public final TypedValue sharing(LargeValue other) {
        return other instanceof TypedValue known && known.type() == type() ? known.with(fields.sharing(known.fields)) : this;
    }

    @Override
    public final boolean containsWritesOf(@Nullable LargeValue other) {
        return other instanceof TypedValue value && value.type() == type() && fields.writers().containAll(value.fields.writers());
    }

    @Override
    public final byte @Nullable [] changesSince(LargeValue earlier, int mostBytes) {
        return earlier instanceof TypedValue value ? ValueChanges.between(value, this, mostBytes) : null;
    }

    @Override
    public final byte @Nullable [] patchSince(LargeValue earlier, int mostBytes) {
        return earlier instanceof TypedValue value ? PatchedChanges.between(value, this, mostBytes) : null;
    }

    @Override
    public final long changedBytesSince(@Nullable LargeValue earlier) {
        return containsWritesOf(earlier) && earlier instanceof TypedValue value ? fields.changedBytesSince(value.fields) : Long.MAX_VALUE;
    }

    @Override
    public final long changedBytes() {
        return fields.changedBytes();
    }

    @Override
    public final @Nullable TypedValue changed(byte[] changes) {
        try {
            return PatchedChanges.isFormOf(changes)
                    ? PatchedChanges.apply(this, changes)
                    : ValueChanges.apply(this, changes);
        } catch (InvalidValueException e) {
            return null;
        }
    }

    /** Returns a value of this type with other fields. */
    TypedValue with(Fields changed) {
        return of(type(), changed);
    }

    /**
     * As {@link #with(Fields)}, for a caller that knows what differs.
     *
     * @param written fields that are new, or were others before
     * @param removed the names of those that are gone, if they were there
     */
    TypedValue with(Fields changed, List<Field> written, List<byte[]> removed) {
        return with(changed);
    }

    @Override
    public final byte[] encode() {
        return ValueWriter.write(type(), fields);
    }

    @Override
    public final byte[] encodeAfter(byte[] head) {
        // With room for all of it: an array that grows on the way takes two and a half times as much memory.
        long mostBytes = head.length + mostEncodedBytes() + (long) Writers.MAX_ENCODED_BYTES * (1 + fields.writers().size());
        ValueWriter out = new ValueWriter(fields.writers(), Math.toIntExact(mostBytes));
        out.raw(head, 0, head.length);
        return out.writeAll(type(), fields);
    }

    @Override
    public final void encodeInPieces(ObjIntConsumer<byte[]> pieces) {
        ValueWriter.writeInPieces(type(), fields, pieces);
    }

    @Override
    public final int partCount() {
        return fields.size();
    }

    /** Reads what {@link #encode} returned. Accepts no other bytes. */
    public static TypedValue decode(byte[] bytes) throws InvalidValueException {
        return decode(bytes, 0);
    }

    /** As {@link #decode(byte[])}, for bytes that begin at an index, and for a type of which the bytes do not tell. */
    public static TypedValue decode(Type type, byte[] bytes, int from) throws InvalidValueException {
        return typed(type, decode(bytes, from));
    }

    private static TypedValue typed(Type type, TypedValue decoded) throws InvalidValueException {
        return type == Type.DOCUMENT ? DocumentValue.of(decoded) : type == Type.BLOOM ? BloomValue.of(decoded) : decoded;
    }

    /** As {@link #decode(byte[])}, for bytes that begin at an index. */
    public static TypedValue decode(byte[] bytes, int from) throws InvalidValueException {
        return new ValueReader(bytes, from, bytes.length).read();
    }

    /** Reads an encoded value if it {@linkplain #isLarge is a large one}; returns null if not. Of most other values it reads only the beginning. */
    public static @Nullable TypedValue decodeLarge(Type type, byte[] bytes, int from, int to) throws InvalidValueException {
        ValueReader reader = new ValueReader(bytes, from, to);
        reader.readType();
        reader.readWriters();
        if (reader.readFieldCount() < LARGE_FIELDS && to - from <= LARGE_TEXT_BYTES) {
            return null;
        }
        TypedValue value = typed(type, new ValueReader(bytes, from, to).read());
        return value.isLarge() ? value : null;
    }

    /**
     * Changes only one field of an encoded value, without decoding the others.
     *
     * @param from the index of the first byte, and {@code to} that after the last one
     * @param name {@link CounterValue#NAME} for a counter
     * @param change gets a value that has no other fields, and contains the same writes. It must not add others.
     * @return what decoding, changing and encoding the whole value would give; null if only that can be done, or if there is no change
     */
    public static byte @Nullable [] changeField(byte[] bytes, int from, int to, byte[] name, UnaryOperator<TypedValue> change) throws InvalidValueException {
        return EncodedEdit.change(bytes, from, to, name, change);
    }

    static TypedValue of(Type type, Fields fields) {
        return switch (type) {
            case COUNTER -> new CounterValue(fields);
            case HASH -> new HashValue(fields);
            case SET -> new SetValue(fields);
            case SORTED_SET -> new SortedSetValue(fields);
            case LIST -> new ListValue(fields);
            case STREAM -> new StreamValue(fields);
            case HYPERLOGLOG -> new HyperLogLogValue(fields);
            case DOCUMENT -> new DocumentValue(fields);
            case BLOOM -> new BloomValue(fields);
            case UNKNOWN -> throw new IllegalArgumentException("no value of this release has the type " + type);
        };
    }

    final Fields fields() {
        return fields;
    }
}
