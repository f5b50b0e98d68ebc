package io.grapevine.strong.log;

import io.grapevine.base.Reason;
import io.grapevine.strong.wire.Output;
import io.grapevine.strong.wire.Position;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Collects items under the node's lock, and lets the log thread write them in batches: one batch at a time, with one sync for all that has gathered meanwhile.
 * Batches have rising numbers, by which others find out whether their items are durable.
 */
final class SegmentWriter {

    /** An item that nobody waits for stays in memory for so long, or until there is so much. */
    private static final long LAZY_NANOS = 900_000_000L;
    private static final int LAZY_BYTES = 1 << 20;

    /** One file of the log. */
    static final class Segment {

        final long number;
        /** Whether recovery would use it: its checkpoint is complete, or it continues a segment of which that is true. */
        private boolean hasBase;
        private @Nullable Batch lastSynced;
        private long bytes;
        private long firstBatchBytes;

        private Segment(long number, boolean hasBase) {
            this.number = number;
            this.hasBase = hasBase;
        }

        boolean hasBase() {
            return hasBase;
        }

        /** Whether its first batch is synced. */
        boolean isBegun() {
            return lastSynced != null;
        }

        /** Without the first batch, which repeats earlier items. */
        long addedBytes() {
            return bytes - firstBatchBytes;
        }
    }

    private record Batch(long number, Position position) {}

    private record Sealed(Batch batch, Segment segment, List<ByteBuffer> content, long fileBytes) {}

    private final LogDisk disk;
    private final Executor underLock;
    private final LogHistory history;
    private final Function<Output, BatchStamp> finisher;
    private final Consumer<String> onFailure;
    private final Deque<Sealed> sealed = new ArrayDeque<>();

    private @Nullable Segment segment;
    private @Nullable Output open;
    private long openNumber = 1;
    private long openedNanos;
    private boolean isUrgent;
    private boolean isWriting;
    private long writingNanos;
    private Batch durable = new Batch(0, Position.NONE);

    /** Only the log thread uses these two. */
    private @Nullable Segment fileOf;
    private @Nullable BatchWriter file;

    /**
     * @param finisher adds the last items of a batch, and returns its stamp
     * @param onFailure hears why a batch was not written. The segment is then given up, with all its items that wait
     */
    SegmentWriter(LogDisk disk, Executor underLock, LogHistory history, Function<Output, BatchStamp> finisher, Consumer<String> onFailure) {
        this.disk = disk;
        this.underLock = underLock;
        this.history = history;
        this.finisher = finisher;
        this.onFailure = onFailure;
    }

    /** The segment that takes items; null if there is none. */
    @Nullable Segment segment() {
        return segment;
    }

    void begin(long number, boolean hasBase) {
        end();
        segment = new Segment(number, hasBase);
    }

    /** Takes no more items, but still writes those that it has. */
    void end() {
        seal();
        segment = null;
    }

    /** Takes no more items, and drops those that wait. */
    void abandon() {
        sealed.clear();
        open = null;
        openNumber++;
        segment = null;
    }

    /** The open batch of the segment, to which the caller adds whole items. */
    Output openBatch(long nowNanos, boolean isAwaited) {
        if (open == null) {
            open = new Output(BatchWriter.CONTENT_BYTES);
            openedNanos = nowNanos;
            isUrgent = false;
        }
        isUrgent |= isAwaited;
        return open;
    }

    /** The number of the batch that gets the next item. */
    long openNumber() {
        return openNumber;
    }

    /** How much waits for the disk, behind the batch that it is writing. */
    long waitingBytes() {
        return isWriting && open != null ? open.size() : 0;
    }

    /** How long the disk has been busy with one batch. */
    long busyNanos(long nowNanos) {
        return isWriting ? nowNanos - writingNanos : 0;
    }

    /** When the disk has last begun a batch. */
    long lastWriteNanos() {
        return writingNanos;
    }

    boolean isIdle() {
        return !isWriting && sealed.isEmpty() && open == null;
    }

    /** Up to this batch, a restart would find all items, or a later segment that repeats them. */
    long durableNumber() {
        return durable.number;
    }

    /** The end of the log that a restart would find. */
    Position durablePosition() {
        return durable.position;
    }

    /** The checkpoint of a segment is complete. */
    void onBase(Segment based) {
        based.hasBase = true;
        noteDurable(based);
    }

    private void noteDurable(Segment of) {
        if (of.hasBase && of.lastSynced != null && of.lastSynced.number > durable.number) {
            durable = of.lastSynced;
        }
    }

    /** Hands the next batch to the log thread, if that is idle and the batch is due. */
    void flush(long nowNanos) {
        if (isWriting) {
            return;
        }
        if (sealed.isEmpty() && open != null && (isUrgent || open.size() >= LAZY_BYTES || nowNanos - openedNanos >= LAZY_NANOS)) {
            seal();
        }
        Sealed next = sealed.poll();
        if (next != null) {
            isWriting = true;
            writingNanos = nowNanos;
            disk.logThread().execute(() -> {
                String failure = write(next);
                underLock.execute(() -> onWritten(next, failure));
            });
        }
    }

    private void seal() {
        if (segment != null && open != null) {
            BatchStamp stamp = finisher.apply(open);
            stamp.write(open);
            long fileBytes = BatchWriter.fileBytes(open.size());
            segment.firstBatchBytes = segment.bytes == 0 ? fileBytes : segment.firstBatchBytes;
            segment.bytes += fileBytes;
            sealed.add(new Sealed(new Batch(openNumber++, stamp.position()), segment, open.toParts(), fileBytes));
            open = null;
        }
    }

    private void onWritten(Sealed written, @Nullable String failure) {
        isWriting = false;
        if (failure == null) {
            written.segment.lastSynced = written.batch;
            history.onSynced(written.segment.number, written.fileBytes, written.batch.position.index());
            noteDurable(written.segment);
        } else {
            abandon();
            onFailure.accept(failure);
        }
    }

    // ---- on the log thread

    /** Returns why it has failed; null if the batch is synced. */
    private @Nullable String write(Sealed next) {
        try {
            boolean isFirst = fileOf != next.segment;
            if (isFirst) {
                closeFile();
                file = new BatchWriter(disk.create(LogFiles.name(next.segment.number, LogFiles.LOG)));
                fileOf = next.segment;
            }
            BatchWriter writer = Objects.requireNonNull(file);
            writer.write(next.content);
            writer.sync();
            if (isFirst) {
                disk.syncNames();
            }
            return null;
        } catch (IOException | RuntimeException | Error e) {
            return Reason.of(e);
        }
    }

    /** May also be called under the node's lock while the writer is idle. */
    void closeFile() {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
