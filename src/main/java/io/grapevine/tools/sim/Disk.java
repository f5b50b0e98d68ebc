package io.grapevine.tools.sim;

import io.grapevine.base.Now;
import io.grapevine.crdt.SnapshotMerge;
import io.grapevine.membership.AddressBook;
import io.grapevine.node.Node;
import io.grapevine.node.increments.SnapshotReplay;
import io.grapevine.protocol.SnapshotBlock;
import io.grapevine.roster.Roster;
import java.util.List;

/**
 * What a host's disk holds at one moment: a snapshot and its increments, which the next run merges into its map. It has
 * their blocks, but no files.
 */
final class Disk {

    private final List<SnapshotBlock> snapshot;
    private final List<SnapshotBlock> increments;
    private final long wallMillis;
    private final long clock;
    private final Roster roster;
    private final AddressBook addressBook;
    /** The process that wrote the snapshot. */
    final ProcessRun writer;

    Disk(ProcessRun writer, long wallMillis, long clock, List<SnapshotBlock> snapshot, List<SnapshotBlock> increments) {
        this.writer = writer;
        this.wallMillis = wallMillis;
        this.clock = clock;
        this.snapshot = List.copyOf(snapshot);
        this.increments = List.copyOf(increments);
        this.roster = writer.node.roster().current();
        this.addressBook = writer.node.membership().addressBook();
    }

    /** Saves the changes of a process, and returns all that it has saved. */
    static Disk written(ProcessRun run, Now now) {
        run.diskWriter.save(now);
        return run.diskWriter.disk();
    }

    /** Merges the snapshot into a node. Returns how many entries did not fit into its memory. */
    long loadInto(Node node, Now now) {
        node.restoreRoster(now, roster, null);
        node.restoreAddressBook(addressBook, book -> {});
        SnapshotReplay replay = new SnapshotReplay(new DiskWriter.Turn(node, now), wallMillis, clock);
        increments.forEach(replay::survey);
        SnapshotMerge restoration = replay.begin();
        snapshot.forEach(replay::merge);
        increments.forEach(replay::merge);
        node.onRestored(now);
        return restoration.overLimitCount();
    }
}
