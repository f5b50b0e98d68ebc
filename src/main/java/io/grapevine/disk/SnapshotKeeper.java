package io.grapevine.disk;

import io.grapevine.base.Reason;
import io.grapevine.base.SnapshotStatus;
import io.grapevine.base.Watchdog;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.NodeEvent;
import java.io.IOException;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes a new snapshot if any key has changed, and removes old ones. After a failure it tries again the next time, and
 * reports only the first one. One thread writes, and blocks; any thread may ask for the status.
 *
 * <p>Snapshots give way to the Raft log. First the previous snapshot goes, and then the strong keys are left out, which the log has too.
 */
final class SnapshotKeeper {

    private final NodeDriver driver;
    private final SnapshotSection section;
    private final SnapshotSettings settings;
    private final SnapshotCounters counters;
    private final SnapshotFiles generations;
    private final SnapshotWriter writer;
    /** That of the last snapshot of this run. */
    private long writtenDigest;
    /** When that snapshot was finished, by the node's clock. */
    private long writtenNanos;
    /** Other threads read these three. */
    private volatile SavePoint saved = SavePoint.NONE;
    private volatile boolean failing;
    /** When the snapshot that is being written was begun; null if none is. */
    private volatile @Nullable Long writingSinceNanos;
    private boolean unsynced;
    /** False if the newest snapshot is known to have no strong keys. */
    private boolean mayHaveStrongKeys = true;
    private boolean isRequested;
    /** Whether the newest snapshot of this run has left out the strong keys. */
    private boolean isPartial;

    SnapshotKeeper(NodeDriver driver, SnapshotSection section, SnapshotSettings settings, SnapshotCounters counters, SnapshotFiles generations) {
        this.driver = driver;
        this.section = section;
        this.settings = settings;
        this.counters = counters;
        this.generations = generations;
        writer = new SnapshotWriter(driver, section, settings.cluster());
    }

    /** As {@link #write}, for the timer. Changes that the Raft log has saved wait for the longest interval. */
    void writeIfDue(BooleanSupplier givenUp) {
        boolean isEarly = settings.followsSize()
                && driver.now().nanos() - writtenNanos < TimeUnit.MILLISECONDS.toNanos(settings.intervalMillis());
        boolean lacksOnlyStrongKeys = areMergedKeysSaved() && section.version() != saved.strongVersion();
        if (!(isEarly && lacksOnlyStrongKeys && section.isInLog())) {
            write(givenUp);
        }
    }

    private boolean areMergedKeysSaved() {
        return generations.hasPublished()
                && driver.<Long>call((node, now) -> SnapshotWriter.digestOf(node)) == writtenDigest;
    }

    /**
     * Writes a snapshot if necessary. An error after {@code givenUp} is not reported, as giving up may have interrupted
     * the thread.
     */
    void write(BooleanSupplier givenUp) {
        // While the strong keys are being fetched, the last snapshot stays until the next interval.
        write(givenUp, this::reportFirstFailure, () -> {});
    }

    /**
     * Writes a snapshot even if nothing has changed, because clients wait for its time to advance.
     *
     * @return why none was written; null if one was
     */
    @Nullable String writeOnRequest(BooleanSupplier givenUp) {
        long writtenBefore = counters.written();
        AtomicReference<String> failure = new AtomicReference<>("the node is stopping, or is fetching the strong keys");
        isRequested = true;
        write(givenUp, why -> {
            failure.set(why);
            reportFirstFailure(why);
        }, () -> {});
        isRequested = false;
        return counters.written() > writtenBefore ? null : failure.get();
    }

    /** Writes the snapshot of a node that stops. A failure is always reported, with the changes that are not on the disk. */
    void writeLast(BooleanSupplier givenUp) {
        write(givenUp, why -> report(NodeEvent.Level.ALARM, "snapshot-failed",
                        "no snapshot could be written to " + settings.directory() + " before the stop (" + why + "): " + unsavedChanges()),
                () -> report(NodeEvent.Level.WARN, "snapshot-given-up",
                        "the last snapshot was given up, because the node has fetched only a part of the strong keys: " + unsavedChanges()));
    }

