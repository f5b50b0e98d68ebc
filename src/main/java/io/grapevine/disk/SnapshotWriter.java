package io.grapevine.disk;

import io.grapevine.base.Now;
import io.grapevine.crdt.DeadDotScan;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.DotScan;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.ExpiredTouch;
import io.grapevine.crdt.FullStateScan;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.SnapshotMerge;
import io.grapevine.crdt.TouchScan;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.Node;
import io.grapevine.node.increments.SavedValues;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.SnapshotBlock.Dead;
import io.grapevine.protocol.SnapshotBlock.Entries;
import io.grapevine.protocol.SnapshotBlock.Head;
import io.grapevine.protocol.SnapshotBlock.TouchedEntry;
import io.grapevine.protocol.SnapshotBlock.Touches;
import io.grapevine.replication.RetainedRemovals.Cursor;
import io.grapevine.replication.RetainedRemovals.Slice;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes a node's map to a file while the map changes. First come the entries, then the dots that are dead and had been
 * seen before the first entry was read, then the times of touches, and last the strong keys. Entries that are dropped for lack of room meanwhile may be
 * missing, and are not written as dead. Only one slice is in memory at a time, and the lock is held only to read it. Not thread-safe; blocks.
 */
final class SnapshotWriter {

    /** How much is read under one lock: about a quarter of a millisecond's work each. */
    private static final int SLICE_BYTES = 64 << 10;
    private static final int RUNS_PER_SLICE = 256;
    private static final int ENTRIES_PER_SLICE = 2_048;

    private final NodeDriver driver;
    private final SnapshotSection section;
    private final String cluster;
    private Runnable betweenSlices = () -> {};

    SnapshotWriter(NodeDriver driver, SnapshotSection section, String cluster) {
        this.driver = driver;
        this.section = section;
        this.cluster = cluster;
    }

    /** Sets other work that must not wait for the end of a file. It runs without the lock. */
    void setBetweenSlices(Runnable work) {
        betweenSlices = work;
    }

    /**
     * Describes a written file.
     *
     * @param digest the {@link #digestOf} the node when writing began
     * @param lacksStrongKeys whether there are strong keys, and the file leaves them out
     * @param begunNanos the moment to which the remaining ttls refer
     * @param checksum that of the last block
     */
    record Totals(long bytes, long entries, long digest, boolean hasStrongKeys, boolean lacksStrongKeys,
            long begunNanos, int checksum, SavedValues largeValues) {}

    private interface Destination {
        SnapshotFileWriter open() throws IOException;
    }

    /** What is read under the first lock. The entries' remaining ttls are those of that moment. */
    private record Beginning(Now now, FullStateScan everything, Head head, long digest) {}

    /**
     * The scan of the strong keys is opened before the first merged entry is read. If it is aborted, keys may have
     * moved from one kind to the other, so the whole file begins again.
     *
     * @param withStrongKeys false only if the Raft log has them
     * @return null if it was given up, or the strong keys are only half loaded
     */
    @Nullable Totals write(Path file, boolean withStrongKeys, SnapshotRoom.Limit limit, BooleanSupplier givenUp) throws IOException {
        while (true) {
            try (SnapshotSection.Scan scan = section.scan()) {
                if (scan == null) {
                    return null;
                }
                // Asked after the scan has begun, so that another state aborts the scan.
                boolean omits = !withStrongKeys && section.isInLog();
                Totals totals = write(() -> new SnapshotFileWriter(file).limitedBy(limit), scan, omits, Mark.NONE,
                        givenUp);
                if (totals != null || !scan.isAborted()) {
                    return totals;
                }
            }
            Files.delete(file);
        }
    }

    /** What a backup says about itself. A snapshot on the node's own disk has no mark. */
    private enum Mark { NONE, COMPLETE, STALE }

    /**
     * As {@link #write}, for a channel, which cannot begin again: it returns null if the scan is aborted.
     *
     * @param isCurrent whether the file gets the {@link Touches#COMPLETE_MARK}, or the {@link Dead#STALE_MARK}
     */
    @Nullable Totals writeOnce(WritableByteChannel channel, boolean isCurrent, BooleanSupplier givenUp)
            throws IOException {
        try (SnapshotSection.Scan scan = section.scan()) {
            Mark mark = isCurrent ? Mark.COMPLETE : Mark.STALE;
            return scan == null ? null : write(() -> new SnapshotFileWriter(channel), scan, false, mark, givenUp);
        }
    }

