package io.grapevine.node.strong;

import io.grapevine.base.Now;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.VersionedEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * Merged entries that are out of the map because their keys are strong on this node. Their dots are unknown meanwhile,
 * so other nodes learn nothing from their absence.
 *
 * <p>Such an entry may have been taken over by the log. But this node may also be applying old records, and the entry
 * may be from a later time at which the key is merged again. Only the log tells which: if the key is still strong at a
 * position that was the end of the log after the node had got the entry, the entry is older than that position, and its
 * dot dies. If the key stops being strong first, the entry returns to the map.
 *
 * <p>It holds only entries that were in the map, so it needs no limit of its own. For the writing thread.
 */
public final class WithheldEntries {

    private record Withheld(long serial, VersionedEntry version, long deadlineNanos) {}

    private final OrMap map;
    private List<Withheld> entries = new ArrayList<>();
    private long lastSerial;

    WithheldEntries(OrMap map) {
        this.map = map;
    }

    void add(Now now, Entry merged) {
        entries.add(new Withheld(++lastSerial, merged.version(now), merged.deadlineNanos()));
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Stands for all entries that were withheld so far: see {@link #discardUpTo}. */
    public long lastSerial() {
        return lastSerial;
    }

    /** Merges the entries again whose keys are no longer strong. */
    public void restoreMerged(Now now) {
        List<Withheld> all = entries;
        entries = new ArrayList<>();
        for (Withheld next : all) {
            VersionedEntry version = next.version;
            if (map.strong().excludes(version)) {
                entries.add(next);
            } else {
                long leftNanos = VersionedEntry.nanosUntil(next.deadlineNanos, now.nanos());
                map.merge(now, version.withTouch(version.touch(), leftNanos), List.of());
            }
        }
    }

    /**
     * Ends the dots of entries whose keys are still strong, and so ends these entries on all nodes.
     *
     * @param serial what {@link #lastSerial} returned before this node asked for the end of the log, which it has
     *     applied by now
     */
    public void discardUpTo(Now now, long serial) {
        restoreMerged(now);
        for (Withheld next : entries) {
            if (next.serial <= serial) {
                map.mergeDead(now, List.of(next.version.dot()), RemovalCause.OVERWRITTEN);
            }
        }
        entries = new ArrayList<>(entries.stream().filter(next -> next.serial > serial).toList());
    }
}
