package io.grapevine.types;

import io.grapevine.base.Origin;
import io.grapevine.base.ValueId;

/** The head of a value: which writes it contains, and which value it is a version of. */
public final class VersionVector {

    private final Writers writers;

    VersionVector(Writers writers) {
        this.writers = writers;
    }

    /** Reads only the beginning of an encoded value, which is at this index. */
    public static VersionVector read(byte[] bytes, int from) throws InvalidValueException {
        ValueReader reader = new ValueReader(bytes, from, bytes.length);
        reader.readType();
        return new VersionVector(reader.readWriters());
    }

    public boolean isEmpty() {
        return writers.size() == 0;
    }

    public ValueId id(boolean isTombstone) {
        return ValueMarks.read(writers, isTombstone);
    }

    /** The timestamp of the last write of a run; 0 if there is none. */
    public long lastWrite(Origin run) {
        return writers.lastOf(run);
    }

    public boolean contains(VersionVector other) {
        Writers theirs = other.writers;
        for (int i = 0; i < theirs.size(); i++) {
            if (!ValueMarks.isMark(theirs.run(i)) && !writers.contains(theirs.id(i), theirs.last(i))) {
                return false;
            }
        }
        return true;
    }

    public void visit(WriterVisitor visitor) {
        ValueMarks.without(writers).visit(visitor);
    }
}
