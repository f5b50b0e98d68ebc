package io.grapevine.base;

import java.util.Arrays;

/**
 * An array of ints that grows by small chunks, so that growing never copies or allocates much at once. Elements that
 * were never set are 0. Not thread-safe.
 */
public final class ChunkedInts {

    private static final int CHUNK_BITS = 10;
    private static final int CHUNK_LENGTH = 1 << CHUNK_BITS;

    private int[][] chunks = new int[0][];
    private int chunkCount;

    public int get(int index) {
        int chunk = index >>> CHUNK_BITS;
        return chunk < chunkCount ? chunks[chunk][index & (CHUNK_LENGTH - 1)] : 0;
    }

    public void set(int index, int value) {
        while (index >>> CHUNK_BITS >= chunkCount) {
            if (chunkCount == chunks.length) {
                chunks = Arrays.copyOf(chunks, 2 * chunkCount + 1);
            }
            chunks[chunkCount++] = new int[CHUNK_LENGTH];
        }
        chunks[index >>> CHUNK_BITS][index & (CHUNK_LENGTH - 1)] = value;
    }

    /** Reads a long from two neighbouring elements. */
    public long getLong(int index) {
        return (long) get(index) << Integer.SIZE | Integer.toUnsignedLong(get(index + 1));
    }

    public void setLong(int index, long value) {
        set(index, (int) (value >>> Integer.SIZE));
        set(index + 1, (int) value);
    }
}
