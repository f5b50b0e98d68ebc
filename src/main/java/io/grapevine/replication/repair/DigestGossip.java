package io.grapevine.replication.repair;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.protocol.ReplicationMessage.Gossip;
import io.grapevine.replication.common.ReplicationEvent;
import io.grapevine.replication.common.ReplicationOutput;
import io.grapevine.replication.common.ReplicationSettings;
import io.grapevine.replication.send.ActivePeers;
import io.grapevine.replication.send.PeerState;
import io.grapevine.replication.send.PeerTable;
import io.grapevine.replication.send.Regions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges digests with the peers, and has the {@link RepairTrigger} repair the differences that they show. A digest
 * travels with each probe, and in messages of its own while the map changes or differs from that of a peer.
 */
public final class DigestGossip {

    /** For this many intervals after a change, a node sends gossip messages. */
    private static final int ACTIVE_INTERVALS = 15;

    /** Hears each gossip message of a peer. */
    public interface Listener {
        void onGossip(Now now, PeerState peer, Gossip gossip);
    }

    private final ReplicationSettings settings;
    private final OrMap map;
    private final PeerTable peerTable;
    private final Regions regions;
    private final ActivePeers activePeers;
    private final Readiness readiness;
    private final RequiredExchanges requiredExchanges;
    private final CatchUp catchUp;
    private final RepairTrigger repairs;
    private final Listener listener;
    private final ReplicationOutput wire;

    private int membersHash;
    private boolean mustAskAll;
    private long lastDigest;
    private int activeIntervals = ACTIVE_INTERVALS;

    public DigestGossip(
            ReplicationSettings settings,
            OrMap map,
            PeerTable peerTable,
            Regions regions,
            ActivePeers activePeers,
            Readiness readiness,
            RequiredExchanges requiredExchanges,
            CatchUp catchUp,
            RepairTrigger repairs,
            Listener listener,
            ReplicationOutput wire) {
        this.settings = settings;
        this.map = map;
        this.peerTable = peerTable;
        this.regions = regions;
        this.activePeers = activePeers;
        this.readiness = readiness;
        this.requiredExchanges = requiredExchanges;
        this.catchUp = catchUp;
        this.repairs = repairs;
        this.listener = listener;
        this.wire = wire;
    }

    // ---- inputs

    public void onMembersHash(int hash) {
        membersHash = hash;
    }

    /** Something has changed, so that digests may differ. */
    public void activate() {
        activeIntervals = ACTIVE_INTERVALS;
    }

    public void onGossip(Now now, PeerState peerState, Gossip gossip) {
        peerState.isLoading = isLoading(peerState, gossip);
        peerState.onGossip(gossip);
        if (peerState.deltaQueue != null) {
            peerState.deltaQueue.onGossip();
        }
        listener.onGossip(now, peerState, gossip);
        catchUp.onGossip(now, peerState, gossip);
        if (gossip.digest() == map.digest()) {
            peerState.differs = false;
            peerState.comparisons.onEqualDigest(now, peerState.isReady());
            activePeers.onEqual(now, peerState);
            onExchangeDone(peerState, peerState.isReady());
        } else if (!regions.isCompared(peerState) && !readiness.needsExchange() && !catchUp.isAhead(peerState)) {
            // The relays look for what differs.
            peerState.differs = false;
        } else if (!peerState.differs) {
            peerTable.differs(now, peerState);
            activate();
        }
        boolean wantsToKnow = peerState.differs || !gossip.ready() || readiness.needsExchange();
        if (wantsToKnow && (!peerState.told || now.nanos() - peerState.toldNanos >= settings.intervalNanos())) {
            send(now, peerState);
        }
        repairs.consider(now, peerState);
    }

    /** Whether a nearby peer is about to stream the whole map, or is doing so. */
    private boolean isLoading(PeerState peerState, Gossip gossip) {
        return !gossip.ready()
                && gossip.digest() != map.digest()
                && settings.isSynchronous(regions.nearCount() + 1)
                && !regions.isFar(peerState)
                && (peerState.hasGossiped()
                        ? peerState.isLoading
                        : RepairTrigger.isWorthBootstrap(
                                gossip.liveBytes(), map.counts().liveBytes()));
    }

    public void onExchangeDone(PeerState peerState, boolean wasReady) {
        mustAskAll |= readiness.onExchangeDone(peerState, wasReady);
    }

    public void onBootstrapOver(Now now) {
        activate();
        peerTable.differing().forEach(peerState -> repairs.consider(now, peerState));
    }

    /**
     * This node has become ready or unready. It tells some peers at once: they may be waiting for a ready node, or have
     * to become ready in its place.
     */
    public void onReadiness(Now now) {
        peerTable.chooseRandom(settings.fanout()).forEach(peerState -> send(now, peerState));
    }

    public void onTick(Now now) {
        if (map.digest() != lastDigest) {
            lastDigest = map.digest();
            activate();
        }
        List<PeerState> differing = peerTable.differing();
        if (activeIntervals > 0 || !differing.isEmpty() || readiness.needsExchange()) {
            activeIntervals = Math.max(0, activeIntervals - 1);
            spreadDigest(now);
        }
        differing.forEach(peerState -> repairs.consider(now, peerState));
    }

    // ---- outputs

    /** Asks the members for their digests if an exchange has made that due, and reports a change of {@link CatchUp}. */
    public void flush(Now now) {
        if (mustAskAll) {
            mustAskAll = false;
            spreadDigest(now);
        }
        String news = catchUp.pollChangedReason();
        if (news != null) {
            wire.report(
                    news.equals(CatchUp.CAUGHT_UP) ? ReplicationEvent.Kind.CAUGHT_UP : ReplicationEvent.Kind.BEHIND,
                    news);
        }
    }

    public int membersHash() {
        return membersHash;
    }

    /**
     * The gossip message that travels with probes and acks.
     *
     * @param to the receiver; null if it is not a peer yet
     */
    public Gossip message(Now now, @Nullable Origin to) {
        return message(now, to == null ? null : peerTable.get(to));
    }

    private Gossip message(Now now, @Nullable PeerState peerState) {
        boolean busy = peerState != null && !peerState.isIdle();
        // An equal digest would let a loading peer become ready while writers here still do not wait for it.
        // A different one makes it begin an exchange.
        long digest = peerState != null && peerState.isLoading ? ~map.digest() : map.digest();
        return new Gossip(
                digest,
                map.counts().liveBytes(),
                membersHash,
                busy,
                readiness.isReady(),
                readiness.isFull(),
                Math.max(0, now.wallMillis()),
                map.seenCount(),
                map.digestTag(),
                peerState != null && peerState.isSkipped());
    }

    /**
     * Tells random members this node's digest. A starting node tells all members of a small cluster, because it needs
     * all their digests.
     */
    private void spreadDigest(Now now) {
        boolean all = requiredExchanges.isNeeded() && settings.direct(peerTable.size() + 1);
        (all ? peerTable.chooseRandom(peerTable.size()) : regions.chooseCompared(settings.fanout()))
                .forEach(peerState -> send(now, peerState));
    }

    private void send(Now now, PeerState peerState) {
        peerState.told = true;
        peerState.toldNanos = now.nanos();
        wire.send(peerState.address(), message(now, peerState));
    }
}
