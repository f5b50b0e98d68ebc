package io.grapevine.node.increments;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.ChangeScan;
import io.grapevine.crdt.ChangeScan.Slice;
import io.grapevine.crdt.ChangeTracker.Subscription;
import io.grapevine.crdt.ChangedDots;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.SnapshotMerge;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.node.Node;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.SnapshotBlock;
import io.grapevine.protocol.SnapshotBlock.Dead;
import io.grapevine.protocol.SnapshotBlock.Edit;
import io.grapevine.protocol.SnapshotBlock.Entries;
import io.grapevine.protocol.SnapshotBlock.EntryTtl;
import io.grapevine.protocol.SnapshotBlock.TouchedEntry;
import io.grapevine.protocol.SnapshotBlock.Touches;
import io.grapevine.protocol.SnapshotBlock.Ttls;
import io.grapevine.protocol.SnapshotBlock.Unknown;
import io.grapevine.replication.RetainedRemovals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes the blocks of the increments that follow one snapshot, while the map changes.
 *
 * <p>An increment is read in passes. Each pass takes the dots that have changed during the previous one, and reads them
 * in slices. The last pass is so short that it runs under one lock. Only one slice is in memory at a time. Not
 * thread-safe.
 */
public final class IncrementWriter {

    /** How much is read under one lock: less than a millisecond's work, and a few for the last pass. */
    private static final int SLICE_STEPS = 1_024;

    private static final int SLICE_BYTES = 256 << 10;
    private static final int LAST_STEPS = 8_192;
    private static final int LAST_BYTES = 8 << 20;
    /** If the passes have not caught up with the clients by then, the increment fails. */
    private static final int MAX_PASSES = 64;

    private static final int BLOCK_BYTES = 64 << 10;

    /** Receives the blocks. */
    public interface Sink<E extends Exception> {
        void write(SnapshotBlock block) throws E;
    }

    /** After any outcome but the first, or an exception, changes are missing, and no increment may follow. */
    public enum Outcome {
        COMPLETE,
        /** Keys have moved between the map and the strong entries. */
        INTERRUPTED,
        /** The map changes faster than the sink takes blocks. */
        OUTRUN
    }

    /** If the dots are few, their scan and its first slice are made under the lock that has taken them. */
    private record Pass(
            ChangedDots dots,
            @Nullable ChangeScan scan,
            @Nullable Slice first) {}

    private final NodeLock lock;
    private final Subscription changes;
    private SavedValues saved = new SavedValues();
    private RetainedRemovals.Cursor removals;
    private boolean hasSharedMark;
    private long entryCount;

    /** Begins to collect changes. The caller holds the lock. */
    public IncrementWriter(NodeLock lock, Node node) {
        this.lock = lock;
        changes = node.map().changes().subscribe();
        removals = node.retainedRemovals().end();
    }

    /** Sets the large values that the snapshot has. */
    public void setSaved(SavedValues values) {
        saved = values;
    }

    /** See {@link Subscription#setInterruptible}. The caller holds the lock. */
    public void setInterruptible(boolean isInterruptible) {
        changes.setInterruptible(isInterruptible);
    }

    /** Whether an increment would have anything to say, or would fail. The caller holds the lock. */
    public boolean hasChanges(Node node) {
        RetainedRemovals retained = node.retainedRemovals();
        return changes.hasChanges()
                || !changes.isOpen()
                || !retained.hasRead(removals, retained.version())
                || lacksSharedMark(node);
    }

    /** Stops collecting changes. The caller holds the lock. */
    public void close() {
        changes.close();
    }

    /** How many entries the last increment has, edits included. */
    public long entryCount() {
        return entryCount;
    }

    /**
     * Writes the blocks between the first and the last one of an increment.
     *
     * @param begun the time to which the remaining TTLs refer
     * @param betweenSlices runs without the lock, and never after the moment that the increment describes
     */
    public <E extends Exception> Outcome write(Now begun, Sink<E> out, Runnable betweenSlices) throws E {
        entryCount = 0;
        for (int i = 0; i < MAX_PASSES; i++) {
            betweenSlices.run();
            Pass pass = lock.<@Nullable Pass>call((node, now) -> beginPass(node));
            if (pass == null) {
                return Outcome.INTERRUPTED;
            }
            ChangeScan scan = pass.scan != null ? pass.scan : pass.dots.scan();
            if (pass.first != null) {
                write(pass.first, begun, out);
            }
            if (pass.first != null && scan.isDone()) {
                saved.dropEnded();
                writeRemovals(out);
                writeSharedMark(out);
                return Outcome.COMPLETE;
            }
            while (!scan.isDone()) {
                betweenSlices.run();
                write(lock.call((node, now) -> scan.next(node.map(), SLICE_STEPS, SLICE_BYTES)), begun, out);
            }
        }
        return Outcome.OUTRUN;
    }

