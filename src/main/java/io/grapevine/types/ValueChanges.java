package io.grapevine.types;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What was changed between two versions of a value, as bytes: the names of the fields that were removed, and a {@linkplain ValueWriter value} with those that
 * were written. That value lists the writers which have written since, and all others that its fields name.
 */
final class ValueChanges {

    private final List<Field> written = new ArrayList<>();
    private final List<byte[]> removed = new ArrayList<>();
    private int bytes;

    private ValueChanges() {}

    /** As {@link TypedValue#changesSince}. */
    static byte @Nullable [] between(TypedValue earlier, TypedValue later, int mostBytes) {
        Writers before = earlier.fields().writers();
        Writers after = later.fields().writers();
        ValueChanges changes = new ValueChanges();
        boolean[] isNamed = new boolean[after.size()];
        if (earlier.type() != later.type() || !changes.addWriters(before, after, isNamed)
                || !Tree.visitDifference(earlier.fields().tree(), later.fields().tree(), (old, field) -> changes.add(old, field) <= mostBytes)) {
            return null;
        }
        GrowingBytes names = new GrowingBytes(16);
        names.varint(changes.removed.size());
        changes.removed.forEach(names::text);
        changes.written.forEach(field -> nameWriters(field, after, isNamed));
        byte[] value = ValueWriter.write(later.type(), new Fields(after.only(isNamed), Tree.of(changes.written)));
        byte[] all = Arrays.copyOf(names.bytes(), names.length() + value.length);
        System.arraycopy(value, 0, all, names.length(), value.length);
        return all.length <= mostBytes ? all : null;
    }

    /** Names the writers that have written since. Returns false if the one value does not contain all that the other one does. */
    private boolean addWriters(Writers before, Writers after, boolean[] isNamed) {
        int at = 0;
        for (int i = 0; i < after.size(); i++) {
            boolean isKnown = at < before.size() && before.id(at).equals(after.id(i));
            if (isKnown && before.last(at) > after.last(i)) {
                return false;
            }
            isNamed[i] = !isKnown || before.last(at) < after.last(i);
            at += isKnown ? 1 : 0;
            bytes += isNamed[i] ? Writers.MAX_ENCODED_BYTES / 2 : 0;
        }
        return at == before.size();
    }

    private int add(@Nullable Field old, @Nullable Field field) {
        if (field != null) {
            written.add(field);
            bytes += field.packedBytes() / 2;
        } else if (old != null) {
            removed.add(old.name());
            bytes += old.name().length;
        }
        return bytes;
    }

    private static void nameWriters(Field field, Writers writers, boolean[] isNamed) {
        for (Cell cell : field.cells()) {
            isNamed[writers.indexOf(cell.writer())] = true;
            Cell.Sum sum = cell.sum();
            if (sum != null) {
                if (sum.setter() != null) {
                    isNamed[writers.indexOf(sum.setter())] = true;
                }
                sum.slots().forEach(slot -> isNamed[writers.indexOf(slot.writer())] = true);
            }
        }
    }

    /** As {@link TypedValue#changed}, for changes that may be damaged. */
    static TypedValue apply(TypedValue earlier, byte[] changes) throws InvalidValueException {
        ValueReader in = new ValueReader(changes);
        List<byte[]> removed = new ArrayList<>();
        for (int left = in.readFieldCount(); left > 0; left--) {
            removed.add(in.readName());
        }
        return apply(earlier, new ValueReader(changes, in.position(), changes.length).read(), removed);
    }

    /** Returns a value with the writers and fields of a part, and without the fields that have these names. */
    static TypedValue apply(TypedValue earlier, TypedValue part, List<byte[]> removed) throws InvalidValueException {
        if (part.type().code() != earlier.type().code()) {
            throw new InvalidValueException("changes of a " + part.type() + ", for a " + earlier.type());
        }
        List<Field> written = new ArrayList<>(part.fields().size());
        part.fields().visit(0, part.fields().size(), written::add);
        return earlier.with(earlier.fields().with(earlier.fields().writers().join(part.fields().writers()), written, removed), written, removed);
    }
}
