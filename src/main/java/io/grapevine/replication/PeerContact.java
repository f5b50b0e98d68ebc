package io.grapevine.replication;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import java.util.function.Predicate;

/** Tells which peers this node is in contact with. Writes find a silent peer sooner than the failure detector does. */
public final class PeerContact {

    private final PeerTable peerTable;
    private final Regions regions;
    private final ActivePeers activePeers;

    PeerContact(PeerTable peerTable, Regions regions, ActivePeers activePeers) {
        this.peerTable = peerTable;
        this.regions = regions;
        this.activePeers = activePeers;
    }

    /** How many peers are alive or suspect. */
    public int peerCount() {
        return peerTable.size();
    }

    /**
     * Counts the peers, without those that have been silent since a write gave up on them, and without silent suspects.
     * A suspect that answers still counts, because a node that returns from a partition suspects all others.
     */
    public int reachedCount(Now now, Predicate<Origin> isSuspect) {
        int reached = 0;
        for (PeerSummary peer : peerTable.all()) {
            boolean isCutOff = isGivenUp(peer) && now.nanos() - peer.heardNanos >= ActivePeers.MAX_HELD_NANOS;
            if (!isCutOff && (peer.answers(now) || !isSuspect.test(peer.origin))) {
                reached++;
            }
        }
        return reached;
    }

    /** Whether writes have given up on all the peers that they would wait for. */
    public boolean hasGivenUpOnAll() {
        boolean hasGivenUp = false;
        for (PeerSummary peer : regions.near()) {
            PeerState state = peer.peerStateIfAny();
            if (state == null || ActivePeers.isWaitedFor(state)) {
                return false;
            }
            hasGivenUp |= isGivenUp(peer);
        }
        return hasGivenUp;
    }

    /** Grows just before replies stop waiting for a peer. Any thread may read it. */
    public int giveUpCount() {
        return activePeers.giveUpCount();
    }

    private static boolean isGivenUp(PeerSummary peer) {
        PeerState state = peer.peerStateIfAny();
        return state != null && state.isSkipped();
    }
}
