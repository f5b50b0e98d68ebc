package io.grapevine.crdt;

import static io.grapevine.base.RowIndex.NONE;

import io.grapevine.base.ChunkedInts;
import io.grapevine.base.ContentHash;
import io.grapevine.base.Origin;
import io.grapevine.base.RowIndex;
import io.grapevine.base.ValueId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The key hash and the last touch of {@linkplain LapsedDots lapsed dots}. With the key hash, a write or removal ends
 * the dot. With the touch, a replica tells a renewed entry from a stale one. Past the limit, the oldest records are
 * dropped.
 *
 * <p>A record is a row of ints, and takes 80 bytes with its places in the indexes. That is less than any entry weighs.
 */
final class LapseRecords {

    /** The lowest limit. */
    static final int MIN_LIMIT = 16_384;
    /** The key hash of a record from a snapshot or a peer. */
    private static final long NO_KEY = 0;

    // The fields of a row. The number is 0 in a free row.
    private static final int ORIGIN_HIGH = 0;
    private static final int ORIGIN_LOW = 2;
    private static final int NUMBER = 4;
    private static final int KEY_HASH = 6;
    private static final int TIMESTAMP = 8;
    private static final int BEGAN = 10;
    private static final int TOUCH = 12;
    /** The row before this one by age, and above it the type letter. */
    private static final int OLDER = 14;
    /** The row after this one by age, or the next free row, and above it a flag for an exclusive value. */
    private static final int NEWER = 15;

    private static final int ROW_LENGTH = 16;
    private static final int ROW_BITS = 24;
    private static final int MAX_ROW = (1 << ROW_BITS) - 1;
    /** A table with more rows gives its memory back when it is empty. */
    private static final int FEW_ROWS = 64;

    /**
     * A copy of a record.
     *
     * @param began as in the {@link ValueId} of the entry
     */
    record Lapse(Dot dot, long keyHash, long timestamp, byte typeLetter, long began, boolean isExclusive, long touch) {

        boolean hasKey() {
            return keyHash != NO_KEY;
        }
    }

    private ChunkedInts rows = new ChunkedInts();
    private RowIndex byDot = new RowIndex(this::dotHash);
    private RowIndex byKeyHash = new RowIndex(this::keyHashBits);
    private int lastRow;
    private int firstFree;
    private int oldest;
    private int newest;
    private int size;
    private long limit = MIN_LIMIT;

    void setLimit(long count) {
        limit = Math.min(MAX_ROW, Math.max(MIN_LIMIT, count));
    }

    boolean isEmpty() {
        return size == 0;
    }

    void add(Entry entry, ValueId id) {
        Dot dot = entry.dot();
        remove(dot);
        long timestamp = entry.timestamp();
        add(new Lapse(dot, entry.keyHash(), timestamp, entry.typeLetter(), id.began(), id.isExclusive(), entry.touch()));
    }

    void remove(Dot dot) {
        int row = find(dot);
        if (row != NONE) {
            remove(row);
        }
    }

    /** Notes a touch of the dot whose TTL has run out. */
    void onExpiredTouch(Dot dot, long touch) {
        int row = find(dot);
        if (row != NONE) {
            set(row, TOUCH, Math.max(get(row, TOUCH), touch));
        } else if (touch != 0) {
            add(new Lapse(dot, NO_KEY, 0, (byte) 0, 0, false, touch));
        }
    }

    /** The last {@linkplain Entry#touch touch} of the dot; -1 without a record. */
    long touch(Dot dot) {
        int row = find(dot);
        return row == NONE ? -1 : get(row, TOUCH);
    }

    boolean has(long keyHash) {
        return size > 0 && seek(byKeyHash.first((int) keyHash), keyHash) != NONE;
    }

    List<Lapse> of(long keyHash) {
        List<Lapse> lapses = new ArrayList<>();
        int row = seek(byKeyHash.first((int) keyHash), keyHash);
        for (; row != NONE; row = seek(byKeyHash.next(row), keyHash)) {
            lapses.add(read(row));
        }
        return lapses;
    }

    /** No row above this one is in use. A record stays in its row, so a scan by row may pause. */
    int lastRow() {
        return lastRow;
    }

