package io.grapevine.replication;

import io.grapevine.base.Now;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.Gossip;
import io.grapevine.replication.send.DeltaQueue;
import io.grapevine.replication.send.PeerState;

/**
 * Estimates how far each peer is behind this node.
 *
 * <p>There are three sources. First, the changes that this node has sent and the peer has not acknowledged: up to 16 members this
 * is exact for writes of this node. Second, the number of dots that the peer has seen: if it is lower than this node's number,
 * the peer lacks at least the difference, since the moment when this node had seen more. Third, if these numbers are equal or
 * unknown and the digests differ, the peer lacks something once neither side has changed for some intervals. Equal digests reset
 * all three.
 *
 * <p>The second and third values are only updated when a gossip message of the peer arrives. So a member of a large cluster that
 * sent none for a minute does not count as a minute behind.
 */
final class LagTracker {

    /** After this many intervals without a change on either side, no change is on its way. */
    static final int STUCK_INTERVALS = 5;

    private final OrMap map;
    private final long stuckNanos;
    private final SeenCountHistory history = new SeenCountHistory();

    LagTracker(OrMap map, long intervalNanos) {
        this.map = map;
        stuckNanos = STUCK_INTERVALS * intervalNanos;
    }

    /** Has to be called once per gossip interval. */
    void onTick(Now now) {
        history.note(now.nanos(), map.seenCount());
    }

    /** A gossip message of a peer came. */
    void onGossip(Now now, PeerState peerState, Gossip said) {
        if (said.digest() == map.digest() || !peerState.hasDigest(said.digest())) {
            peerState.saysDigest(now, said.digest(), said.wallMillis());
        }
        if (peerState.deltaQueue != null) {
            peerState.deltaQueue.forgetLost();
        }
        long ahead = map.seenCount() - said.seenCount();
        long still = Math.min(peerState.digestForNanos(now), history.unchangedForNanos(now.nanos()));
        if (said.digest() == map.digest()) {
            peerState.setLacked(0, 0);
        } else if (ahead > 0) {
            peerState.setLacked(ahead, now.nanos() - history.exceededNanos(now.nanos(), said.seenCount()));
        } else if (ahead == 0 && still >= stuckNanos) {
            peerState.setLacked(1, still);
        } else {
            peerState.setLacked(0, 0);
        }
    }

    ReplicationLag of(Now now, PeerState peerState) {
        if (peerState.hasDigest(map.digest())) {
            return ReplicationLag.NONE;
        }
        DeltaQueue deltaQueue = peerState.deltaQueue;
        long forNanos = deltaQueue != null && deltaQueue.unacknowledgedCount() > 0 ? now.nanos() - deltaQueue.oldestNanos(now) : 0;
        return new ReplicationLag(lackedCount(peerState), Math.max(forNanos, peerState.lackedNanos()));
    }

    /** How many writes, removes and evictions the peer is not known to have. */
    long lackedCount(PeerState peerState) {
        if (peerState.hasDigest(map.digest())) {
            return 0;
        }
        DeltaQueue deltaQueue = peerState.deltaQueue;
        return Math.max(deltaQueue == null ? 0 : deltaQueue.unacknowledgedCount(), peerState.lackedCount());
    }
}
