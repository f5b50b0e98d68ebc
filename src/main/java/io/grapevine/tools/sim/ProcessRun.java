package io.grapevine.tools.sim;

import io.grapevine.base.Address;
import io.grapevine.node.Node;
import java.util.SortedMap;
import java.util.TreeMap;

/** One run of a node's process, from its start to its end. Each run has its own origin. */
final class ProcessRun {

    final int number;
    final Host host;
    final Node node;
    final Address address;
    final long startedNanos;
    /** The process's ends of its connections, by the stream numbers of its node. */
    final SortedMap<Long, Connections.End> streams = new TreeMap<>();
    final DiskWriter diskWriter = new DiskWriter(this);

    boolean up = true;
    boolean leaving;
    long pausedSinceNanos;
    long pausedUntilNanos;
    /** The time for which a wake-up is scheduled; {@link Long#MAX_VALUE} if none is. */
    long wakeAtNanos = Long.MAX_VALUE;
    long nextAccepted = 2;

    /** Entries of the snapshot that did not fit into memory. */
    long roomless;

    /** The requests whose replies still wait for the peers. */
    int heldReplyCount;

    long sentBytes;
    long streamBytes;

    ProcessRun(int number, Host host, Node node, long startedNanos) {
        this.number = number;
        this.host = host;
        this.node = node;
        this.address = host.address;
        this.startedNanos = startedNanos;
    }

    boolean isPaused(long nanos) {
        return nanos < pausedUntilNanos;
    }

    /**
     * Whether the pause is so long that the process notices it. It then discards what waits in its sockets, and closes its
     * streams.
     */
    boolean isStandstill() {
        return pausedUntilNanos - pausedSinceNanos > Node.PAUSE_NANOS;
    }

    @Override
    public String toString() {
        return host.name + "#" + number;
    }
}