    /** The record in a row; null if the row is free. */
    @Nullable Lapse at(int row) {
        return get(row, NUMBER) == 0 ? null : read(row);
    }

    // ---- rows

    private void add(Lapse lapse) {
        // One more than is added, so that the table follows a lower limit.
        for (int dropped = 0; dropped < 2 && size >= limit; dropped++) {
            remove(oldest);
        }
        int row = firstFree == NONE ? ++lastRow : firstFree;
        firstFree = link(row, NEWER);
        set(row, ORIGIN_HIGH, lapse.dot().origin().high());
        set(row, ORIGIN_LOW, lapse.dot().origin().low());
        set(row, NUMBER, lapse.dot().number());
        set(row, KEY_HASH, lapse.keyHash());
        set(row, TIMESTAMP, lapse.timestamp());
        set(row, BEGAN, lapse.began());
        set(row, TOUCH, lapse.touch());
        rows.set(row * ROW_LENGTH + OLDER, lapse.typeLetter() << ROW_BITS);
        rows.set(row * ROW_LENGTH + NEWER, lapse.isExclusive() ? 1 << ROW_BITS : 0);
        byDot.add(row);
        if (lapse.hasKey()) {
            byKeyHash.add(row);
        }
        join(newest, row);
        join(row, NONE);
        size++;
    }

    private void remove(int row) {
        byDot.remove(row);
        if (get(row, KEY_HASH) != NO_KEY) {
            byKeyHash.remove(row);
        }
        join(link(row, OLDER), link(row, NEWER));
        set(row, NUMBER, 0);
        setLink(row, NEWER, firstFree);
        firstFree = row;
        if (--size == 0 && lastRow > FEW_ROWS) {
            rows = new ChunkedInts();
            byDot = new RowIndex(this::dotHash);
            byKeyHash = new RowIndex(this::keyHashBits);
            lastRow = NONE;
            firstFree = NONE;
        }
    }

    private Lapse read(int row) {
        return new Lapse(
                new Dot(new Origin(get(row, ORIGIN_HIGH), get(row, ORIGIN_LOW)), get(row, NUMBER)),
                get(row, KEY_HASH),
                get(row, TIMESTAMP),
                (byte) (rows.get(row * ROW_LENGTH + OLDER) >> ROW_BITS),
                get(row, BEGAN),
                rows.get(row * ROW_LENGTH + NEWER) >> ROW_BITS != 0,
                get(row, TOUCH));
    }

    private int find(Dot dot) {
        Origin origin = dot.origin();
        int row = size == 0 ? NONE : byDot.first((int) ContentHash.of(origin.high(), origin.low(), dot.number()));
        while (row != NONE
                && (get(row, NUMBER) != dot.number()
                        || get(row, ORIGIN_LOW) != origin.low()
                        || get(row, ORIGIN_HIGH) != origin.high())) {
            row = byDot.next(row);
        }
        return row;
    }

    /** The first row with this key hash in a bucket, from one row on. */
    private int seek(int first, long keyHash) {
        int row = first;
        while (row != NONE && get(row, KEY_HASH) != keyHash) {
            row = byKeyHash.next(row);
        }
        return row;
    }

    private int dotHash(int row) {
        return (int) ContentHash.of(get(row, ORIGIN_HIGH), get(row, ORIGIN_LOW), get(row, NUMBER));
    }

    private int keyHashBits(int row) {
        return (int) get(row, KEY_HASH);
    }

    /** Makes two rows neighbours by age. {@link RowIndex#NONE} stands for either end. */
    private void join(int older, int newer) {
        if (older == NONE) {
            oldest = newer;
        } else {
            setLink(older, NEWER, newer);
        }
        if (newer == NONE) {
            newest = older;
        } else {
            setLink(newer, OLDER, older);
        }
    }

    private int link(int row, int field) {
        return rows.get(row * ROW_LENGTH + field) & MAX_ROW;
    }

    private void setLink(int row, int field, int target) {
        int index = row * ROW_LENGTH + field;
        rows.set(index, (rows.get(index) & ~MAX_ROW) | target);
    }

    private long get(int row, int field) {
        return rows.getLong(row * ROW_LENGTH + field);
    }

    private void set(int row, int field, long value) {
        rows.setLong(row * ROW_LENGTH + field, value);
    }
}
