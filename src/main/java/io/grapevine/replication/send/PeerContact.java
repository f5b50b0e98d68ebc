package io.grapevine.replication.send;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.base.WriteTimeline;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Tells which peers this node is in contact with. Writes find a silent peer sooner than the failure detector does. */
public final class PeerContact {

    /** No node of a large cluster can compare itself with most others, so this many are enough. */
    private static final int MAX_COMPARISONS = 8;

    private final PeerTable peerTable;
    private final Regions regions;
    private final ReplyWaits replies;

    public PeerContact(PeerTable peerTable, Regions regions, ReplyWaits replies) {
        this.peerTable = peerTable;
        this.regions = regions;
        this.replies = replies;
    }

    /** How many peers are alive or suspect. */
    public int peerCount() {
        return peerTable.size();
    }

    /**
     * False for a peer that has been silent since a write gave up on it, and for a silent suspect. A suspect that
     * answers is reached, because a node that returns from a partition suspects all others.
     */
    public boolean isReached(Now now, Origin origin, boolean isSuspect) {
        PeerSummary peer = peerTable.summary(origin);
        if (peer == null) {
            return false;
        }
        boolean isCutOff = isGivenUp(peer) && now.nanos() - peer.heardNanos >= WriteTimeline.MAX_HELD_NANOS;
        return !isCutOff && (peer.answers(now) || !isSuspect);
    }

    /**
     * Whether this node has fetched what enough peers had at a time. A peer in another region counts without a
     * comparison, unless this node is the relay that makes it.
     */
    public boolean hasComparedSince(long nanos, Predicate<Set<String>> isEnough) {
        Set<String> names = new TreeSet<>();
        int count = 0;
        for (PeerState peer : peerTable.met().toList()) {
            boolean isCompared = peer.comparisons.hasFetchedSince(nanos);
            count += isCompared ? 1 : 0;
            if (isCompared || !regions.isCompared(peer)) {
                names.add(peer.peer().name());
            }
        }
        return count >= MAX_COMPARISONS || isEnough.test(names);
    }

    /** Whether replies have stopped waiting for a peer that has not caught up since. */
    public boolean isAnySkipped() {
        return peerTable.met().anyMatch(PeerState::isSkipped);
    }

    /** Whether writes have given up on all the peers that they would wait for. */
    public boolean hasGivenUpOnAll() {
        boolean hasGivenUp = false;
        for (PeerSummary peer : regions.near()) {
            PeerState state = peer.peerStateIfAny();
            if (state == null || state.isWaitedFor()) {
                return false;
            }
            hasGivenUp |= isGivenUp(peer);
        }
        return hasGivenUp;
    }

    /** Increases whenever replies stop waiting for a peer. */
    public int skipCount() {
        return replies.skipCount();
    }

    private static boolean isGivenUp(PeerSummary peer) {
        PeerState state = peer.peerStateIfAny();
        return state != null && state.isSkipped();
    }
}
