package io.grapevine.replication.repair;

import io.grapevine.base.Now;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.Gossip;
import io.grapevine.replication.send.PeerState;
import io.grapevine.replication.send.PeerSummary;
import io.grapevine.replication.send.Regions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether this node, although ready, lacks many entries of members that it has met since its start. These are seeds
 * that were silent when it started, or members from the other side of a partition.
 *
 * <p>Such a node is behind, and not ready until it has compared itself with one of these members. But clients need nodes that
 * answer: the node stays ready if too few other members are ready. If two nodes lack many entries of each other, only the one
 * that holds less stops being ready (see the documentation of this package). For a node that starts, connects or was paused, see {@link RequiredExchanges}.
 */
public final class CatchUp {

    /** At least this many missing entries count as many; fewer arrive within some milliseconds. */
    private static final long MUCH_ENTRIES = 1_024;
    private static final long MUCH_BYTES = 64 << 10;
    /** At least this part of the map has to be missing, a sixteenth: under load as many writes may be on their way. */
    private static final int MUCH_PART = 16;

    static final String CAUGHT_UP = "caught up: no member is known to hold many entries that are missing here";
    private static final String WAITS = "behind: fetching many entries that other members hold";
    private static final String SERVES =
            "ready though behind: other members hold many entries that are missing here, but too few of them are ready";

    private final OrMap map;
    private final Regions regions;
    /** Members that hold many entries which this node lacks, and with which it has not compared itself since. */
    private final List<PeerState> ahead = new ArrayList<>();
    private boolean needed;
    private @Nullable String told;

    public CatchUp(OrMap map, Regions regions) {
        this.map = map;
        this.regions = regions;
    }

    /** Whether this node is not ready because it is behind. */
    boolean isNeeded() {
        return needed;
    }

    /** Whether the peer holds many entries that this node lacks, and the two have not been compared since. */
    boolean isAhead(PeerState peerState) {
        return ahead.contains(peerState);
    }

    /** The text for the readiness answer and the log; null if this node is not behind. */
    @Nullable String reason() {
        return ahead.isEmpty() ? null : needed ? WAITS : SERVES;
    }

    /** The text of {@link #reason}, or {@link #CAUGHT_UP}, if it has changed since the last call; else null. */
    @Nullable String pollChangedReason() {
        String words = reason();
        if (Objects.equals(words, told)) {
            return null;
        }
        told = words;
        return words == null ? CAUGHT_UP : words;
    }

    /** Whether the peer may hold many entries that this node lacks, so that the two should compare themselves at once. */
    boolean isUrgent(PeerState peerState) {
        return peerState.needsExchange() && peerState.isReady() && holdsMore(peerState);
    }

    /** A gossip message came: it says how many bytes the peer holds and how many writes it has seen. */
    void onGossip(Now now, PeerState peerState, Gossip said) {
        if (peerState.needsExchange()) {
            if (!said.ready() && !peerState.wasMetReady() && !holdsMore(peerState)) {
                // The peer has just started, and will fetch its entries from here.
                peerState.setNeedsExchange(false);
            } else if (said.liveBytes() - map.counts().liveBytes() >= Math.max(MUCH_BYTES, said.liveBytes() / MUCH_PART)) {
                // A peer with more bytes that has seen fewer writes was away while entries were removed: it is not ahead.
                if (said.seenCount() > map.seenCount()) {
                    findAhead(peerState, true);
                }
            }
        }
        judge(now);
    }

    /** An exchange has found entries that only the peer holds. */
    void onMissing(Now now, PeerState peerState, long entries) {
        if (peerState.needsExchange() && entries >= Math.max(MUCH_ENTRIES, map.counts().entries() / MUCH_PART)) {
            findAhead(peerState, holdsMore(peerState));
            judge(now);
        }
    }

    private void findAhead(PeerState peerState, boolean takesOver) {
        peerState.holdsMore = takesOver;
        if (!ahead.contains(peerState)) {
            ahead.add(peerState);
        }
    }

    /** An exchange with the peer is complete: this node has all that the peer had. */
    void onCompared(PeerState peerState, boolean wasReady) {
        peerState.setNeedsExchange(false);
        peerState.holdsMore = false;
        if (ahead.remove(peerState) && wasReady) {
            ahead.forEach(other -> other.holdsMore = false);
            ahead.clear();
        }
        needed &= !ahead.isEmpty();
    }

    /** Decides again whether this node has to stop being ready: members may have left, stopped answering, or become ready. */
    void judge(Now now) {
        if (ahead.isEmpty()) {
            needed = false;
            return;
        }
        ahead.removeIf(peerState -> peerState.gone);
        boolean replaced = false;
        boolean byFar = false;
        for (PeerState peerState : ahead) {
            if (peerState.holdsMore && peerState.isReady() && peerState.answers(now)) {
                replaced = true;
                byFar |= peerState.liveBytes() / 4 >= map.counts().liveBytes();
            }
        }
        needed = replaced && (needed || byFar || isSpared(now));
    }

    /**
     * Whether at least half of the members of this region stay ready without this node: those that hold more, and of the others
     * those with higher origins. The clients of a region that was cut off would else have no node there once it is back.
     */
    private boolean isSpared(Now now) {
        int members = 1;
        int goOn = 0;
        for (PeerSummary peer : regions.near()) {
            if (peer.answers(now)) {
                PeerState peerState = peer.peerStateIfAny();
                members++;
                goOn += peer.ready && (peerState != null && peerState.holdsMore || peer.origin.compareTo(map.self()) > 0) ? 1 : 0;
            }
        }
        return 2 * goOn >= members;
    }

    /**
     * Whether the peer holds more than this node. Between equals the higher origin decides, so that never both stop being ready.
     */
    private boolean holdsMore(PeerState peerState) {
        int order = Long.compare(peerState.liveBytes(), map.counts().liveBytes());
        return order > 0 || order == 0 && peerState.origin.compareTo(map.self()) > 0;
    }
}