    /** Returns null if it was given up, or the scan was aborted. */
    private @Nullable Totals write(Destination destination, SnapshotSection.Scan strongScan, boolean omitsStrongKeys, Mark mark,
            BooleanSupplier givenUp) throws IOException {
        Beginning beginning = driver.call((node, now) -> begin(node, now));
        FullStateScan everything = beginning.everything;
        try (SnapshotFileWriter out = destination.open()) {
            out.write(beginning.head);
            long count = 0;
            SavedValues largeValues = new SavedValues();
            while (!everything.isDone()) {
                List<Entry> slice = slice(everything);
                if (givenUp.getAsBoolean()) {
                    return null;
                }
                List<VersionedEntry> versions = new ArrayList<>(slice.size());
                for (Entry entry : slice) {
                    versions.add(entry.versionWithoutTouch(beginning.now));
                    largeValues.add(entry);
                }
                if (!versions.isEmpty()) {
                    out.write(new Entries(versions));
                }
                count += versions.size();
            }
            long clock = driver.call((node, now) -> node.map().hlc().last());
            writeDeadDots(out, everything.deadDots());
            if (mark == Mark.STALE) {
                out.write(Dead.STALE_MARK);
            }
            writeTouches(out, beginning.now, mark == Mark.NONE);
            writeExpiredTouches(out);
            writeSharedMark(out);
            if (mark == Mark.NONE) {
                writeRemovals(out);
            }
            if (mark == Mark.COMPLETE) {
                out.write(Touches.COMPLETE_MARK);
            }
            boolean isComplete = omitsStrongKeys ? !strongScan.isAborted() : strongScan.write(out, () -> {
                betweenSlices.run();
                return givenUp.getAsBoolean();
            });
            if (!isComplete || givenUp.getAsBoolean()) {
                return null;
            }
            out.finish(count, clock);
            return new Totals(out.bytes(), count, beginning.digest, !strongScan.isBlank() && !omitsStrongKeys,
                    !strongScan.isBlank() && omitsStrongKeys, beginning.now.nanos(), out.endChecksum(), largeValues);
        }
    }

    /** Changes with the entries and the retained removals. The caller holds the node's lock. */
    static long digestOf(Node node) {
        return node.map().digest() + node.retainedRemovals().version();
    }

    private Beginning begin(Node node, Now now) {
        OrMap map = node.map();
        Head head = new Head(cluster, Math.max(0, now.wallMillis()), map.counts().entries(), map.counts().liveBytes());
        return new Beginning(now, map.scans().everything(), head, digestOf(node));
    }

    private List<Entry> slice(FullStateScan everything) {
        betweenSlices.run();
        return driver.call((node, now) -> everything.next(SLICE_BYTES));
    }

    private void writeTouches(SnapshotFileWriter out, Now begun, boolean withCreations) throws IOException {
        DotScan scan = driver.call((node, now) -> node.map().scans().byDot());
        boolean more = true;
        while (more) {
            betweenSlices.run();
            List<TouchedEntry> touched = new ArrayList<>();
            more = driver.call((node, now) -> scan.next(ENTRIES_PER_SLICE, entry -> {
                if (withCreations && entry.creation() != 0) {
                    touched.add(TouchedEntry.ofCreation(entry.dot(), entry.creation()));
                }
                if (entry.touch() != 0) {
                    touched.add(new TouchedEntry(entry.dot(), entry.touch(), entry.leftNanos(begun.nanos())));
                }
            }));
            if (!touched.isEmpty()) {
                out.write(new Touches(touched));
            }
        }
    }

    private void writeExpiredTouches(SnapshotFileWriter out) throws IOException {
        TouchScan scan = driver.call((node, now) -> node.map().lapsed().touches());
        while (!driver.call((node, now) -> scan.isDone())) {
            List<ExpiredTouch> slice = driver.call((node, now) -> scan.next(ENTRIES_PER_SLICE));
            if (!slice.isEmpty()) {
                out.write(new Touches(slice.stream().map(one -> new TouchedEntry(one.dot(), one.touch(), 0)).toList()));
            }
        }
    }

    private void writeRemovals(SnapshotFileWriter out) throws IOException {
        Slice slice = readRemovals(driver.call((node, now) -> node.retainedRemovals().start()));
        for (; slice != null; slice = readRemovals(slice.next())) {
            betweenSlices.run();
            List<TouchedEntry> records = new ArrayList<>();
            for (int i = 0; i < slice.records().limit(); i += 2) {
                records.add(TouchedEntry.ofRemoval(slice.records().get(i), slice.records().get(i + 1)));
            }
            if (!records.isEmpty()) {
                out.write(new Touches(records));
            }
        }
    }

    /** Returns null after the last slice. */
    private @Nullable Slice readRemovals(Cursor cursor) {
        return driver.call((node, now) ->
                node.retainedRemovals().hasRead(cursor, 0) ? null : node.retainedRemovals().read(cursor));
    }

    private void writeSharedMark(SnapshotFileWriter out) throws IOException {
        if (driver.call((node, now) -> node.map().lapsed().isShared())) {
            out.write(new Touches(List.of(new TouchedEntry(new Dot(driver.call((node, now) -> node.map().self()), 1), SnapshotMerge.SHARED_MARK, 0))));
        }
    }

    private void writeDeadDots(SnapshotFileWriter out, DeadDotScan deaths) throws IOException {
        boolean more = true;
        while (more) {
            betweenSlices.run();
            List<Dots> dead = new ArrayList<>();
            more = driver.call((node, now) ->
                    deaths.next(RUNS_PER_SLICE, (origin, numbers) -> dead.add(new Dots(origin, numbers))));
            if (!dead.isEmpty()) {
                out.write(new Dead(dead));
            }
        }
    }
}
