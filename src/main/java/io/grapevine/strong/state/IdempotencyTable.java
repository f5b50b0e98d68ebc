package io.grapevine.strong.state;

import io.grapevine.base.IdempotencyKey;
import io.grapevine.strong.wire.Input;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Payload;
import io.grapevine.strong.wire.Slot;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Iterator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The replies to the writes of the last minute that had an {@link IdempotencyKey}. The table is part of the replicated
 * state, and a row commits in the same record as its write. So any later leader recognizes a retry.
 *
 * <p>No row is dropped early: the leader refuses new keys while the table is full. Each node measures the age of a row
 * on its own monotonic clock, from a time that is never before the write.
 *
 * <p>Rows are packed into segments, which expire as a whole. A row takes some 60 bytes, and is no object.
 *
 * <p>A row travels in the log as the payload of a {@link ReplyTable.Row} for the slot {@link #CARRIER}, whose number is
 * the caller's identity. In a saved state, the identities follow all rows. The files of 36400ec5 have none.
 */
public final class IdempotencyTable {

    /** How long a row is kept at least. */
    public static final long WINDOW_NANOS = 60_000_000_000L;
    /** No request has this slot, because its index is negative. */
    public static final Slot CARRIER = new Slot(0, -1);

    /** A segment takes rows for so long, so a row stays at most this much longer than the window. */
    private static final long SEGMENT_NANOS = 5_000_000_000L;

    private static final int MAX_SEGMENT_BYTES = 1 << 20;
    /** A row has the two halves of the key, the fingerprint, the length of the reply, and the reply. */
    private static final int FINGERPRINT_AT = 2 * Long.BYTES;

    private static final int LENGTH_AT = FINGERPRINT_AT + Long.BYTES;
    private static final int HEAD_BYTES = LENGTH_AT + Integer.BYTES;

    /** What is remembered of a write. */
    public record Row(long fingerprint, long identity, Payload replies) {}

    /** The oldest first. */
    private final Deque<Segment> segments = new ArrayDeque<>();

    /** The items of batches may fill the table up to this size. */
    private final long maxBatchBytes;

    private long bytes;
    /** The latest time that the table was told. It is never ahead of the clock, so ages are never too high. */
    private long latestNanos;

    IdempotencyTable(long maxBatchBytes) {
        this.maxBatchBytes = maxBatchBytes;
    }

    /** The bytes of a row, as {@link #add} takes them. */
    public static Payload encode(IdempotencyKey key, Payload replies) {
        Output row = new Output(HEAD_BYTES + replies.size());
        row.i64(key.high()).i64(key.low()).i64(key.fingerprint());
        return new Payload(row.bytes(replies.bytes()).toBytes());
    }

    /** @param nanos when the leader made the record of the row, or later */
    void add(Payload row, long identity, long nanos) {
        expire(nanos);
        Segment last = segments.peekLast();
        if (last == null || !last.takes(row.size(), nanos)) {
            if (last != null) {
                last.trim();
            }
            last = new Segment(nanos);
            segments.add(last);
        }
        last.add(ByteBuffer.wrap(row.bytes()), identity, nanos);
        bytes += row.size();
    }

    /** Drops the segments whose rows are all older than the window. */
    public void expire(long nanos) {
        latestNanos = segments.isEmpty() || nanos - latestNanos > 0 ? nanos : latestNanos;
        while (!segments.isEmpty() && nanos - segments.element().lastNanos > WINDOW_NANOS) {
            bytes -= segments.remove().rows.position();
        }
    }

    /**
     * The row that the caller of a key has written; null if there is none.
     *
     * @param rows looks up a hash, as {@link #get} does
     */
    public static @Nullable Row find(IdempotencyKey key, Function<IdempotencyKey, @Nullable Row> rows) {
        // The alternate row is first, because it outlives the row that has displaced it.
        Row alternate = rows.apply(key.alternate());
        Row row = alternate != null ? alternate : rows.apply(key);
        return row != null && key.matchesIdentity(row.identity()) ? row : null;
    }

    /** The latest row with the hash of a key, whatever its fingerprint and identity are; null if there is none. */
    public @Nullable Row get(IdempotencyKey key) {
        Row row = null;
        for (Iterator<Segment> all = segments.descendingIterator(); row == null && all.hasNext(); ) {
            row = all.next().get(key);
        }
        return row;
    }

    /** Whether the leader may admit another key, beside rows of so many bytes that are not committed yet. */
    public boolean hasRoom(IdempotencyKey key, long uncommittedBytes) {
        return bytes + uncommittedBytes < (key.isOfBatch() ? maxBatchBytes : maxBytes());
    }

    /** The last fifth is reserved for single writes, because a few batches can fill the rest within seconds. */
    public long maxBytes() {
        return maxBatchBytes + maxBatchBytes / 4;
    }

    /** The size of the rows, without their index and identities. */
    public long bytes() {
        return bytes;
    }

    void clear() {
        segments.clear();
        bytes = 0;
    }

    void write(Output out) {
        out.i32(segments.size());
        for (Segment segment : segments) {
            int length = segment.rows.position();
            out.i64(latestNanos - segment.lastNanos).i32(length).raw(segment.array, 0, length);
        }
        for (Segment segment : segments) {
            Arrays.stream(segment.identities, 0, segment.count).forEach(out::i64);
        }
    }

    /** Fills an empty table from one that was {@linkplain #write written}. The time since then does not count. */
    void read(Input in, long nowNanos) {
        for (int left = in.count(); left > 0; left--) {
            long nanos = nowNanos - in.i64();
            ByteBuffer rows = ByteBuffer.wrap(in.bytes());
            Segment segment = new Segment(nanos);
            while (rows.hasRemaining()) {
                segment.add(rows, IdempotencyKey.UNKNOWN_IDENTITY, nanos);
            }
            segment.trim();
            segments.add(segment);
            bytes += rows.limit();
        }
        if (in.hasMore()) {
            segments.forEach(segment -> Arrays.setAll(segment.identities, row -> in.i64()));
        }
        latestNanos = nowNanos;
    }

    /** The rows of a few seconds, with a hash index that uses linear probing. */
    private static final class Segment {

        final long firstNanos;
        long lastNanos;
        byte[] array = {};
        /** A view of the array, whose position is the end of the last row. */
        ByteBuffer rows = ByteBuffer.wrap(array);
        /** The offset of a row plus one, or 0 for a free slot. At most three quarters are used. */
        int[] index = new int[16];
        /** The offset and the identity of each row, in the order of the rows. */
        int[] offsets = {};

        long[] identities = {};

        int count;

        Segment(long nanos) {
            firstNanos = nanos;
            lastNanos = nanos;
        }

        boolean takes(int rowBytes, long nanos) {
            return nanos - firstNanos < SEGMENT_NANOS && rows.position() + rowBytes <= MAX_SEGMENT_BYTES;
        }

        /** Copies the next row of a buffer. */
        void add(ByteBuffer source, long identity, long nanos) {
            int length = HEAD_BYTES + source.getInt(source.position() + LENGTH_AT);
            if (length < HEAD_BYTES || length > source.remaining()) {
                throw new IllegalArgumentException("a row of idempotency keys has " + length + " bytes; allowed: "
                        + HEAD_BYTES + " to the " + source.remaining() + " that are left");
            }
            int offset = rows.position();
            if (length > rows.remaining()) {
                resize(Math.max(offset + length, Math.min(2 * offset, MAX_SEGMENT_BYTES)));
            }
            source.get(array, offset, length);
            rows.position(offset + length);
            if (count == offsets.length) {
                resizeColumns(2 * count + 1);
            }
            offsets[count] = offset;
            identities[count] = identity;
            if (4 * ++count > 3 * index.length) {
                int[] before = index;
                index = new int[2 * before.length];
                Arrays.stream(before).filter(slot -> slot != 0).forEach(slot -> link(slot - 1));
            }
            link(offset);
            lastNanos = nanos - lastNanos > 0 ? nanos : lastNanos;
        }

        void trim() {
            resize(rows.position());
            resizeColumns(count);
        }

        private void resizeColumns(int capacity) {
            offsets = Arrays.copyOf(offsets, capacity);
            identities = Arrays.copyOf(identities, capacity);
        }

        private void resize(int capacity) {
            array = Arrays.copyOf(array, capacity);
            rows = ByteBuffer.wrap(array).position(rows.position());
        }

        private void link(int offset) {
            index[slotOf(rows.getLong(offset), rows.getLong(offset + Long.BYTES))] = offset + 1;
        }

        /** The slot that has this key, or else the free one in which it belongs. */
        private int slotOf(long high, long low) {
            // The keys of a batch differ only in their last bits, so they have to be spread.
            int slot = (int) ((high + low) * 0x9E37_79B9_7F4A_7C15L >>> Integer.SIZE) & (index.length - 1);
            while (index[slot] != 0
                    && (rows.getLong(index[slot] - 1) != high || rows.getLong(index[slot] - 1 + Long.BYTES) != low)) {
                slot = (slot + 1) & (index.length - 1);
            }
            return slot;
        }

        @Nullable
        Row get(IdempotencyKey key) {
            int offset = index[slotOf(key.high(), key.low())] - 1;
            if (offset < 0) {
                return null;
            }
            int from = offset + HEAD_BYTES;
            byte[] replies = Arrays.copyOfRange(array, from, from + rows.getInt(offset + LENGTH_AT));
            long identity = identities[Arrays.binarySearch(offsets, 0, count, offset)];
            return new Row(rows.getLong(offset + FINGERPRINT_AT), identity, new Payload(replies));
        }
    }
}