    private void write(BooleanSupplier givenUp, Consumer<String> onFailure, Runnable onHalfLoaded) {
        try {
            if (!givenUp.getAsBoolean()) {
                writeWhatChanged(givenUp, onHalfLoaded);
            }
        } catch (IOException | RuntimeException | Error e) {
            // Whatever it is, nobody would hear of it otherwise: no memory, or a class that is gone because the jar was replaced.
            if (!givenUp.getAsBoolean()) {
                counters.failed.increment();
                onFailure.accept(Reason.of(e));
                failing = true;
            }
        } finally {
            writingSinceNanos = null;
        }
    }

    /** How long to wait before the next snapshot. A disk that has failed gets the longest interval. For any thread. */
    long pauseMillis() {
        if (failing) {
            return settings.intervalMillis();
        }
        return settings.pauseMillis(counters.written() > 0 ? counters.bytes() : driver.map().counts().liveBytes());
    }

    /** Reports a disk that hangs, which the writing thread cannot do. For a timer on another thread. */
    void checkProgress() {
        if (!counters.watchdog.onTick(driver.latestNanos())) {
            return;
        }
        String disk = "the disk of " + settings.directory();
        if (counters.isOverdue()) {
            report(NodeEvent.Level.ALARM, "snapshot-overdue", "a snapshot is overdue, because " + disk
                    + " has not answered for " + Watchdog.STALL_SECONDS + " s. Merged keys are still served,"
                    + " but this node does not save their changes");
        } else if (!failing) {
            report(NodeEvent.Level.INFO, "snapshot-again", disk + " answers again");
        }
    }

    /** Frees what the snapshots take of the room that the log needs. */
    void giveWay(BooleanSupplier givenUp) {
        if (isInTheWay(measureRoom())) {
            removePrevious();
            SnapshotRoom room = measureRoom();
            // After a failure, the next attempt waits for the interval.
            if (!failing && shouldShrink(room)) {
                write(givenUp);
            }
        }
    }

    private SnapshotRoom measureRoom() {
        return section.room(settings);
    }

    private static boolean isInTheWay(SnapshotRoom room) {
        return room.mayGiveWay() && room.isExceeded();
    }

    private boolean shouldShrink(SnapshotRoom room) {
        return isInTheWay(room) && mayHaveStrongKeys;
    }

    private void removePrevious() {
        try {
            generations.removePrevious();
        } catch (IOException e) {
            // The next snapshot reports files that cannot be removed.
        }
    }

    /** The start has loaded a snapshot, whose age the counters have. */
    void onLoaded() {
        long ageMillis = (long) (counters.ageSeconds() * 1_000);
        saved = driver.call((node, now) -> SavePoint.ofLoaded(node.map(), section.version(), now.wallMillis() - ageMillis));
    }

