package io.grapevine.disk;

import io.grapevine.base.Reason;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.NodeEvent;
import java.io.IOException;
import java.util.function.BooleanSupplier;

/**
 * Writes a new snapshot if the map has changed, and removes old ones. After a failure it tries again the next time, and
 * reports only the first one. Not thread-safe; blocks.
 */
final class SnapshotKeeper {

    private final NodeDriver driver;
    private final SnapshotSettings settings;
    private final SnapshotCounters counters;
    private final SnapshotFiles generations;
    private final SnapshotWriter writer;
    /** That of the last snapshot of this run. */
    private long writtenDigest;
    private boolean failing;
    private boolean unsynced;

    SnapshotKeeper(NodeDriver driver, SnapshotSettings settings, SnapshotCounters counters, SnapshotFiles generations) {
        this.driver = driver;
        this.settings = settings;
        this.counters = counters;
        this.generations = generations;
        writer = new SnapshotWriter(driver, settings.cluster());
    }

    /**
     * Writes a snapshot if necessary. An error after {@code givenUp} is not reported, as giving up may have interrupted
     * the thread.
     */
    void write(BooleanSupplier givenUp) {
        try {
            if (!givenUp.getAsBoolean()) {
                writeWhatChanged(givenUp);
            }
        } catch (IOException | RuntimeException | Error e) {
            // Whatever it is, nobody would hear of it otherwise: no memory, or a class that is gone because the jar was replaced.
            if (!givenUp.getAsBoolean()) {
                fail(Reason.of(e));
            }
        }
    }

    private void writeWhatChanged(BooleanSupplier givenUp) throws IOException {
        long begunNanos = System.nanoTime();
        if (generations.hasPublished() && driver.map().digest() == writtenDigest) {
            counters.onCurrent(begunNanos);
            return;
        }
        generations.makeRoom();
        IOException syncFailure;
        try {
            SnapshotWriter.Totals written = writer.write(generations.unfinished(), givenUp);
            if (written == null) {
                return;
            }
            syncFailure = generations.publish();
            writtenDigest = written.digest();
            counters.onWritten(begunNanos, written.bytes());
        } finally {
            discard();
        }
        if (failing) {
            failing = false;
            report(NodeEvent.Level.INFO, "snapshot-again", "snapshots are written to " + settings.directory() + " again");
        }
        if (syncFailure != null && !unsynced && !givenUp.getAsBoolean()) {
            unsynced = true;
            report(NodeEvent.Level.WARN, "snapshot-unsynced", "the directory " + settings.directory() + " cannot be synced ("
                    + Reason.of(syncFailure) + "): a power cut may take the newest snapshots; ext4 and xfs, for example, can do it");
        }
    }

    private void discard() {
        try {
            generations.discard();
        } catch (IOException e) {
            // The file is in the way of the next snapshot, which then reports the error.
        }
    }

    private void fail(String why) {
        counters.failed.increment();
        if (!failing) {
            failing = true;
            report(NodeEvent.Level.ALARM, "snapshot-failed", "no snapshot could be written to " + settings.directory()
                    + " (" + why + "); the node tries again every interval. It needs room for three snapshots"
                    + " there, and the right to create, rename and remove files");
        }
    }

    private void report(NodeEvent.Level level, String kind, String text) {
        driver.report(new NodeEvent(level, kind, text));
    }
}
