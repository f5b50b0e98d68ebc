package io.grapevine.roster;

import io.grapevine.base.Deadlines;
import io.grapevine.base.LruMap;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.protocol.RosterMessage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides whether a stopping node may abstain. The others can then be a majority without it, so they need its data: a
 * majority of the voting seats that are not stopping has to confirm that. Otherwise the stop counts like a crash.
 *
 * <p>The stopping node asks its <i>successors</i>, which are the peers that stay, and vote or are about to. Each
 * confirms if it has the same digest, or after an exchange that began after the first query, unless it is stopping too.
 */
final class Handover {

    private static final long QUERY_INTERVAL_NANOS = 20_000_000L;

    /**
     * Signals that are sent together arrive a moment apart. A node with a disk asks only after this time, so that a
     * stop of all nodes leaves all votes in place, and any majority can restart.
     */
    private static final long SIGNAL_SPREAD_NANOS = 200_000_000L;

    private final Membership membership;
    private final OrMap map;
    private final RosterGossip gossip;
    private final SeatPlanner planner;
    private final RosterHost host;

    /** When each stopping peer first asked this node. */
    private final Map<Origin, Long> firstQueryNanos = new LruMap<>(Roster.MAX_SEATS);

    private final Set<Origin> confirmed = new TreeSet<>();
    private long nextQueryNanos = Deadlines.NEVER;

    Handover(Membership membership, OrMap map, RosterGossip gossip, SeatPlanner planner, RosterHost host) {
        this.membership = membership;
        this.map = map;
        this.gossip = gossip;
        this.planner = planner;
        this.host = host;
    }

    // ---- on a node that stays

    void onQuery(Now now, MemberRecord stopping, long entriesDigest) {
        long sinceNanos = firstQueryNanos.computeIfAbsent(stopping.origin(), first -> now.nanos());
        if (!isStopping(membership.self())
                && (entriesDigest == map.digest() || host.tryCatchUp(now, stopping.origin(), sinceNanos))) {
            gossip.send(stopping, RosterMessage.Type.HANDOVER_DONE);
        }
    }

    // ---- on a node that stops

    void onConfirmed(MemberRecord successor) {
        confirmed.add(successor.origin());
    }

    /** Asks the successors that have not confirmed yet. */
    void ask(Now now) {
        if (nextQueryNanos == Deadlines.NEVER) {
            nextQueryNanos = now.nanos() + (gossip.hasDisk() ? SIGNAL_SPREAD_NANOS : 0);
        }
        if (!Deadlines.isDue(now.nanos(), nextQueryNanos)) {
            return;
        }
        nextQueryNanos = now.nanos() + QUERY_INTERVAL_NANOS;
        for (MemberRecord peer : successors()) {
            if (!hasConfirmed(peer)) {
                gossip.askForHandover(peer, map.digest());
            }
        }
    }

    /** Whether this node may abstain. */
    boolean isConfirmed() {
        List<Row> voters = stayingSeats().stream().filter(Row::votes).toList();
        long count = voters.stream()
                .map(row -> membership.peerNamed(row.name()))
                .filter(peer -> peer != null && hasConfirmed(peer))
                .count();
        return 2 * count > voters.size();
    }

    /** Whether it is worth waiting for a successor. For a suspect, it is only while no other one has the data. */
    boolean isPending() {
        List<MemberRecord> successors = successors();
        boolean isAnyConfirmed = successors.stream().anyMatch(this::hasConfirmed);
        return !isConfirmed()
                && successors.stream()
                        .anyMatch(
                                peer -> !hasConfirmed(peer) && (peer.state() == MemberState.ALIVE || !isAnyConfirmed));
    }

    /** Whether the entries would be lost with this node, unless a seat that is down comes back to take them. */
    boolean awaitsRestart() {
        return !gossip.hasDisk()
                && map.counts().visible() > 0
                && !lackingNames().isEmpty();
    }

    /** The seats that may run on without this node's data; none if a successor has it, or if all nodes stop. */
    List<String> lackingNames() {
        return successors().stream().anyMatch(this::hasConfirmed)
                ? List.of()
                : stayingSeats().stream()
                        .filter(row -> row.counts() && !membership.hasStopped(row.name()))
                        .map(Row::name)
                        .toList();
    }

    List<MemberRecord> successors() {
        Roster roster = gossip.roster();
        return membership.peers().stream()
                .filter(peer -> !isStopping(peer))
                .filter(peer -> roster.rowOrNew(peer.name()).votes() || planner.awaitsVote(roster, peer))
                .toList();
    }

    /** Includes the names that are down, because they may return without this node's data. */
    private List<Row> stayingSeats() {
        return gossip.roster().seated().stream()
                .filter(row -> !row.name().equals(membership.self().name()))
                .filter(row -> {
                    MemberRecord peer = membership.peerNamed(row.name());
                    return peer == null || !isStopping(peer);
                })
                .toList();
    }

    private boolean hasConfirmed(MemberRecord peer) {
        return confirmed.contains(peer.origin()) && gossip.hasMerged(peer.origin());
    }

    private static boolean isStopping(MemberRecord member) {
        return member.can(MemberTraits.STOPPING);
    }
}
