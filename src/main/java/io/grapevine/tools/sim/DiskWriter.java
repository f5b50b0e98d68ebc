package io.grapevine.tools.sim;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.SnapshotMerge;
import io.grapevine.crdt.TouchScan;
import io.grapevine.node.Node;
import io.grapevine.node.increments.IncrementWriter;
import io.grapevine.node.increments.NodeLock;
import io.grapevine.node.increments.SavedValues;
import io.grapevine.protocol.ReplicationMessage.Dots;
import io.grapevine.protocol.SnapshotBlock;
import io.grapevine.protocol.SnapshotBlock.Dead;
import io.grapevine.protocol.SnapshotBlock.End;
import io.grapevine.protocol.SnapshotBlock.Entries;
import io.grapevine.protocol.SnapshotBlock.Increment;
import io.grapevine.protocol.SnapshotBlock.TouchedEntry;
import io.grapevine.protocol.SnapshotBlock.Touches;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** Saves the map of a process for its {@link Disk}: first a snapshot of one moment, and then the node's increments. */
final class DiskWriter {

    /** A new snapshot replaces so many increments. */
    private static final int MAX_INCREMENTS = 8;

    /** The simulator has one thread, so a turn at the node needs no lock. */
    static final class Turn implements NodeLock {

        private final Node node;
        private Now now;

        Turn(Node node, Now now) {
            this.node = node;
            this.now = now;
        }

        @Override
        public <T extends @Nullable Object> T call(BiFunction<Node, Now, T> step) {
            return step.apply(node, now);
        }
    }

    private record Snapshot(Turn turn, Now begun, long clock, List<SnapshotBlock> blocks, IncrementWriter changes) {}

    private final ProcessRun run;
    private final List<SnapshotBlock> increments = new ArrayList<>();
    private @Nullable Snapshot snapshot;
    private int incrementCount;

    DiskWriter(ProcessRun run) {
        this.run = run;
    }

    void save(Now now) {
        Snapshot base = snapshot;
        if (base == null || incrementCount == MAX_INCREMENTS || !append(base, now)) {
            if (base != null) {
                base.changes.close();
            }
            snapshot = takeSnapshot(now);
            increments.clear();
            incrementCount = 0;
        }
    }

    /** To be called after {@link #save}. */
    Disk disk() {
        Snapshot base = Objects.requireNonNull(snapshot);
        return new Disk(run, base.begun.wallMillis(), base.clock, base.blocks, increments);
    }

    private boolean append(Snapshot base, Now now) {
        base.turn.now = now;
        increments.add(new Increment(0, now.wallMillis(), now.nanos() - base.begun.nanos(), false));
        IncrementWriter.Sink<RuntimeException> sink = increments::add;
        IncrementWriter.Outcome outcome = base.changes.write(now, sink, () -> {});
        increments.add(new End(base.changes.entryCount(), run.node.map().hlc().last(), 0));
        incrementCount++;
        return outcome == IncrementWriter.Outcome.COMPLETE;
    }

    private Snapshot takeSnapshot(Now now) {
        OrMap map = run.node.map();
        List<Entry> entries = map.scans().everything().next(Integer.MAX_VALUE);
        List<Dots> dead = new ArrayList<>();
        for (Origin origin : map.dots().origins()) {
            dead.add(new Dots(
                    origin, map.dots().dead(origin, 1, Math.max(1, map.dots().highest(origin)))));
        }
        List<TouchedEntry> expired = new ArrayList<>();
        for (TouchScan scan = map.lapsed().touches(); !scan.isDone(); ) {
            scan.next(Integer.MAX_VALUE).forEach(one -> expired.add(new TouchedEntry(one.dot(), one.touch(), 0)));
        }
        if (map.lapsed().isShared()) {
            expired.add(new TouchedEntry(new Dot(map.self(), map.own().issued() + 1), SnapshotMerge.SHARED_MARK, 0));
        }
        SavedValues largeValues = new SavedValues();
        entries.forEach(largeValues::add);
        Turn turn = new Turn(run.node, now);
        IncrementWriter changes = new IncrementWriter(turn, run.node);
        changes.setSaved(largeValues);
        Entries live =
                new Entries(entries.stream().map(entry -> entry.version(now)).toList());
        return new Snapshot(turn, now, map.hlc().last(), List.of(live, new Dead(dead), new Touches(expired)), changes);
    }
}
