package io.grapevine.types;

import io.grapevine.base.BytePatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The changes of a large value in which long fields have changed little, such as numbers with many slots.
 * {@link ValueChanges} would repeat those fields whole.
 *
 * <pre>
 * changes   0, 0, count, name…, patch
 * </pre>
 *
 * <p>The names are those of all fields that differ, in order. The {@link StablePatch} is between two excerpts, each
 * with all writers of its version and only these fields. No {@link ValueChanges} begin with two zeros.
 */
final class PatchedChanges {

    /** A shorter field gains too little from a patch. */
    private static final int LONG_FIELD_BYTES = 256;

    /** About the least that a patch needs for a long field. */
    private static final int PATCHED_FIELD_BYTES = 8;

    private static final int MARK_BYTES = 2;

    private final List<byte[]> names = new ArrayList<>();
    private long expectedBytes;
    private long excerptBytes;
    private boolean hasLongField;

    private PatchedChanges() {}

    static boolean isFormOf(byte[] changes) {
        return changes.length >= MARK_BYTES && changes[0] == 0 && changes[1] == 0;
    }

    /** As {@link TypedValue#patchSince}. */
    static byte @Nullable [] between(TypedValue earlier, TypedValue later, int maxBytes) {
        PatchedChanges changes = new PatchedChanges();
        if (later.fields().writers().size() < StablePatch.MIN_WRITERS
                || !Tree.visitDifference(
                        earlier.fields().tree(),
                        later.fields().tree(),
                        (old, field) -> changes.add(old, field, maxBytes))
                || !changes.hasLongField
                || !later.containsWritesOf(earlier)) {
            return null;
        }
        GrowingBytes out = new GrowingBytes(64);
        out.raw(new byte[MARK_BYTES], 0, MARK_BYTES);
        out.varint(changes.names.size());
        changes.names.forEach(out::text);
        int room = Math.max(0, maxBytes - out.length());
        BytePatch patch = StablePatch.between(excerpt(earlier, changes.names), excerpt(later, changes.names), 0, room);
        if (patch == null) {
            return null;
        }
        out.raw(patch.steps(), 0, patch.steps().length);
        return out.bytes();
    }

    /** As {@link TypedValue#changed}, for changes that may be damaged. */
    static TypedValue apply(TypedValue earlier, byte[] changes) throws InvalidValueException {
        ValueReader in = new ValueReader(changes, MARK_BYTES, changes.length);
        List<byte[]> names = new ArrayList<>();
        for (int left = in.readFieldCount(); left > 0; left--) {
            byte[] name = in.readName();
            if (!names.isEmpty() && Arrays.compareUnsigned(names.get(names.size() - 1), name) >= 0) {
                throw in.malformed("names out of order");
            }
            names.add(name);
        }
        BytePatch patch = new BytePatch(Arrays.copyOfRange(changes, in.position(), changes.length));
        byte[] patched = StablePatch.apply(patch, excerpt(earlier, names), 0);
        if (patched == null) {
            throw in.malformed("a patch for another version");
        }
        TypedValue written = TypedValue.decode(patched);
        names.removeIf(written.fields()::contains);
        return ValueChanges.apply(earlier, written, names);
    }

    /** Notes a field that differs, and returns whether the changes may still fit. */
    private boolean add(@Nullable Field old, @Nullable Field field, int maxBytes) {
        byte[] name = Objects.requireNonNull(field == null ? old : field).name();
        int oldBytes = old == null ? 0 : old.packedBytes();
        int newBytes = field == null ? 0 : field.packedBytes();
        boolean isLong = Math.min(oldBytes, newBytes) >= LONG_FIELD_BYTES;
        names.add(name);
        hasLongField |= isLong;
        expectedBytes += name.length + (isLong ? PATCHED_FIELD_BYTES : newBytes / 2);
        excerptBytes += Math.max(oldBytes, newBytes);
        return expectedBytes <= maxBytes && excerptBytes <= StablePatch.MAX_BYTES;
    }

    private static byte[] excerpt(TypedValue value, List<byte[]> names) {
        List<Field> fields = new ArrayList<>();
        for (byte[] name : names) {
            Field field = value.fields().find(name);
            if (field != null) {
                fields.add(field);
            }
        }
        return ValueWriter.write(value.type(), new Fields(value.fields().writers(), Tree.of(fields)));
    }
}
