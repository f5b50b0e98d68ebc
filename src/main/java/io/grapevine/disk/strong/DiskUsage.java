package io.grapevine.disk.strong;

import io.grapevine.disk.Directories;
import io.grapevine.disk.SnapshotFiles;
import io.grapevine.disk.SnapshotRoom;
import io.grapevine.strong.log.DiskBudget;
import io.grapevine.strong.log.LogDisk;
import io.grapevine.strong.log.LogFileHeader;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;

/**
 * What a node's snapshots and its Raft log take of their disk, and what is free.
 *
 * @param currentLogBytes the files of the log that a start would load
 * @param snapshotBytes all complete snapshots, and their changes
 * @param newestBytes the newest of them
 * @param unfinishedBytes the snapshot that is being written
 */
record DiskUsage(long freeBytes, long logBytes, long currentLogBytes, long snapshotBytes, long newestBytes, long unfinishedBytes) {

    /** Blocks. */
    static DiskUsage measure(Path directory, String node) throws IOException {
        SnapshotFiles files = new SnapshotFiles(directory, node);
        List<Path> snapshots = files.newestFirst();
        Path log = files.log();
        List<String> names = Directories.list(log);
        long logBytes = sizeOf(names.stream().filter(LogDisk::isReusable).map(log::resolve).toList());
        long currentLogBytes = sizeOf(LogFileHeader.currentFiles(names).stream().map(log::resolve).toList());
        long snapshotBytes = sizeOf(snapshots) + sizeOf(files.changeFiles());
        long newestBytes = sizeOf(snapshots.stream().limit(1).toList());
        long unfinishedBytes = sizeOf(List.of(files.unfinished()));
        return new DiskUsage(freeBytes(Files.getFileStore(directory)), logBytes, currentLogBytes, snapshotBytes, newestBytes, unfinishedBytes);
    }

    /** Some network file systems report no size at all. */
    static long freeBytes(FileStore store) throws IOException {
        long unlimited = LogDisk.Space.UNLIMITED.roomBytes();
        return store.getTotalSpace() == 0 ? unlimited : Math.min(unlimited, store.getUsableSpace());
    }

    private static long sizeOf(List<Path> files) throws IOException {
        long bytes = 0;
        for (Path file : files) {
            try {
                bytes += Files.size(file);
            } catch (NoSuchFileException e) {
                // Another thread has just deleted it.
            }
        }
        return bytes;
    }

    /** What the log leaves to the snapshots. */
    SnapshotRoom roomBeside(DiskBudget log, FileStore store) {
        long total = totalBytes();
        long reserved = log.reservedBytes(total, currentLogBytes);
        long minFree = DiskBudget.marginBytes(total) / 2;
        SnapshotRoom.Limit shrinkLimit = bytes -> {
            if (bytes > Math.max(total - reserved, newestBytes)) {
                throw new SnapshotRoom.ExceededException(reserved);
            }
        };
        SnapshotRoom.Limit limit = bytes -> shrinkLimit.check(freeBytes(store) < minFree ? Long.MAX_VALUE : bytes);
        return new SnapshotRoom(log.holdsState(), log.stateBytes(), reserved, snapshotBytes - (total - reserved),
                total - log.reservedBytes(total), freeBytes - minFree, limit, shrinkLimit);
    }

    /** What the snapshots and the log can share. */
    long totalBytes() {
        return freeBytes + logBytes + snapshotBytes + unfinishedBytes;
    }

    /**
     * The log leaves room for the strong keys of the next snapshot, if the newest has them. That one stays, unless one of the merged keys alone can replace it,
     * which needs room beside it first.
     */
    LogDisk.Space spaceOfLog(long mergedBytes) {
        if (freeBytes == LogDisk.Space.UNLIMITED.roomBytes()) {
            return LogDisk.Space.UNLIMITED;
        }
        long roomBytes = totalBytes() - snapshotBytes - Math.max(0, newestBytes - mergedBytes);
        return new LogDisk.Space(Math.max(0, roomBytes), totalBytes() - Math.min(newestBytes, 2 * mergedBytes));
    }
}
