package io.grapevine.disk;

import io.grapevine.strong.log.DiskBudget;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The part of the disk that the Raft log leaves to the snapshots, as of one measurement. Blocks. */
final class SnapshotRoom {

    /** For a node without a Raft log. */
    static final SnapshotRoom UNLIMITED = new SnapshotRoom(null, new DiskBudget(0, 0, false), new DiskUsage(Long.MAX_VALUE, 0, 0, 0, 0, 0));

    /** A snapshot was given up, so that the log does not run out of room. */
    static final class ExceededException extends IOException {

        private static final long serialVersionUID = 1;

        ExceededException(long reservedBytes) {
            super("the disk is too small for it and the " + reservedBytes + " bytes that are reserved for the log of strong keys");
        }
    }

    /** Hears the size of a snapshot while it grows. */
    interface Limit {

        Limit NONE = bytes -> {};

        /** @throws ExceededException if the snapshot has to be given up */
        void check(long bytes) throws IOException;
    }

    private final @Nullable FileStore store;
    private final DiskBudget log;
    private final DiskUsage usage;
    private final long reservedBytes;
    /** The log always finds so much free. */
    private final long minFreeBytes;

    private SnapshotRoom(@Nullable FileStore store, DiskBudget log, DiskUsage usage) {
        this.store = store;
        this.log = log;
        this.usage = usage;
        this.reservedBytes = log.reservedBytes(usage.totalBytes(), usage.currentLogBytes());
        this.minFreeBytes = DiskBudget.marginBytes(usage.totalBytes()) / 2;
    }

    /** @param log null if the node has no Raft log. A disk that cannot be measured sets no limit either */
    static SnapshotRoom measure(Path directory, String node, @Nullable DiskBudget log) {
        try {
            return log == null ? UNLIMITED : new SnapshotRoom(Files.getFileStore(directory), log, DiskUsage.measure(directory, node));
        } catch (IOException e) {
            return UNLIMITED;
        }
    }

    /** Whether the log has the strong keys, so that no snapshot is their only copy. */
    boolean mayGiveWay() {
        return log.holdsState();
    }

    long reservedBytes() {
        return reservedBytes;
    }

    long strongBytes() {
        return log.stateBytes();
    }

    private long allowedBytes() {
        return usage.totalBytes() - reservedBytes;
    }

    /** Whether the snapshots take room that the log needs. */
    boolean isExceeded() {
        return usage.snapshotBytes() > allowedBytes();
    }

    /**
     * Whether snapshots may have the strong keys. These must fit twice, because a snapshot is written beside the last one.
     *
     * @param isOmitted whether the last snapshot has left them out. They then need an eighth more, so that snapshots do not alternate
     */
    boolean allowsStrongKeys(long mergedBytes, boolean isOmitted) {
        long neededBytes = mergedBytes + 2 * strongBytes() + (isOmitted ? strongBytes() / 4 : 0);
        return neededBytes <= usage.totalBytes() - log.reservedBytes(usage.totalBytes());
    }

    /** Whether a snapshot of this size can be written beside the present ones. */
    boolean isFree(long bytes) {
        return bytes <= usage.freeBytes() - minFreeBytes;
    }

    /** @param freesRoom whether the snapshot replaces a larger one. It may then use the last free bytes */
    Limit limit(boolean freesRoom) {
        FileStore disk = store;
        return disk == null ? Limit.NONE : bytes -> {
            if (bytes > Math.max(allowedBytes(), usage.newestBytes()) || !freesRoom && DiskUsage.freeBytes(disk) < minFreeBytes) {
                throw new ExceededException(reservedBytes);
            }
        };
    }
}
