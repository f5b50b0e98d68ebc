package io.grapevine.replication.repair;

import io.grapevine.base.Now;
import io.grapevine.crdt.OrMap;
import io.grapevine.replication.common.ReplicationSettings;
import io.grapevine.replication.send.PeerState;
import io.grapevine.replication.send.PeerTable;
import io.grapevine.replication.send.Regions;

/**
 * Decides when this node repairs a difference from a peer, and how: by an exchange, or by a {@link Bootstrap} if the node has just started, connected or been
 * paused, and lacks most of what the peer holds.
 */
public final class RepairTrigger {

    private static final int MAX_BOOTSTRAP_TRIES = 3;
    private static final long BOOTSTRAP_WORTH_BYTES = 64 << 10;
    /** For how many gossip intervals the digest of a relay in another region has to differ: changes take their time there. */
    private static final int FAR_WAIT_INTERVALS = 5;
    /** The gossip intervals between two exchanges with such a relay. While clients write, its digest differs all the time. */
    private static final int FAR_INTERVALS = 25;

    private final ReplicationSettings settings;
    private final OrMap map;
    private final PeerTable peerTable;
    private final Regions regions;
    private final Readiness readiness;
    private final Bootstrap bootstrap;
    private final AntiEntropy antiEntropy;
    private final RequiredExchanges requiredExchanges;
    private final CatchUp catchUp;
    private int bootstrapTries;

    public RepairTrigger(ReplicationSettings settings, OrMap map, PeerTable peerTable, Regions regions,
            Readiness readiness, Bootstrap bootstrap, AntiEntropy antiEntropy, RequiredExchanges requiredExchanges,
            CatchUp catchUp) {
        this.settings = settings;
        this.map = map;
        this.peerTable = peerTable;
        this.regions = regions;
        this.readiness = readiness;
        this.bootstrap = bootstrap;
        this.antiEntropy = antiEntropy;
        this.requiredExchanges = requiredExchanges;
        this.catchUp = catchUp;
    }

    public void onConnect() {
        bootstrapTries = 0;
    }

    /** Begins to repair the difference from this peer if there is one, and if it is time to. */
    void consider(Now now, PeerState peerState) {
        if (!readiness.isConnected() || readiness.isFull() || bootstrap.isRunning() || !peerState.differs || !peerState.hasGossiped()) {
            return;
        }
        boolean urgent = readiness.needsExchange();
        if (regions.isFar(peerState) && !catchUp.isAhead(peerState) && isLeftToOthers(now, peerState, urgent)) {
            return;
        }
        if (requiredExchanges.isNeeded() && peerState.isReady() && bootstrapTries < MAX_BOOTSTRAP_TRIES && isWorthBootstrap(map.counts().liveBytes(), peerState.liveBytes())) {
            bootstrapTries++;
            bootstrap.start(now, peerState.address());
        } else {
            antiEntropy.consider(now, peerState, urgent || settings.direct(peerTable.size() + 1) && catchUp.isUrgent(peerState));
        }
    }

    /** Whether a starting node lacks so much of what a peer holds that it streams all of it. */
    static boolean isWorthBootstrap(long heldBytes, long offeredBytes) {
        return offeredBytes > BOOTSTRAP_WORTH_BYTES && heldBytes < offeredBytes / 4;
    }

    /** Whether this node has no reason yet to compare itself with a member of another region. */
    private boolean isLeftToOthers(Now now, PeerState peerState, boolean urgent) {
        if (urgent) {
            return requiredExchanges.lacksReadyMember() && regions.isServedNearby(now);
        }
        // Of two exchanges that begin at the same time, one breaks off. It must not always be the one that would find what differs.
        long pauseNanos = FAR_INTERVALS * settings.intervalNanos() * (peerState.repairLeftToPeer ? 2 : 1);
        return !regions.isCompared(peerState) || now.nanos() - peerState.differsSinceNanos < FAR_WAIT_INTERVALS * settings.intervalNanos()
                || peerState.comparisons.hasBegunWithin(now, pauseNanos);
    }
}
