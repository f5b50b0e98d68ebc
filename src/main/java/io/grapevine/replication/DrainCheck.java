package io.grapevine.replication;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.OriginDigest;
import io.grapevine.protocol.ReplicationMessage.OriginList;
import io.grapevine.protocol.ReplicationMessage.OriginQuery;
import io.grapevine.replication.common.ReplicationOutput;
import io.grapevine.replication.send.PeerState;
import io.grapevine.replication.send.PeerTable;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks, before this node stops, that other nodes hold all entries that would be lost with it. These are its own writes, and
 * writes of members that are gone, which may have reached no other node.
 *
 * <p>Acknowledgements are not enough: an announcement is acknowledged before its entry is fetched, and a full queue may have
 * dropped changes. So this node asks some peers for their digest of each origin, as at the beginning of an exchange, and compares
 * it with its own. While other nodes overwrite these entries, the digests differ for moments; so it asks again.
 *
 * <p>A node that was cut off lately may also be the only one to know of touches and removals of any member's entries.
 * It therefore compares all origins.
 */
final class DrainCheck {

    /** The exchange number in these queries; no exchange uses it. */
    static final int EXCHANGE = 0;

    private static final int DEPTH = 12;
    private static final int PEERS_ASKED = 3;
    /**
     * The most origins in one round of questions. There is one origin for each process that wrote an entry which is still live.
     */
    private static final int ORIGINS_ASKED = 32;
    private static final long INTERVAL_NANOS = 25_000_000L;
    /** For so long after a cut, anti-entropy repair may not have caught up. */
    private static final long REPAIR_NANOS = 60_000_000_000L;

    private final OrMap map;
    private final PeerTable peerTable;
    private final ReplicationOutput wire;
    private long nextNanos = Deadlines.NEVER;
    /** Until when all origins are compared; {@code NEVER} if this node was not cut off lately. */
    private long comparesAllUntilNanos = Deadlines.NEVER;
    /**
     * The origins of which a peer holds everything, with the number of writes that this node had made by then. Other members'
     * origins get no new writes, but a request in flight may add one to this node's own.
     */
    private final Map<Origin, Long> held = new TreeMap<>();

    DrainCheck(OrMap map, PeerTable peerTable, ReplicationOutput wire) {
        this.map = map;
        this.peerTable = peerTable;
        this.wire = wire;
    }

    /** Begins to ask. */
    void begin(Now now) {
        if (nextNanos == Deadlines.NEVER) {
            nextNanos = now.nanos();
            onWakeup(now);
        }
    }

    /** @param count how many peers acknowledge no changes at present */
    void onSilentPeers(Now now, long count) {
        if (count > 0 && count >= peerTable.size()) {
            comparesAllUntilNanos = now.nanos() + REPAIR_NANOS;
        } else if (Deadlines.isDue(now.nanos(), comparesAllUntilNanos)) {
            comparesAllUntilNanos = Deadlines.NEVER;
        }
    }

    void onWakeup(Now now) {
        if (!Deadlines.isDue(now.nanos(), nextNanos) || isDone()) {
            return;
        }
        nextNanos = now.nanos() + INTERVAL_NANOS;
        List<PeerState> asked = peerTable.chooseRandom(PEERS_ASKED);
        unconfirmedOrigins().limit(ORIGINS_ASKED).forEach(origin -> asked.forEach(peerState -> wire.send(peerState.address(),
                new OriginQuery(EXCHANGE, DEPTH, origin.high() >>> Long.SIZE - 5 * DEPTH, true))));
    }

    void onOrigins(OriginList list) {
        for (OriginDigest origin : list.origins()) {
            if (origin.digest() == map.dots().digestOf(origin.origin())) {
                held.put(origin.origin(), map.own().issued());
            }
        }
    }

    /** Whether other nodes hold everything. */
    boolean isDone() {
        return unconfirmedOrigins().findAny().isEmpty();
    }

    /** When {@link #onWakeup} is due; {@link Deadlines#NEVER} if there is nothing to ask. */
    long nextWakeupNanos() {
        return nextNanos == Deadlines.NEVER || isDone() ? Deadlines.NEVER : nextNanos;
    }

    /** The origins for which no peer has confirmed yet that it holds everything. */
    private Stream<Origin> unconfirmedOrigins() {
        return map.dots().origins().stream().filter(origin -> origin.equals(map.self())
                ? held.getOrDefault(origin, 0L) != map.own().issued()
                : !held.containsKey(origin) && (comparesAllUntilNanos != Deadlines.NEVER
                        || !peerTable.contain(origin) && !map.dots().isArchived(origin)));
    }
}
