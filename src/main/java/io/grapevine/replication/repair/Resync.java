package io.grapevine.replication.repair;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.replication.common.ReplicationSettings;
import io.grapevine.replication.send.PeerState;
import io.grapevine.replication.send.PeerSummary;
import io.grapevine.replication.send.Regions;
import java.util.Map;
import java.util.TreeMap;

/**
 * Estimates when a node without a lease has the writes that it missed during a pause or a partition. It only observes
 * gossip and anti-entropy, and starts neither.
 *
 * <p>Equal digests alone are not enough: a peer that has declared this node dead does not send it the next write, and
 * one that has given up on it does not wait for it. So a comparison counts only if the peer has reported before that it
 * has the same member table, and does not skip this node. In a small region, the node needs a comparison
 * with each ready peer of its region. In a larger region, any ready peer is enough.
 */
public final class Resync {

    private final ReplicationSettings settings;
    private final Regions regions;
    /** When each peer first reported the same member table as this node's, and did not skip it. */
    private final Map<Origin, Long> agreedNanos = new TreeMap<>();

    /** The exchanges with each peer that broke off during the isolation, and so are no reason to give up on it. */
    private final Map<Origin, Integer> brokenOffBefore = new TreeMap<>();

    private boolean isNeeded;
    /** Whether the node reports its staleness. Otherwise nobody calls {@link #judge}, and no resync ends. */
    private boolean isJudged;

    public Resync(ReplicationSettings settings, Regions regions) {
        this.settings = settings;
        this.regions = regions;
    }

    /** The peers may have acknowledged writes without this node until now. Earlier comparisons do not count. */
    public void require() {
        isNeeded = true;
        brokenOffBefore.clear();
        agreedNanos.clear();
    }

    public void onGossip(Now now, PeerState peer, boolean skipsThisNode, boolean hasSameMembers) {
        if (skipsThisNode) {
            agreedNanos.remove(peer.origin);
        } else if (isNeeded && (hasSameMembers || !isDirect())) {
            agreedNanos.putIfAbsent(peer.origin, now.nanos());
        }
    }

    private boolean isCompared(PeerSummary peer) {
        Long agreed = agreedNanos.get(peer.origin);
        return agreed != null && peer.peerState().comparisons.isCompleteSince(agreed, false);
    }

    /** Ends the resync if the comparisons are complete. Takes time in proportion to the number of peers. */
    public void judge() {
        isJudged = true;
        if (!isNeeded) {
            return;
        }
        int done = 0;
        int missing = 0;
        for (PeerSummary peer : regions.near()) {
            if (peer.ready && isCompared(peer)) {
                done++;
            } else if (peer.ready && !isGivenUp(peer)) {
                missing++;
            }
        }
        if (missing == 0 || done > 0 && !isDirect()) {
            isNeeded = false;
            agreedNanos.clear();
        }
    }

    public boolean isNeeded() {
        return isNeeded;
    }

    /** Whether the node stays stale until its next exchanges end, so that they need a {@link TtlCheck}. */
    public boolean isAwaited() {
        return isNeeded && isJudged;
    }

    private boolean isGivenUp(PeerSummary peer) {
        PeerState state = peer.peerStateIfAny();
        int count = state == null ? 0 : state.comparisons.brokenOffCount();
        return count - brokenOffBefore.merge(peer.origin, count, Math::min) >= PeerSummary.MAX_BROKEN_OFF;
    }

    private boolean isDirect() {
        return settings.direct(regions.nearCount() + 1);
    }
}
