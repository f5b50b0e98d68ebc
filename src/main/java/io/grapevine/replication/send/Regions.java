package io.grapevine.replication.send;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.replication.common.Rendezvous;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Which members are near, and through which ones this node reaches the other regions ("Regions" in docs/CONCEPTS.md).
 *
 * <p>A change goes to the near members, and to {@link #RELAYS} relays in each other region, which hand it on there. Periodic comparisons across regions are
 * left to relays, too. Nobody appoints a relay: each node ranks the members that it knows (rendezvous hashing, as {@code EvictionOwners}), so that others take
 * over when one dies.
 *
 * <p>As long as this node or another member has no region or does not know relays, all members are near.
 *
 * <h2>Decision 50: two relays in each other region</h2>
 * Concepts (docs/CONCEPTS.md) explains how writes travel between regions.
 *
 * <ul>
 * <li><b>A long link costs money and time.</b> In three regions of five nodes, a write crosses them 4 times instead of 10.
 * <li><b>Two relays, not one</b>: one may die before it has handed a write on, and a datagram may get lost.
 * <li><b>Nobody is elected.</b> Nodes may disagree on who is a relay: whoever gets a change with the sign for it hands it on. One that does not
 *     acknowledge for half a second is passed over. Others take over every ten minutes, because the two may not reach each other.
 * <li><b>Each writer has relays of its own</b>, so all members share the work, and datagrams still hold several writes.
 * <li><b>All or nobody.</b> A mixture of nodes with and without regions would need a rule for each pair, and clusters are seldom mixed for long.
 * </ul>
 *
 * <h3>Instead of</h3>
 *
 * <ul>
 * <li><i>One gateway in each region</i>: a leader, with elections, and all traffic on one node.
 * <li><i>Relays chosen by key</i>: one write in each datagram, and an acknowledgement for each.
 * <li><i>Coordinates</i> (Vivaldi) guess distances between nodes that never talk. The paths between relays are used, and measured.
 * <li><i>A region that holds only some keys</i>: copies that differ on purpose never have equal digests. Such data belongs into a cluster of its
 *     own.
 * </ul>
 *
 * <p><b>Cost.</b> One short hop more, and most members get a write twice over short links. If both relays die at the same moment, their last writes
 * come with the next comparison, after some seconds.
 */
public final class Regions {

    /** How many members of another region get a change. With two of them, one may die before it has handed it on. */
    static final int RELAYS = 2;
    /** For so long, a new member may not have told its region yet. It counts as near meanwhile. */
    static final long UNTOLD_NANOS = 3_000_000_000L;
    /** So often, others begin to compare themselves across regions: the members that do it may not reach each other. */
    static final long TURN_MILLIS = 600_000;

    private final OrMap map;
    private final PeerTable peerTable;
    private @Nullable String own;
    private Function<Origin, @Nullable String> regionOf = peer -> null;

    private Now now;
    private boolean isOutdated;
    private boolean isSplit;
    /** When all members had last told their regions. */
    private long toldNanos;
    private final List<PeerSummary> near = new ArrayList<>();
    private final List<PeerState> relays = new ArrayList<>();
    /** The members elsewhere with which this node compares itself, as a relay of its region. */
    private final List<PeerSummary> compared = new ArrayList<>();
    /** These and the near ones. */
    private final List<PeerSummary> nearAndCompared = new ArrayList<>();
    /** The result of the last call of {@link #ringNeighbours}. */
    private List<PeerState> ringNeighbours = List.of();

    public Regions(OrMap map, PeerTable peerTable, Now now) {
        this.map = map;
        this.peerTable = peerTable;
        this.now = now;
    }

    /**
     * @param region this node's region; null if it has none
     * @param of the regions of other members; null for one that has none or does not know relays
     */
    public void set(@Nullable String region, Function<Origin, @Nullable String> of) {
        own = region;
        regionOf = of;
        isOutdated = region != null;
    }

    /** A peer is new, has changed, or is gone. */
    public void onPeers() {
        isOutdated = own != null;
    }

    /** Has to be called once per gossip interval: relays may have become silent, and members may have told their regions. */
    public void onTick(Now at) {
        now = at;
        isOutdated = own != null;
    }

    /** Whether there are several regions, and relays between them. */
    private boolean isSplit() {
        if (isOutdated) {
            isOutdated = false;
            update();
        }
        return isSplit;
    }

    private void update() {
        near.clear();
        relays.clear();
        compared.clear();
        nearAndCompared.clear();
        ringNeighbours = List.of();
        SortedMap<String, List<PeerSummary>> elsewhere = new TreeMap<>();
        boolean all = true;
        for (PeerSummary peer : peerTable.all()) {
            String region = regionOf.apply(peer.origin);
            all &= region != null;
            if (region == null || region.equals(own)) {
                near.add(peer);
            } else {
                elsewhere.computeIfAbsent(region, any -> new ArrayList<>()).add(peer);
            }
        }
        toldNanos = all ? now.nanos() : toldNanos;
        isSplit = !elsewhere.isEmpty() && (all || isSplit && now.nanos() - toldNanos < UNTOLD_NANOS);
        if (isSplit) {
            boolean compares = isRelayForComparisons();
            elsewhere.forEach((region, members) -> {
                relays(members, map.self().low()).forEach(relay -> relays.add(relay.peerState()));
                if (compares) {
                    compared.addAll(relays(members, seed(region)));
                }
            });
            nearAndCompared.addAll(near);
            nearAndCompared.addAll(compared);
        }
    }

    /** Ranks the members of a region that compare themselves with those of others. */
    private long seed(String region) {
        return region.hashCode() ^ now.wallMillis() / TURN_MILLIS << Integer.SIZE;
    }

    /** Whether fewer than {@link #RELAYS} ready members of this node's region rank higher than this node. */
    private boolean isRelayForComparisons() {
        long seed = seed(String.valueOf(own));
        long mine = Rendezvous.mix(seed ^ map.self().low());
        return near.stream().filter(peer -> isUsable(peer) && Long.compareUnsigned(Rendezvous.mix(seed ^ peer.origin.low()), mine) > 0).count() < RELAYS;
    }

    private List<PeerSummary> relays(List<PeerSummary> members, long seed) {
        Comparator<PeerSummary> rank = (one, other) -> Long.compareUnsigned(Rendezvous.mix(seed ^ other.origin.low()), Rendezvous.mix(seed ^ one.origin.low()));
        return members.stream().sorted(Comparator.comparing((PeerSummary peer) -> !isUsable(peer)).thenComparing(rank)).limit(RELAYS).toList();
    }

    /** Whether a member is ready, and acknowledges what it gets. */
    private boolean isUsable(PeerSummary peer) {
        PeerState peerState = peer.peerStateIfAny();
        return peer.ready && (peerState == null || peerState.deltaQueue == null || !peerState.deltaQueue.isSilent(now));
    }

    /** The near members, in no particular order. */
    public Collection<PeerSummary> near() {
        return isSplit() ? near : peerTable.all();
    }

    public int nearCount() {
        return isSplit() ? near.size() : peerTable.size();
    }

    /** As {@link PeerTable#chooseRandom}, of the near members. */
    List<PeerState> chooseNear(int count) {
        return isSplit() ? peerTable.chooseRandom(near, count) : peerTable.chooseRandom(count);
    }

    /** As {@link PeerTable#ringNeighbours}, of the near members. */
    List<PeerState> ringNeighbours(int count) {
        if (!isSplit()) {
            return peerTable.ringNeighbours(map.self(), count);
        }
        if (ringNeighbours.isEmpty()) {
            ringNeighbours = PeerTable.ringNeighbours(near, map.self(), count);
        }
        return ringNeighbours;
    }

    /** The members of other regions that get each write of this node, and hand it on. */
    public List<PeerState> relays() {
        return isSplit() ? relays : List.of();
    }

    /** Whether a member is in another region, behind relays. */
    public boolean isFar(PeerState peerState) {
        if (!isSplit()) {
            return false;
        }
        String region = regionOf.apply(peerState.origin);
        return region != null && !region.equals(own);
    }

    /** Whether this node looks for differences from a member all the time. */
    public boolean isCompared(PeerState peerState) {
        return !isFar(peerState) || compared.stream().anyMatch(peer -> peer.origin.equals(peerState.origin));
    }

    /** Chooses among the members with which this node compares itself. */
    public List<PeerState> chooseCompared(int count) {
        return isSplit() ? peerTable.chooseRandom(nearAndCompared, count) : peerTable.chooseRandom(count);
    }

    /** Whether a near member is ready and answers, so that a node that starts need not fetch everything from afar. */
    public boolean isServedNearby(Now at) {
        return isSplit() && near.stream().anyMatch(peer -> peer.ready && peer.answers(at) && !peer.isGivenUp());
    }
}
