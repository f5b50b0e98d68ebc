package io.grapevine.types;

import io.grapevine.base.Origin;
import io.grapevine.base.ValueId;
import io.grapevine.base.VersionContext;
import org.jspecify.annotations.Nullable;

/** The head of a value: which writes it contains, and which value it is a version of. */
public final class VersionVector implements VersionContext {

    private final Writers writers;
    private final ValueId id;

    private VersionVector(Writers writers, boolean isTombstone) {
        this.writers = writers;
        this.id = ValueMarks.read(writers, isTombstone);
    }

    /** Null if nobody has written the value. */
    public static @Nullable VersionVector of(TypedValue value, boolean isTombstone) {
        return of(value.fields().writers(), isTombstone);
    }

    /** As {@link #of(TypedValue, boolean)}. Reads only the beginning of an encoded value, which is at this index. */
    public static @Nullable VersionVector read(byte[] bytes, int from, boolean isTombstone)
            throws InvalidValueException {
        ValueReader reader = new ValueReader(bytes, from, bytes.length);
        reader.readType();
        return of(reader.readWriters(), isTombstone);
    }

    private static @Nullable VersionVector of(Writers writers, boolean isTombstone) {
        return writers.size() == 0 ? null : new VersionVector(writers, isTombstone);
    }

    @Override
    public ValueId id() {
        return id;
    }

    @Override
    public long lastWrite(Origin run) {
        return writers.lastOf(run);
    }

    /** The timestamp of the last write of a {@linkplain WriterVisitor writer}; 0 if the value contains none. */
    public long lastWrite(long since, long run) {
        int index = ValueMarks.isMark(run) ? -1 : writers.indexOf(new Writer(since, run));
        return index < 0 ? 0 : writers.last(index);
    }

    @Override
    public boolean contains(VersionContext other) {
        Writers theirs = ((VersionVector) other).writers;
        for (int i = 0; i < theirs.size(); i++) {
            if (!ValueMarks.isMark(theirs.run(i)) && !writers.contains(theirs.id(i), theirs.last(i))) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean overlaps(VersionContext other) {
        Writers theirs = ((VersionVector) other).writers;
        for (int i = 0; i < theirs.size(); i++) {
            if (lastWrite(theirs.since(i), theirs.run(i)) > 0) {
                return true;
            }
        }
        return false;
    }

    public void visit(WriterVisitor visitor) {
        ValueMarks.without(writers).visit(visitor);
    }
}
