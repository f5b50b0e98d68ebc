package io.grapevine.disk;

import java.nio.file.Path;

/**
 * The settings of a node's snapshots.
 *
 * @param directory the directory of the files; other nodes may have theirs there too
 * @param name the node's name; file names begin with it
 * @param cluster the cluster whose files are read
 * @param intervalMillis the time from the end of one snapshot to the start of the next
 * @param isLogRelaxed whether the log of strong keys is synced only once a second
 * @param followsSize whether changes are appended. {@code intervalMillis} is then only the upper limit for snapshots
 *     of what cannot be appended
 */
public record SnapshotSettings(
        Path directory, String name, String cluster, long intervalMillis, boolean isLogRelaxed, boolean followsSize) {

    private static final long MIN_INTERVAL_MILLIS = 1_000;
    /** Frequent snapshots write about 1 MB a second. */
    private static final long BYTES_PER_MILLI = 1_000;

    /** Settings with a fixed interval. */
    public SnapshotSettings(Path directory, String name, String cluster, long intervalMillis, boolean isLogRelaxed) {
        this(directory, name, cluster, intervalMillis, isLogRelaxed, false);
    }

    /** How long to wait after a snapshot of this size. */
    long pauseMillis(long snapshotBytes) {
        return followsSize
                ? Math.min(intervalMillis, Math.max(MIN_INTERVAL_MILLIS, snapshotBytes / BYTES_PER_MILLI))
                : intervalMillis;
    }
}
