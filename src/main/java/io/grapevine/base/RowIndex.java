package io.grapevine.base;

import java.util.function.IntUnaryOperator;

/**
 * A hash index over the rows of a table, which are numbered from 1. It takes 8 bytes for a row, and grows by one bucket
 * at a time (Litwin, "Linear Hashing", 1980). Several rows may have the same hash. Not thread-safe.
 */
public final class RowIndex {

    /** The end of a bucket. */
    public static final int NONE = 0;

    private final IntUnaryOperator hashOfRow;
    private final ChunkedInts heads = new ChunkedInts();
    private final ChunkedInts links = new ChunkedInts();
    private int bucketCount = 1;
    private int size;

    /** @param hashOfRow must not change while the row is in the index */
    public RowIndex(IntUnaryOperator hashOfRow) {
        this.hashOfRow = hashOfRow;
    }

    /** The first row in the bucket of a hash. The bucket may also have rows with other hashes. */
    public int first(int hash) {
        return heads.get(bucketOf(hash));
    }

    /** The next row in the same bucket. */
    public int next(int row) {
        return links.get(row);
    }

    public void add(int row) {
        link(row);
        if (++size > bucketCount) {
            int divided = bucketCount - Integer.highestOneBit(bucketCount);
            int moving = heads.get(divided);
            heads.set(divided, NONE);
            bucketCount++;
            while (moving != NONE) {
                int next = next(moving);
                link(moving);
                moving = next;
            }
        }
    }

    /** @param row a row that is in the index */
    public void remove(int row) {
        int bucket = bucketOf(hashOfRow.applyAsInt(row));
        int previous = heads.get(bucket);
        if (previous == row) {
            heads.set(bucket, next(row));
        } else {
            for (; next(previous) != row; previous = next(previous)) {
                if (previous == NONE) {
                    throw new IllegalStateException("row " + row + " is not in the index");
                }
            }
            links.set(previous, next(row));
        }
        size--;
    }

    private void link(int row) {
        int bucket = bucketOf(hashOfRow.applyAsInt(row));
        links.set(row, heads.get(bucket));
        heads.set(bucket, row);
    }

    private int bucketOf(int hash) {
        int half = Integer.highestOneBit(bucketCount);
        int bucket = hash & (2 * half - 1);
        return bucket < bucketCount ? bucket : bucket - half;
    }
}
