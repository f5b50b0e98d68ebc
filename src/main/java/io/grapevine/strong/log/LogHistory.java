package io.grapevine.strong.log;

import io.grapevine.strong.raft.LogItem;
import io.grapevine.strong.raft.StoredRaftRecords;
import io.grapevine.strong.state.RecordRange;
import io.grapevine.strong.wire.Input;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The segments that continue one another up to the present one. It knows their sizes and where their records are, and reads records back for a node that has
 * fallen behind. A segment that a checkpoint has made obsolete stays for that purpose, until it is {@linkplain #trim trimmed}. Used under the node's lock.
 */
final class LogHistory {

    /** The least distance between two entries of a segment's index. */
    private static final int INDEXED_BYTES = 256 << 10;
    /** A read ends with the batch that brings its records to this size. */
    private static final int READ_BYTES = 2 << 20;

    /** Where a batch begins. All records after {@code afterIndex} come later in the log. */
    private record Start(long afterIndex, long offset, int batchNumber) {}

    private static final class SegmentIndex {
        /** Empty for a segment of an earlier run. */
        final List<Start> starts = new ArrayList<>();
        long bytes;
        int batchCount;
    }

    private final LogDisk disk;
    private final String cluster;
    private final long baseNanos;
    private final Executor underLock;
    private final NavigableMap<Long, SegmentIndex> segments = new TreeMap<>();
    /** The number of the newest checkpoint. */
    private long checkpoint;

    LogHistory(LogDisk disk, String cluster, long baseNanos, Executor underLock) {
        this.disk = disk;
        this.cluster = cluster;
        this.baseNanos = baseNanos;
        this.underLock = underLock;
    }

    // ---- what was written

    /** Adds the segments that recovery has replayed. */
    void addRecovered(LogRecovery.Continuation found) {
        checkpoint = found.checkpoint();
        found.segmentBytes().forEach((number, bytes) -> segments.computeIfAbsent(number, absent -> new SegmentIndex()).bytes = bytes);
    }

    /** Forgets all segments, because the next one will not continue them. Its checkpoint removes those that are not obsolete yet. */
    void clear() {
        trim(0);
        segments.clear();
    }

    /** @param appliedIndex the segment will have all records after it */
    void onBegun(long number, long appliedIndex) {
        SegmentIndex segment = new SegmentIndex();
        segment.starts.add(new Start(appliedIndex, 0, 0));
        segments.put(number, segment);
    }

    /** @param lastIndex no entry after it has been written */
    void onSynced(long number, long batchBytes, long lastIndex) {
        SegmentIndex segment = segments.get(number);
        if (segment != null) {
            segment.bytes += batchBytes;
            segment.batchCount++;
            if (segment.bytes - segment.starts.get(segment.starts.size() - 1).offset >= INDEXED_BYTES) {
                segment.starts.add(new Start(lastIndex, segment.bytes, segment.batchCount));
            }
        }
    }

    void onCheckpoint(long number) {
        checkpoint = number;
    }

    // ---- sizes

    /** The number of the oldest segment. There must be one. */
    long firstNumber() {
        return segments.firstKey();
    }

    long bytes() {
        return bytesOf(segments);
    }

    /** How much a restart would replay. */
    long bytesSinceCheckpoint() {
        return bytesOf(segments.tailMap(checkpoint));
    }

    private static long bytesOf(Map<Long, SegmentIndex> some) {
        long bytes = 0;
        for (SegmentIndex segment : some.values()) {
            bytes += segment.bytes;
        }
        return bytes;
    }

    /** Deletes the oldest obsolete segments while all segments together exceed a size. */
    void trim(long maxBytes) {
        while (!segments.isEmpty() && firstNumber() < checkpoint && bytes() > maxBytes) {
            String name = LogFiles.name(segments.pollFirstEntry().getKey(), LogFiles.LOG);
            disk.checkpointThread().execute(() -> delete(name));
        }
    }

    private void delete(String name) {
        try {
            disk.delete(name);
        } catch (IOException e) {
            // Recovery ignores the file, and the next checkpoint tries again.
        }
    }

    // ---- reading

    /** As {@link LogStore#read}. */
    boolean read(long afterIndex, Consumer<RecordRange> onRead) {
        for (Map.Entry<Long, SegmentIndex> segment : segments.descendingMap().entrySet()) {
            Start start = lastStart(segment.getValue(), afterIndex);
            if (start != null) {
                String name = LogFiles.name(segment.getKey(), LogFiles.LOG);
                int batchCount = segment.getValue().batchCount;
                disk.checkpointThread().execute(() -> {
                    RecordRange records = read(name, start, batchCount, afterIndex);
                    underLock.execute(() -> onRead.accept(records));
                });
                return true;
            }
        }
        return false;
    }

    private static @Nullable Start lastStart(SegmentIndex segment, long afterIndex) {
        return segment.starts.stream().filter(start -> start.afterIndex <= afterIndex).reduce((earlier, later) -> later).orElse(null);
    }

    /** Runs on the checkpoint thread. */
    private RecordRange read(String name, Start start, int batchCount, long afterIndex) {
        StoredRaftRecords records = new StoredRaftRecords(afterIndex, baseNanos);
        try (BatchReader file = new BatchReader(disk.read(name))) {
            file.skipTo(start.offset, start.batchNumber);
            boolean isComplete = true;
            for (int number = start.batchNumber; isComplete && number < batchCount && records.committed().bytes() < READ_BYTES; number++) {
                ByteBuffer batch = Objects.requireNonNull(file.next());
                BatchStamp.cut(batch);
                Input in = new Input(batch);
                if (number == 0) {
                    in.u8();
                    SegmentHeader.read(in, cluster);
                }
                while (isComplete && in.hasMore()) {
                    isComplete = records.read(LogItem.values()[in.u8()], in);
                }
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            // The records so far are intact. If there are none, the other node gets the whole state instead.
        }
        return records.committed();
    }
}
