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
 */
public record SnapshotSettings(Path directory, String name, String cluster, long intervalMillis, boolean isLogRelaxed) {}