    /** Returns null if the subscription has ended. */
    private @Nullable Pass beginPass(Node node) {
        ChangedDots dots = changes.take();
        if (dots == null || dots.partCount() > LAST_STEPS / 2) {
            return dots == null ? null : new Pass(dots, null, null);
        }
        ChangeScan scan = dots.scan();
        return new Pass(dots, scan, scan.next(node.map(), LAST_STEPS, LAST_BYTES));
    }

    private <E extends Exception> void write(Slice slice, Now begun, Sink<E> out) throws E {
        List<EntryTtl> ttls = new ArrayList<>();
        writeEntries(slice.added, begun, ttls, out);
        slice.retimed.forEach(entry -> ttls.add(ttlOf(entry, begun)));
        if (!ttls.isEmpty()) {
            out.write(new Ttls(ttls));
        }
        if (!slice.dead.isEmpty()) {
            out.write(new Dead(endedDots(slice.dead)));
        }
        if (!slice.unknown.isEmpty()) {
            out.write(new Unknown(endedDots(slice.unknown)));
        }
        List<TouchedEntry> touches = new ArrayList<>();
        slice.expiredTouches.forEach((dot, touch) -> touches.add(new TouchedEntry(dot, touch, 0)));
        if (!touches.isEmpty()) {
            out.write(new Touches(touches));
        }
    }

    /** @param ttls gets those TTLs that have to be stated apart from their entries */
    private <E extends Exception> void writeEntries(List<Entry> entries, Now begun, List<EntryTtl> ttls, Sink<E> out)
            throws E {
        List<VersionedEntry> block = new ArrayList<>();
        long blockBytes = 0;
        for (Entry entry : entries) {
            boolean isSaved = saved.contains(entry);
            // The files may have the entry with a longer TTL, if it was shed or has lapsed, and was fetched again.
            if (isSaved || entry.wasTouched() || entry.creation() != 0) {
                ttls.add(ttlOf(entry, begun));
            }
            if (isSaved) {
                continue;
            }
            Edit edit = saved.toEdit(entry, entry.leftNanos(begun.nanos()));
            // The base of an edit may be in the block.
            if (!block.isEmpty() && (edit != null || blockBytes + entry.wholeBytes() > BLOCK_BYTES)) {
                out.write(new Entries(block));
                block.clear();
                blockBytes = 0;
            }
            if (edit != null) {
                out.write(edit);
            } else {
                block.add(entry.version(begun));
                blockBytes += entry.wholeBytes();
            }
            saved.add(entry);
            entryCount++;
        }
        if (!block.isEmpty()) {
            out.write(new Entries(block));
        }
    }

    private static EntryTtl ttlOf(Entry entry, Now begun) {
        return new EntryTtl(entry.dot(), entry.touch(), entry.creation(), entry.leftNanos(begun.nanos()));
    }

    private List<Dots> endedDots(Map<Origin, LongRangeSet> dots) {
        dots.forEach(saved::onEnded);
        return dots.entrySet().stream()
                .map(each -> new Dots(each.getKey(), each.getValue()))
                .toList();
    }

    /** Records only grow, so those that are newer than the entries do no harm. */
    private <E extends Exception> void writeRemovals(Sink<E> out) throws E {
        long version = lock.call((node, now) -> node.retainedRemovals().version());
        for (RetainedRemovals.Slice slice = readRemovals(version); slice != null; slice = readRemovals(version)) {
            List<TouchedEntry> records = new ArrayList<>();
            for (int i = 0; i < slice.records().limit(); i += 2) {
                records.add(TouchedEntry.ofRemoval(
                        slice.records().get(i), slice.records().get(i + 1)));
            }
            if (!records.isEmpty()) {
                out.write(new Touches(records));
            }
            removals = slice.next();
        }
    }

    /** Returns null when all records up to this version were read. */
    private RetainedRemovals.@Nullable Slice readRemovals(long version) {
        return lock.<RetainedRemovals.@Nullable Slice>call((node, now) -> {
            RetainedRemovals retained = node.retainedRemovals();
            return retained.hasRead(removals, version) ? null : retained.read(removals);
        });
    }

    private <E extends Exception> void writeSharedMark(Sink<E> out) throws E {
        if (lock.<Boolean>call((node, now) -> lacksSharedMark(node))) {
            Dot any = new Dot(lock.call((node, now) -> node.map().self()), 1);
            out.write(new Touches(List.of(new TouchedEntry(any, SnapshotMerge.SHARED_MARK, 0))));
            hasSharedMark = true;
        }
    }

    private boolean lacksSharedMark(Node node) {
        return !hasSharedMark && node.map().lapsed().isShared();
    }
}
