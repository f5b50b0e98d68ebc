package io.grapevine.replication;

import io.grapevine.base.LongTable;
import io.grapevine.crdt.HybridClock;
import java.nio.LongBuffer;
import java.util.Arrays;

/**
 * The replicated part of {@link Removals}: a bounded map from ids to <i>stamps</i>. A stamp is a priority and a
 * timestamp, and both merge by the maximum, so records may arrive twice and in any order.
 *
 * <p>The map has many small shards, so that no step takes long. A full shard drops its lowest stamps, and refuses those
 * from then on. Otherwise the nodes would send each other what they have dropped, without end.
 */
public final class RetainedRemovals {

    /** The records take at most this part of {@code cache.maxBytes}, within the limits for the number of shards. */
    private static final int SHARE = 5;

    private static final int MIN_SHARDS = 16;
    private static final int MAX_SHARDS = 8_192;
    private static final int SHARD_BYTES = 64 << 10;
    private static final int SHARD_RECORDS = LongTable.rowsIn(SHARD_BYTES);
    private static final int DROPPED_AT_ONCE = SHARD_RECORDS / 16;

    /** A reader that falls behind by more changes than this, for each shard, reads all shards again. */
    private static final int BACKLOG_PER_SHARD = 128;

    private static final int SLICE_RECORDS = 2 * SHARD_RECORDS;
    private static final int PRIORITY_SHIFT = 61;
    private static final long MAX_TIMESTAMP = (1L << PRIORITY_SHIFT) - 1;

    /**
     * The position of a reader, which reads all shards and then follows the changes.
     *
     * @param shard the next shard to read
     * @param version once the shards are read, the reader has all changes up to this {@link #version()}
     */
    public record Cursor(int shard, long version) {}

    /** @param records the id and the stamp of each record, side by side */
    public record Slice(LongBuffer records, Cursor next) {}

    private static final class Shard {
        LongTable stamps = new LongTable();
        /** The highest stamp that was dropped. */
        long floor;
    }

    private final HybridClock clock;
    private final int shardCount;
    /** Empty while there is no record. */
    private Shard[] shards = {};
    /** A ring with the ids of the latest changes. */
    private long[] backlog = {};

    private long version;
    private int size;
    private long droppedCount;

    /** @param maxBytes {@code cache.maxBytes} */
    RetainedRemovals(HybridClock clock, long maxBytes) {
        this.clock = clock;
        shardCount = (int) Math.max(MIN_SHARDS, Math.min(MAX_SHARDS, maxBytes / SHARE / SHARD_BYTES));
    }

    // ---- inputs

    /** @param priority from 0 to 3 */
    void put(long id, int priority, long timestamp) {
        merge(id, (long) priority << PRIORITY_SHIFT | Math.min(timestamp, MAX_TIMESTAMP));
    }

    /** Merges a record of a peer or a snapshot. This node's later writes rank above it. */
    public void merge(long id, long stamp) {
        if (stamp <= 0) {
            return;
        }
        if (isEmpty()) {
            shards = new Shard[shardCount];
            Arrays.setAll(shards, index -> new Shard());
            backlog = new long[shardCount * BACKLOG_PER_SHARD];
        }
        Shard shard = shardOf(id);
        long known = shard.stamps.get(id);
        long timestamp = Math.max(known & MAX_TIMESTAMP, stamp & MAX_TIMESTAMP);
        long merged = Math.max(known, stamp) & ~MAX_TIMESTAMP | timestamp;
        if (merged <= shard.floor) {
            droppedCount++;
        } else if (merged != known) {
            clock.observe(timestamp);
            shard.stamps.put(id, merged);
            size += known == LongTable.ABSENT ? 1 : 0;
            backlog[(int) (version++ % backlog.length)] = id;
            if (shard.stamps.size() == SHARD_RECORDS) {
                dropLowest(shard);
            }
        }
    }

    /** Frees all memory. */
    public void clear() {
        shards = new Shard[0];
        backlog = new long[0];
        size = 0;
        version++;
    }

    // ---- outputs

    /** The timestamp of a record; 0 if there is none. */
    long timestampOf(long id) {
        return isEmpty() ? 0 : shardOf(id).stamps.get(id) & MAX_TIMESTAMP;
    }

    /** The position of a reader that has nothing. */
    public Cursor start() {
        return new Cursor(0, version);
    }

    /** The position of a reader that has all present records. */
    public Cursor end() {
        return new Cursor(shardCount, version);
    }

    /** Whether a reader has all records of this version. */
    public boolean hasRead(Cursor cursor, long ofVersion) {
        return isEmpty() || cursor.shard == shardCount && cursor.version >= ofVersion;
    }

    /** Reads the next few thousand records. The map must not be empty. */
    public Slice read(Cursor cursor) {
        if (cursor.shard < shardCount) {
            return readShards(cursor);
        }
        return version - cursor.version > backlog.length ? readShards(start()) : readChanges(cursor.version);
    }

    /** Rises with each change. */
    public long version() {
        return version;
    }

    public boolean isEmpty() {
        return shards.length == 0;
    }

    public int size() {
        return size;
    }

    /** The share of the capacity that is in use. Shards fill unevenly, so the first one drops records above 0.9. */
    public double usage() {
        return (double) size / shardCount / SHARD_RECORDS;
    }

    /** How many records were dropped or refused for lack of room. */
    public long droppedCount() {
        return droppedCount;
    }

    // ---- steps

    private Slice readShards(Cursor from) {
        LongBuffer records = LongBuffer.allocate(2 * Math.min(size, SLICE_RECORDS));
        int next = from.shard;
        while (next < shardCount && 2 * shards[next].stamps.size() <= records.remaining()) {
            shards[next++].stamps.forEach((id, stamp) -> records.put(id).put(stamp));
        }
        return new Slice(records.flip(), new Cursor(next, from.version));
    }

    private Slice readChanges(long from) {
        int count = (int) Math.min(version - from, SLICE_RECORDS);
        LongBuffer records = LongBuffer.allocate(2 * count);
        for (int i = 0; i < count; i++) {
            long id = backlog[(int) ((from + i) % backlog.length)];
            long stamp = shardOf(id).stamps.get(id);
            if (stamp != LongTable.ABSENT) {
                records.put(id).put(stamp);
            }
        }
        return new Slice(records.flip(), new Cursor(shardCount, from + count));
    }

    /** Uses the upper half of the id, because a table uses the lower one. */
    private Shard shardOf(long id) {
        return shards[(int) ((id >>> Integer.SIZE) % shardCount)];
    }

    private void dropLowest(Shard shard) {
        long[] stamps = new long[SHARD_RECORDS];
        LongBuffer filled = LongBuffer.wrap(stamps);
        shard.stamps.forEach((id, stamp) -> filled.put(stamp));
        Arrays.sort(stamps);
        shard.floor = stamps[DROPPED_AT_ONCE - 1];
        LongTable kept = new LongTable();
        shard.stamps.forEach((id, stamp) -> {
            if (stamp > shard.floor) {
                kept.put(id, stamp);
            }
        });
        shard.stamps = kept;
        size -= SHARD_RECORDS - kept.size();
        droppedCount += SHARD_RECORDS - kept.size();
    }
}
