package io.grapevine.replication;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Compares this node with every member that answers, whatever their digests say. A node does that before it goes on with the work of another one, which may
 * have told only some members of its last writes and removals.
 *
 * <p>Callers hold the node's lock, and ask {@link #isDone} until it is.
 */
public final class MemberComparison {

    private final PeerTable peerTable;
    private final AntiEntropy antiEntropy;
    private final BooleanSupplier isConnected;
    /** Exchanges up to this number began before, and may have missed something. */
    private final int before;
    private final Map<Origin, Integer> brokenOffBefore = new LinkedHashMap<>();

    MemberComparison(PeerTable peerTable, AntiEntropy antiEntropy, BooleanSupplier isConnected) {
        this.peerTable = peerTable;
        this.antiEntropy = antiEntropy;
        this.isConnected = isConnected;
        this.before = antiEntropy.lastNumber();
    }

    /**
     * Whether this node knows all that the members that answer knew when this comparison began. Begins further exchanges if it does not.
     *
     * @param least how many members there have to be at least, this one included, however long the others do not answer
     */
    public boolean isDone(Now now, int least) {
        int known = 1;
        boolean isComplete = true;
        if (isConnected.getAsBoolean()) {
            for (PeerSummary peer : peerTable.all()) {
                if (peer.peerState().lastExchange > before) {
                    known++;
                } else if (peer.answers(now)) {
                    isComplete &= isGivenUp(peer);
                    antiEntropy.begin(now, peer.peerState());
                }
            }
        }
        return isComplete && known >= least;
    }

    /** Whether so many exchanges of this comparison have broken off that it waits for the member only if there are too few others. */
    private boolean isGivenUp(PeerSummary peer) {
        int count = peer.peerState().brokenOffCount;
        return count - brokenOffBefore.merge(peer.origin, count, Math::min) >= RequiredExchanges.MAX_BROKEN_OFF;
    }
}
