package io.grapevine.tools.sim;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.SnapshotMerge;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.membership.AddressBook;
import io.grapevine.node.Node;
import io.grapevine.roster.Roster;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The snapshot on a host's disk: the map at one moment, which the next run merges into its own.
 *
 * <p>It follows the rules for snapshots (docs/CONCEPTS.md, "Origins and dots"), but has no file format. Each entry is
 * stored with the ttl left at the wall clock of the writer. An entry that has expired by the reader's wall clock is loaded
 * as unknown, not as dead.
 */
final class Disk {

    private final SortedMap<Origin, LongRangeSet> dead = new TreeMap<>();
    private final List<VersionedEntry> live = new ArrayList<>();
    private final Map<Dot, Long> expiredTouches = new LinkedHashMap<>();
    private final long wallMillis;
    private final long clock;
    private final Roster roster;
    private final AddressBook addressBook;
    /** The process that wrote the snapshot. */
    final ProcessRun writer;

    private Disk(ProcessRun writer, long wallMillis, long clock) {
        this.writer = writer;
        this.wallMillis = wallMillis;
        this.clock = clock;
        this.roster = writer.node.roster().current();
        this.addressBook = writer.node.membership().addressBook();
    }

    static Disk written(ProcessRun run, Now now) {
        OrMap map = run.node.map();
        Disk disk = new Disk(run, now.wallMillis(), map.hlc().last());
        for (Origin origin : map.dots().origins()) {
            disk.dead.put(origin, map.dots().dead(origin, 1, Math.max(1, map.dots().highest(origin))).copy());
        }
        map.scans().everything().next(Integer.MAX_VALUE).forEach(entry -> disk.live.add(entry.version(now)));
        map.lapsed().touches().forEach(one -> disk.expiredTouches.put(one.dot(), one.touch()));
        if (map.lapsed().isShared()) {
            disk.expiredTouches.put(new Dot(map.self(), map.own().issued() + 1), SnapshotMerge.SHARED_MARK);
        }
        return disk;
    }

    /** Merges the snapshot into a node. Returns how many entries did not fit into its memory. */
    long loadInto(Node node, Now now) {
        node.restoreRoster(now, roster, null);
        node.restoreAddressBook(addressBook, book -> {});
        SnapshotMerge restoration = node.restore(wallMillis, clock);
        live.forEach(version -> restoration.mergeEntry(now, version));
        dead.forEach((origin, numbers) -> restoration.mergeDead(now, origin, numbers));
        expiredTouches.forEach((dot, touch) -> restoration.mergeTouch(now, dot, touch, 0, 0));
        node.onRestored(now);
        return restoration.overLimitCount();
    }
}
