package io.grapevine.base;

/**
 * The state of a node's snapshots at one moment.
 *
 * @param savedWallMillis when the newest snapshot was written, in Unix time; 0 if there is none
 * @param unsavedChangeCount how many writes and removals, from any node, the newest snapshot lacks
 * @param failing whether the last attempt to write a snapshot failed
 * @param writtenCount how many snapshots this run has written
 * @param lastWriteSeconds how long the last of them took; -1 if there is none
 * @param currentWriteSeconds for how long a snapshot is being written; -1 if none is
 * @param loadedCount how many entries this run has loaded from a snapshot
 */
public record SnapshotStatus(long savedWallMillis, long unsavedChangeCount, boolean failing, long writtenCount, long lastWriteSeconds,
        long currentWriteSeconds, long loadedCount) {

    /** The status of a node that keeps no snapshots. */
    public static final SnapshotStatus NONE = new SnapshotStatus(0, 0, false, 0, -1, -1, 0);

    /** The same with a snapshot that is about to begin. */
    public SnapshotStatus inProgress() {
        return new SnapshotStatus(savedWallMillis, unsavedChangeCount, failing, writtenCount, lastWriteSeconds, Math.max(0, currentWriteSeconds), loadedCount);
    }

    /** Whether the node keeps snapshots. One that has not written its first yet has a status that is equal to {@link #NONE}, but not the same. */
    @SuppressWarnings("ReferenceEquality")
    public boolean areKept() {
        return this != NONE;
    }
}
