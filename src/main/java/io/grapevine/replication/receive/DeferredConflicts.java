package io.grapevine.replication.receive;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.VersionedEntry;
import java.util.ArrayList;
import java.util.List;

/**
 * Holds the arriving entries that conflict with those of a starting node. Deciding a conflict can end the arriving
 * entry, renew it, or rewrite the local one, and none of that can be undone. But an entry from a snapshot may have
 * ended or expired since, which the node knows only when it has compared itself with its peers.
 */
final class DeferredConflicts {

    /** Past it, conflicts are decided at once, as on a ready node. */
    private static final long MAX_BYTES = 8 << 20;

    private static final int OVERHEAD_BYTES = 200;

    record Arrival(Address from, VersionedEntry version, List<Dot> kills, int hops, long nanos) {

        /** The entry with the TTL that is left after its wait. */
        VersionedEntry at(Now now) {
            long leftNanos = VersionedEntry.leftAfter(version.leftNanos(), now.nanos() - nanos);
            return version.withTouch(version.touch(), leftNanos);
        }
    }

    private List<Arrival> arrivals = new ArrayList<>();
    private long bytes;

    boolean isEmpty() {
        return arrivals.isEmpty();
    }

    boolean hasRoom() {
        return bytes < MAX_BYTES;
    }

    void add(Arrival arrival) {
        arrivals.add(arrival);
        bytes += arrival.version.encodedLength() + OVERHEAD_BYTES;
    }

    List<Arrival> takeAll() {
        List<Arrival> taken = arrivals;
        arrivals = new ArrayList<>();
        bytes = 0;
        return taken;
    }
}