    SnapshotStatus status() {
        SavePoint point = saved;
        Long sinceNanos = writingSinceNanos;
        return new SnapshotStatus(point.wallMillis(), changesSince(point), failing, counters.written(),
                counters.written() == 0 ? -1 : (long) counters.writeSeconds(),
                sinceNanos == null ? -1 : TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - sinceNanos), counters.loaded());
    }

    private long changesSince(SavePoint point) {
        return driver.call((node, now) -> point.changesSince(node.map(), section.version()));
    }

    /** Says which changes the disk lacks, for the log of a node that stops. */
    String unsavedChanges() {
        SavePoint point = saved;
        return driver.call((node, now) -> {
            long count = changesSince(point);
            if (count == 0) {
                return point.wallMillis() == 0 ? "the node has no entries to lose" : "the newest snapshot has all changes, so nothing is lost";
            }
            String since = point.wallMillis() == 0
                    ? "there is no earlier snapshot, so all changes since the start"
                    : "the newest snapshot is " + Math.max(0, now.wallMillis() - point.wallMillis()) / 1_000 + " s old, so all changes since "
                            + Instant.ofEpochMilli(point.wallMillis());
            return since + " are lost unless another member has them. Writes and removals since then: " + count + ", of which "
                    + point.ownChangesSince(node.map()) + " were made on this node";
        });
    }

    private void writeWhatChanged(BooleanSupplier givenUp, Runnable onHalfLoaded) throws IOException {
        long begunNanos = System.nanoTime();
        boolean isCurrent = areMergedKeysSaved() && section.version() == saved.strongVersion();
        if (isCurrent && !isRequested && !shouldResize(measureRoom())) {
            counters.onCurrent(begunNanos);
            return;
        }
        writingSinceNanos = begunNanos;
        generations.makeRoom();
        SavePoint point = driver.call((node, now) -> SavePoint.of(node.map(), section.version(), now.wallMillis()));
        IOException syncFailure;
        try {
            SnapshotWriter.Totals written = writeWhatFits(measureRoom(), givenUp);
            if (written == null) {
                if (!givenUp.getAsBoolean()) {
                    onHalfLoaded.run();
                }
                return;
            }
            if (written.hasStrongKeys()) {
                generations.markOwnStrongKeys();
            }
            syncFailure = generations.publish();
            writtenDigest = written.digest();
            writtenNanos = driver.now().nanos();
            saved = point;
            onPublished(written);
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
                    + Reason.of(syncFailure) + "): a power cut may lose the newest snapshots. Use a file system that supports this, such as ext4 or xfs");
        }
    }

    private boolean shouldResize(SnapshotRoom room) {
        return shouldShrink(room) || isPartial && allowsStrongKeys(room) && room.isFree(wholeBytes(room));
    }

    private boolean allowsStrongKeys(SnapshotRoom room) {
        return room.allowsStrongKeys(section.mergedBytes(driver.map()), isPartial);
    }

    private long wholeBytes(SnapshotRoom room) {
        return section.mergedBytes(driver.map()) + room.strongBytes();
    }

    private SnapshotWriter.@Nullable Totals writeWhatFits(SnapshotRoom room, BooleanSupplier givenUp) throws IOException {
        if (room.mayGiveWay() && !room.isFree(wholeBytes(room))) {
            removePrevious();
        }
        if (!room.mayGiveWay() || allowsStrongKeys(room) && !shouldShrink(measureRoom())) {
            try {
                return writer.write(generations.unfinished(), true, room.limit(), givenUp);
            } catch (SnapshotRoom.ExceededException e) {
                if (!room.mayGiveWay()) {
                    throw e;
                }
                generations.discard();
            }
        }
        return writer.write(generations.unfinished(), false, shouldShrink(room) ? room.shrinkLimit() : room.limit(), givenUp);
    }

    private void onPublished(SnapshotWriter.Totals written) {
        SnapshotRoom room = measureRoom();
        mayHaveStrongKeys = written.hasStrongKeys();
        // The previous snapshot is the fallback for a damaged one. Strong keys have that in their log.
        boolean isMostlyStrong = written.hasStrongKeys() && section.bytes() > section.mergedBytes(driver.map());
        if (room.mayGiveWay() && (isMostlyStrong || room.isExceeded())) {
            removePrevious();
        }
        if (written.lacksStrongKeys() && !isPartial) {
            report(NodeEvent.Level.WARN, "snapshot-partial", "snapshots in " + settings.directory() + " leave out the strong keys, because their log needs "
                    + room.reservedBytes() + " bytes of the disk. The log has these keys, but a copy of a snapshot is no backup of them."
                    + " Use grapevine backup, or enlarge the disk");
        } else if (isPartial && !written.lacksStrongKeys()) {
            report(NodeEvent.Level.INFO, "snapshot-again", "snapshots in " + settings.directory() + " have the strong keys again");
        }
        isPartial = written.lacksStrongKeys();
    }

    private void discard() {
        try {
            generations.discard();
        } catch (IOException e) {
            // The file is in the way of the next snapshot, which then reports the error.
        }
    }

    private void reportFirstFailure(String why) {
        if (!failing) {
            report(NodeEvent.Level.ALARM, "snapshot-failed", "no snapshot could be written to " + settings.directory()
                    + " (" + why + "); the node tries again every interval. It needs room for three snapshots"
                    + " there, and the right to create, rename and remove files");
        }
    }

    private void report(NodeEvent.Level level, String kind, String text) {
        driver.report(new NodeEvent(level, kind, text));
    }
}
