package io.grapevine.roster;

import io.grapevine.base.Origin;
import io.grapevine.base.Quorum;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.roster.Row.Presence;
import io.grapevine.roster.Row.Run;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Answers who counts for a majority, and who may hold data that this node cannot reach. Every set of names includes
 * this node implicitly. A {@link Quorum} follows the roster while a request waits. Callers hold the node's lock.
 */
public final class RosterView {

    private final Membership membership;
    private final RosterGossip gossip;
    private final FormerPeers formerPeers;

    RosterView(Membership membership, RosterGossip gossip, FormerPeers formerPeers) {
        this.membership = membership;
        this.gossip = gossip;
        this.formerPeers = formerPeers;
    }

    /** All rows, sorted by name. */
    public List<Row> rows() {
        return List.copyOf(gossip.roster().rows());
    }

    public Roster current() {
        return gossip.roster();
    }

    /** Whether this node has started with the roster of its previous run. */
    public boolean isRestored() {
        return gossip.isRestored();
    }

    /** Whether this node has lost its roster file, and no peer has replaced it yet. */
    public boolean isLost() {
        return gossip.isLost();
    }

    // ---- who counts

    /** Whether this node and the peers with these names are a majority. */
    public boolean isMajority(Predicate<String> peers) {
        return isStandalone() || gossip.roster().isMajority(withSelf(peers));
    }

    /** Whether the living members are a majority, as far as the failure detector can tell. */
    public boolean reachesMajority() {
        return isMajority(membership::isLiving);
    }

    /** Whether a reply of this peer counts. It does not while the peer has a roster that this node has not merged. */
    public boolean hasMerged(Origin peer) {
        return gossip.hasMerged(peer);
    }

    public Seats seats() {
        return new Seats(gossip.roster().seated());
    }

    /** The seats of this node's region. Regions count only if this node and all seats have one. */
    public Seats regionSeats() {
        String region = membership.self().region();
        List<Row> all = gossip.roster().seated();
        return region == null
                        || all.stream().anyMatch(row -> row.status().region().isEmpty())
                ? new Seats(all)
                : new Seats(all.stream()
                        .filter(row -> row.status().region().equals(region))
                        .toList());
    }

    public Quorum majority() {
        return majorityOf(() -> gossip.roster().seated());
    }

    /** A majority of the seats in this node's region, or of its living members if none of them has a seat. */
    public Quorum regionMajority() {
        String region = Objects.requireNonNullElse(membership.self().region(), "");
        Supplier<List<Row>> seats = () -> gossip.roster().seated().stream()
                .filter(row -> row.status().region().equals(region))
                .toList();
        if (!gossip.roster().isFounded() || seats.get().stream().anyMatch(Row::counts)) {
            return majorityOf(seats);
        }
        Set<String> living = new TreeSet<>();
        membership.living().stream()
                .filter(member ->
                        Objects.equals(member.region(), membership.self().region()))
                .forEach(member -> living.add(member.name()));
        return Quorum.of(living.size() / 2 + 1, living);
    }

    /** The current {@link #members}, except for those that stop meanwhile, and never less than a majority. */
    public Quorum all() {
        Set<String> members = members();
        Quorum majority = majority();
        return peers -> Math.max(majority.missing(peers), (int) members.stream()
                .filter(withSelf(peers::contains).negate())
                .filter(this::isMember)
                .count());
    }

    /** This node, and the others that may be running: those that live, and those that count against a side. */
    public Set<String> members() {
        Set<String> names = new TreeSet<>();
        gossip.roster().seated().forEach(row -> names.add(row.name()));
        membership.peers().forEach(peer -> names.add(peer.name()));
        names.removeIf(name -> !isMember(name));
        names.add(membership.self().name());
        return names;
    }

    // ---- who may hold data

    /** The names that may hold data, and are not living. */
    public List<String> absentNames() {
        return gossip.roster().rows().stream()
                .filter(this::isAbsent)
                .map(Row::name)
                .toList();
    }

    public boolean isAbsent(String name) {
        Row row = gossip.roster().row(name);
        return row != null && isAbsent(row);
    }

    /** Whether a replica may exist that is no peer of this node. */
    public boolean isAnyAbsent() {
        return horizon() >= 0;
    }

    /** Whether an absent member was lost before this timestamp, or at an unknown time. */
    public boolean isAnyAbsentSince(long timestamp) {
        return gossip.roster().rows().stream()
                .filter(this::isAbsent)
                .anyMatch(row ->
                        row.presence() == Presence.PRESENT || row.status().horizon() < timestamp);
    }

    /** An absent member may have the values that began up to this timestamp. It is -1 if none is absent. */
    public long horizon() {
        long horizon = gossip.roster().isFounded() ? formerPeers.horizon() : Long.MAX_VALUE;
        for (Row row : gossip.roster().rows()) {
            if (isAbsent(row)) {
                horizon = Math.max(
                        horizon,
                        row.presence() == Presence.PRESENT
                                ? Long.MAX_VALUE
                                : row.status().horizon());
            }
        }
        return horizon;
    }

    /** False while a peer has a roster that this node has not merged, and that may name more absent members. */
    public boolean isCurrent() {
        return gossip.hasMergedAll();
    }

    // ---- steps

    private Quorum majorityOf(Supplier<List<Row>> seats) {
        return new Quorum() {
            @Override
            public int missing(Set<String> peers) {
                if (!gossip.roster().isFounded()) {
                    return isStandalone() ? 0 : 1;
                }
                return Roster.missing(seats.get(), withSelf(peers::contains));
            }

            @Override
            public Set<String> among() {
                Set<String> names = new TreeSet<>();
                seats.get().forEach(row -> names.add(row.name()));
                return names;
            }
        };
    }

    Predicate<String> withSelf(Predicate<String> peers) {
        MemberRecord self = membership.self();
        return name -> name.equals(self.name()) || peers.test(name);
    }

    /** Whether this node was started without gossip, and has never belonged to a cluster. */
    private boolean isStandalone() {
        return !membership.connected()
                && membership.recordCount() == 0
                && !gossip.roster().isFounded();
    }

    private boolean isMember(String name) {
        Row row = gossip.roster().rowOrNew(name);
        return row.run() != Run.STOPPED && (membership.isLiving(name) || row.isSeated() && !row.isForgotten());
    }

    private boolean isAbsent(Row row) {
        return row.mayHoldData() && !membership.isLiving(row.name());
    }
}
