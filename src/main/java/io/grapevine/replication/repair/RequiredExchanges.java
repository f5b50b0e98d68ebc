package io.grapevine.replication.repair;

import io.grapevine.base.Now;
import io.grapevine.crdt.OrMap;
import io.grapevine.replication.common.ReplicationSettings;
import io.grapevine.replication.send.PeerState;
import io.grapevine.replication.send.PeerSummary;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether this node has compared itself with other members since its start, its last connect or its last process pause
 * (docs/CONCEPTS.md, "Readiness").
 *
 * <p>One exchange with a ready member is not enough, because that member may itself be behind the others: their deltas may be late or lost. So
 * exchanges are needed with all ready members that answer, and with others that have seen more writes than this node. In large clusters no node can
 * compare itself with all; there the members count that said that they have seen more. If no member is ready, an exchange with every member that answers
 * is needed.
 *
 * <p>A starting node then waits for silent members too, except in large clusters: a member that gets little CPU time is unready and silent, and may hold all
 * entries. Once it is declared dead, it counts as a missing seed.
 */
public final class RequiredExchanges {

    private final ReplicationSettings settings;
    private final OrMap map;
    private boolean needed;
    private boolean starting;
    private long neededSinceNanos;
    private String why = "";
    private boolean metReady;
    private boolean awaitsMemberList;
    private @Nullable String apart;

    public RequiredExchanges(ReplicationSettings settings, OrMap map) {
        this.settings = settings;
        this.map = map;
    }

    /**
     * Requires a new exchange before the node is ready. A node that is still starting stays so, whatever the reason of this call.
     */
    public void requireExchange(Now now, boolean atStart, String reason) {
        starting = atStart || needed && starting;
        needed = true;
        neededSinceNanos = now.nanos();
        why = reason;
        metReady = false;
    }

    /** @param why why a starting node must not be ready without the nodes at its seeds, with which it cannot talk; null if that is not so */
    void onSeeds(@Nullable String why) {
        apart = why;
    }

    void setAwaitsMemberList(boolean awaits) {
        awaitsMemberList = awaits;
    }

    boolean isNeeded() {
        return needed;
    }

    /** Whether this node was not ready yet since its start or its last connect. */
    public boolean isStarting() {
        return needed && starting;
    }

    /** Whether this node is {@linkplain #isStarting starting}, and there are others. Until they would have answered, there may be some. */
    boolean isLoading(Now now, Collection<PeerSummary> peers) {
        return isStarting() && (!peers.isEmpty() || apart != null || now.nanos() - neededSinceNanos < PeerSummary.ANSWERING_NANOS);
    }

    /** Whether this node still has to compare itself with a first ready member. */
    boolean lacksReadyMember() {
        return needed && !metReady;
    }

    String why() {
        return starting && apart != null ? apart : why;
    }

    /**
     * A comparison with this peer is complete.
     *
     * @return whether it was the first one with a ready member, so that the others should be asked for their digests
     */
    boolean onExchangeDone(PeerState peerState) {
        boolean first = needed && !metReady && peerState.comparisons.isCompleteSince(neededSinceNanos, true);
        metReady |= first;
        return first;
    }

    /**
     * Decides again whether an exchange is still needed.
     *
     * @param seedsAnswered whether all seeds have answered
     * @param alone whether this node is its only seed
     */
    void judge(Now now, Collection<PeerSummary> peers, boolean seedsAnswered, boolean alone) {
        if (!needed) {
            return;
        }
        boolean direct = settings.direct(peers.size() + 1);
        boolean awaitsSilentPeers = starting && !metReady && direct;
        boolean anyAnswers = false;
        for (PeerSummary peer : peers) {
            anyAnswers |= peer.answers(now);
            if ((awaitsSilentPeers || peer.answers(now)) && needsExchange(peer, direct)) {
                return;
            }
        }
        long waited = now.nanos() - neededSinceNanos;
        if (metReady) {
            // The first seed can answer with an equal digest before the others are known. They get as long to answer
            // as known members do.
            needed = starting && awaitsMemberList && waited < PeerSummary.ANSWERING_NANOS;
        } else if (starting) {
            needed = apart != null || !(alone || seedsAnswered && anyAnswers || waited >= settings.joinTimeoutNanos());
        } else {
            needed = !(anyAnswers || peers.isEmpty() || waited >= PeerSummary.ANSWERING_NANOS);
        }
        if (!needed) {
            // If these turn out to hold many entries that are missing here, this node is behind (CatchUp).
            peers.forEach(peer -> peer.needsExchange |= !peer.answers(now) || peer.isGivenUp());
        }
    }

    private boolean needsExchange(PeerSummary peer, boolean direct) {
        PeerState peerState = peer.peerStateIfAny();
        // A peer that became ready after the exchange may have learned entries that this node lacks. So that exchange is not enough.
        if (peerState != null && peerState.comparisons.isCompleteSince(neededSinceNanos, peer.ready)) {
            return false;
        }
        return !metReady || !peer.isGivenUp() && (peer.ready && direct || hasSeenMore(peer));
    }

    /** Whether the peer had seen more writes when it first answered than this node has seen by now. */
    private boolean hasSeenMore(PeerSummary peer) {
        PeerState peerState = peer.peerStateIfAny();
        return peerState != null && peerState.hasGossiped() && peerState.firstSeenCount() > map.seenCount();
    }
}
