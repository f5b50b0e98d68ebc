package io.grapevine.strong.log;

import io.grapevine.base.Reason;
import io.grapevine.strong.state.StateScan;
import io.grapevine.strong.state.StrongState;
import io.grapevine.strong.wire.Output;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Writes the state of this node to a checkpoint while it changes, one chunk at a time, and then removes the files that the checkpoint makes obsolete. It reads
 * the chunks under the node's lock; the checkpoint thread encodes and writes them.
 */
final class Checkpointer {

    /** A checkpoint is synced in steps of this size, because a file system may hold up the syncs of the log while it writes them. */
    private static final long SYNCED_BYTES = 4 << 20;

    /** Hears how a checkpoint has ended. */
    interface Listener {

        void onCheckpoint(SegmentWriter.Segment segment, long bytes);

        void onCheckpointFailure(SegmentWriter.Segment segment, String reason);
    }

    private final LogDisk disk;
    private final String cluster;
    private final long baseNanos;
    private final StrongState state;
    private final Executor underLock;
    private final Listener listener;
    /** The files of earlier runs are below this number. If they are damaged, they are kept; if not, it is 0. */
    private final long damagedBelow;

    private SegmentWriter.@Nullable Segment segment;
    private long firstKept;
    private @Nullable StateScan scan;
    private boolean isWriting;
    private long writtenBytes;
    private long lastPublished;

    /** Only the checkpoint thread uses these three. */
    private @Nullable BatchWriter file;
    private long fileBytes;
    private long syncedBytes;

    Checkpointer(LogDisk disk, String cluster, long baseNanos, StrongState state, Executor underLock, long damagedBelow, Listener listener) {
        this.disk = disk;
        this.cluster = cluster;
        this.baseNanos = baseNanos;
        this.state = state;
        this.underLock = underLock;
        this.damagedBelow = damagedBelow;
        this.listener = listener;
    }

    /**
     * The state must not have jumped since the segment began.
     *
     * @param keptSegment the segments from this number on stay, although they become obsolete
     */
    void start(SegmentWriter.Segment of, long keptSegment) {
        cancel();
        firstKept = keptSegment;
        writtenBytes = 0;
        segment = of;
    }

    void cancel() {
        if (scan != null) {
            scan.abort();
        }
        scan = null;
        segment = null;
    }

    boolean isActive() {
        return segment != null;
    }

    boolean isWriting() {
        return isWriting;
    }

    /** The size of the active checkpoint so far. */
    long writtenBytes() {
        return writtenBytes;
    }

    /** The highest number that a checkpoint of this run may have on the disk. */
    long lastPublished() {
        return lastPublished;
    }

    /** Hands the next chunk to the checkpoint thread, if that is idle. */
    void run() {
        SegmentWriter.Segment of = segment;
        // Recovery takes a checkpoint whose segment lacks its first batch for damage.
        if (of == null || isWriting || !of.isBegun() || !state.isWhole()) {
            return;
        }
        boolean isFirst = scan == null || scan.isAborted();
        StateScan running = scan == null || isFirst ? new StateScan(state, true) : scan;
        scan = running;
        StateScan.Chunk chunk = running.nextChunk();
        boolean isLast = running.isDone();
        lastPublished = isLast ? of.number : lastPublished;
        isWriting = true;
        long kept = firstKept;
        disk.checkpointThread().execute(() -> {
            String failure = write(of.number, kept, chunk, isFirst, isLast);
            long bytes = fileBytes;
            underLock.execute(() -> onWritten(of, failure, isLast, bytes));
        });
    }

    private void onWritten(SegmentWriter.Segment of, @Nullable String failure, boolean isLast, long bytes) {
        isWriting = false;
        writtenBytes = of == segment ? bytes : writtenBytes;
        if (of != segment || failure == null && !isLast) {
            return;
        }
        cancel();
        if (failure == null) {
            listener.onCheckpoint(of, bytes);
        } else {
            listener.onCheckpointFailure(of, failure);
        }
    }

    // ---- on the checkpoint thread

    /** Returns why it has failed; null if it has not. */
    private @Nullable String write(long number, long keptSegment, StateScan.Chunk chunk, boolean isFirst, boolean isLast) {
        try {
            BatchWriter writer = isFirst ? create() : Objects.requireNonNull(file);
            byte[] bytes = chunk.encode(baseNanos);
            writer.write(ByteBuffer.wrap(bytes));
            fileBytes += BatchWriter.fileBytes(bytes.length);
            if (isLast || fileBytes - syncedBytes >= SYNCED_BYTES) {
                writer.sync();
                syncedBytes = fileBytes;
            }
            if (isLast) {
                closeFile();
                disk.rename(LogFiles.UNFINISHED, LogFiles.name(number, LogFiles.STATE));
                disk.syncNames();
                removeBefore(number, keptSegment);
            }
            return null;
        } catch (IOException | RuntimeException | Error e) {
            discard();
            return Reason.of(e);
        }
    }

    private BatchWriter create() throws IOException {
        closeFile();
        BatchWriter writer = new BatchWriter(disk.create(LogFiles.UNFINISHED));
        file = writer;
        fileBytes = 0;
        syncedBytes = 0;
        writer.write(LogFiles.writeHeader(new Output(64), cluster).toBuffer());
        return writer;
    }

    private void removeBefore(long checkpoint, long keptSegment) {
        try {
            for (String name : LogFiles.below(disk.list(), checkpoint, keptSegment)) {
                if (LogFiles.number(name) < damagedBelow) {
                    disk.rename(name, name + LogFiles.DAMAGED);
                } else {
                    disk.delete(name);
                }
            }
        } catch (IOException e) {
            // Recovery ignores these files, and the next checkpoint tries again.
        }
    }

    /** Gives the space of an unfinished checkpoint back to a disk that may be full. */
    private void discard() {
        closeFile();
        try {
            disk.delete(LogFiles.UNFINISHED);
        } catch (IOException e) {
            // The next checkpoint replaces it.
        }
    }

    private void closeFile() {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
