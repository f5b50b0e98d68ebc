package io.grapevine.types;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BinaryOperator;
import org.jspecify.annotations.Nullable;

/** A secondary index of the notes of one kind in a stream. It is derived from them, and is neither stored nor sent. Immutable. */
final class NoteIndex {

    /** A smaller index is built again whenever it is needed, so that changes of a healthy queue do not pay for it. */
    private static final int MIN_MAINTAINED = 128;

    private final byte kind;
    private final BinaryOperator<byte[]> keyOf;
    private final SetValue keys;

    private NoteIndex(byte kind, BinaryOperator<byte[]> keyOf, SetValue keys) {
        this.kind = kind;
        this.keyOf = keyOf;
        this.keys = keys;
    }

    /** The parameters are those of {@link StreamValue#index}. */
    static NoteIndex of(StreamValue stream, byte kind, BinaryOperator<byte[]> keyOf) {
        List<byte[]> keys = new ArrayList<>();
        stream.visitNotes(new byte[] {kind}, (name, text) -> keys.add(keyOf.apply(name, text)));
        return new NoteIndex(kind, keyOf, SetValue.of(keys));
    }

    boolean isOf(byte wantedKind, BinaryOperator<byte[]> wantedKeyOf) {
        return kind == wantedKind && keyOf == wantedKeyOf;
    }

    SetValue keys() {
        return keys;
    }

    /** The index after a change of the stream; null if it is not worth keeping. Looks only at the fields that differ. */
    @Nullable NoteIndex changed(Fields before, Fields after) {
        if (keys.size() < MIN_MAINTAINED) {
            return null;
        }
        SetValue[] changed = {keys};
        Tree.visitDifference(before.tree(), after.tree(), (old, field) -> {
            if (old != null && covers(old)) {
                changed[0] = changed[0].remove(Write.LATER, keyOf(old));
            }
            if (field != null && covers(field)) {
                changed[0] = changed[0].add(Write.LATER, keyOf(field));
            }
            return true;
        });
        return new NoteIndex(kind, keyOf, changed[0]);
    }

    private boolean covers(Field field) {
        byte[] name = field.name();
        return name[0] == StreamValue.NOTE && name[1] == kind;
    }

    private byte[] keyOf(Field note) {
        return keyOf.apply(Arrays.copyOfRange(note.name(), 1, note.name().length), Objects.requireNonNull(note.content().text()));
    }
}
