package io.grapevine.replication;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.Gossip;
import io.grapevine.replication.Replication.Queue;
import io.grapevine.replication.common.ReplicationSettings;
import io.grapevine.replication.send.CongestionWindow;
import io.grapevine.replication.send.DeltaQueue;
import io.grapevine.replication.send.PeerState;
import io.grapevine.replication.send.PeerSummary;
import io.grapevine.replication.send.PeerTable;
import io.grapevine.replication.send.Regions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** What the peers lack of this node's writes, for operators. */
public final class Backlog {

    private final ReplicationSettings settings;
    private final OrMap map;
    private final PeerTable peerTable;
    private final Regions regions;
    private final LagTracker lags;
    private final LongSupplier streamWindowBytes;

    private Origin origin;
    /** The number of the last write of {@link #origin} up to which another member has had everything. */
    private long shared;

    Backlog(
            ReplicationSettings settings,
            OrMap map,
            PeerTable peerTable,
            Regions regions,
            LagTracker lags,
            LongSupplier streamWindowBytes) {
        this.streamWindowBytes = streamWindowBytes;
        this.settings = settings;
        this.map = map;
        this.peerTable = peerTable;
        this.regions = regions;
        this.lags = lags;
        origin = map.self();
    }

    void onGossip(Now now, PeerState peerState, Gossip gossip) {
        lags.onGossip(now, peerState, gossip);
        onHeard(peerState);
    }

    /** A peer has said what it has. */
    void onHeard(PeerState peerState) {
        if (!map.self().equals(origin)) {
            origin = map.self();
            shared = 0;
        }
        shared = Math.max(shared, map.own().issued() - lags.lackedCount(peerState));
    }

    /** How many writes of this node no other member is known to have. They would be lost with its process. */
    public long unsharedCount() {
        return map.own().issued() - (map.self().equals(origin) ? shared : 0);
    }

    /** The most bytes of changes that wait for one peer. */
    public long queueLimitBytes() {
        return DeltaQueue.MAX_QUEUED_BYTES;
    }

    /** The most bytes that may be in flight to one peer. */
    public long inFlightLimitBytes() {
        int datagrams =
                regions.relays().isEmpty() ? CongestionWindow.MAX_DATAGRAMS : CongestionWindow.MAX_FAR_DATAGRAMS;
        return (long) datagrams * settings.payloadBytes() + streamWindowBytes.getAsLong();
    }

    public List<Queue> queues(Now now) {
        List<Queue> queues = new ArrayList<>();
        for (PeerSummary row : peerTable.all()) {
            PeerState peerState = row.peerStateIfAny();
            queues.add(
                    peerState == null
                            ? new Queue(row.origin, row.name(), 0, 0, 0, ReplicationLag.NONE)
                            : new Queue(
                                    row.origin,
                                    row.name(),
                                    peerState.changeCount(),
                                    peerState.queuedBytes(),
                                    peerState.inFlightBytes(),
                                    lags.of(now, peerState)));
        }
        return queues;
    }
}
