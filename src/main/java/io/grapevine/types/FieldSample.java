package io.grapevine.types;

/** Compares two collections by a few of their fields, in a time that hardly grows with their size. */
final class FieldSample {

    private static final int SIZE = 32;

    private FieldSample() {}

    /** Estimates which part of the bytes of some fields is in fields that others have, too: from 0 to 1. */
    static double sharedFraction(Fields some, Fields others) {
        int count = Math.min(SIZE, some.size());
        long sampledBytes = 0;
        long sharedBytes = 0;
        for (int i = 0; i < count; i++) {
            Field field = some.get((int) ((2L * i + 1) * some.size() / (2L * count)));
            Field other = Tree.find(others.tree(), field);
            sampledBytes += field.weightBytes();
            sharedBytes += other != null && other.isSame(field) ? field.weightBytes() : 0;
        }
        return sampledBytes == 0 ? 0 : (double) sharedBytes / sampledBytes;
    }
}
