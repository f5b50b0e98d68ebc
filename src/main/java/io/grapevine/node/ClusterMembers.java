package io.grapevine.node;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.replication.MajorityRead;
import io.grapevine.replication.MemberQueries;
import io.grapevine.store.block.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** The members of a cluster as one node sees them, itself included. For callers that hold the node's lock. */
public final class ClusterMembers {

    private final OrMap map;
    private final Membership membership;
    private final boolean awaitsAllSeeds;
    private final IntSupplier unresolvedSeedCount;
    private final Majority majority;

    ClusterMembers(OrMap map, Membership membership, NodeSettings settings, SeedProbes probes,
            IntSupplier unresolvedSeedCount) {
        this.map = map;
        this.membership = membership;
        this.awaitsAllSeeds = settings.bootstrapExpect() == 0;
        this.unresolvedSeedCount = unresolvedSeedCount;
        this.majority = new Majority(settings, membership, probes, unresolvedSeedCount);
    }

    /** This node's own record. */
    public MemberRecord self() {
        return membership.self();
    }

    /** The record of a member, this node included, or null. */
    public @Nullable MemberRecord get(Origin origin) {
        return membership.member(origin);
    }

    /** Whether a run of another node is a member now, as far as this node knows. */
    public boolean isPeer(Origin origin) {
        return membership.peer(origin) != null;
    }

    /** The members that are alive or suspect, by their names. This node is always one of them. */
    public List<MemberRecord> living() {
        List<MemberRecord> living = new ArrayList<>(membership.peers());
        living.add(membership.self());
        living.sort(Comparator.comparing(MemberRecord::name).thenComparing(MemberRecord::origin));
        return living;
    }

    /** The members whose last runs were declared dead, by their names. */
    public List<MemberRecord> dead() {
        return lastRunsIn(MemberState.DEAD);
    }

    /** The dead and the disconnected members. While this node is disconnected, all others that had not stopped. */
    public List<MemberRecord> unreachable() {
        return ClusterSize.remaining(membership.members(), map.self(), membership::isLaterRun).stream()
                .filter(member -> !member.origin().equals(map.self()))
                .filter(member -> !membership.connected() || !member.state().isLiving())
                .toList();
    }

    /** The members whose last runs have stopped gracefully, by their names. */
    public List<MemberRecord> stopped() {
        return lastRunsIn(MemberState.LEFT).stream().filter(MemberRecord::hasStopped).toList();
    }

    private List<MemberRecord> lastRunsIn(MemberState state) {
        return ClusterSize.lastRuns(membership.members(), map.self(), membership::isLaterRun).stream()
                .filter(member -> member.state() == state).toList();
    }

    /** False if {@code gossip.bootstrapExpect} says how many nodes make up the cluster. */
    public boolean awaitsAllSeeds() {
        return awaitsAllSeeds;
    }

    /** Describes the seeds behind which a node may run that this one has never heard of. There are none if the node is disconnected. */
    public List<String> unknownSeeds(Now now) {
        if (!membership.connected()) {
            return List.of();
        }
        List<String> unknown = new ArrayList<>();
        membership.unknownSeeds(now, false).forEach(seed -> unknown.add("the seed " + seed));
        if (unresolvedSeedCount.getAsInt() > 0) {
            unknown.add("a seed without an address");
        }
        return unknown;
    }

    /** Whether an address is among the seeds, and no living member has it. */
    public boolean isMissingSeed(Now now, Address address) {
        return membership.missingSeeds(now).contains(address);
    }

    /**
     * How many members the cluster has, this one included. Those that have stopped gracefully do not count. Dead and
     * disconnected ones do: if only the living counted, both halves of a cut cluster would find a majority.
     * Runs of one node are one member.
     */
    public int count() {
        return ClusterSize.of(membership.members(), map.self(), membership::isLaterRun);
    }

    /** How many nodes make a {@link Majority}. After a restart, that can exceed the number of known members. */
    public int majority(Now now) {
        return majority.of(now, count());
    }

    /** The names of the members, as {@link #count} counts them, that have the same region as this one. Those without a region are together. */
    public Set<String> inRegion() {
        String region = membership.self().region();
        Set<String> names = new TreeSet<>();
        for (MemberRecord member : ClusterSize.remaining(membership.members(), map.self(), membership::isLaterRun)) {
            if (Objects.equals(member.region(), region)) {
                names.add(member.name());
            }
        }
        return names;
    }

    /**
     * Begins a read that a majority of all members has to confirm: {@link MemberQueries#isConfirmed}. The caller has to
     * pass it to {@link MemberQueries#end(MajorityRead)}.
     */
    public MajorityRead readFromMajority(Now now, Key key) {
        return new MajorityRead(key.hash(), majority(now), null);
    }

    /** As {@link #readFromMajority}, for a majority of the members with the same region as this one. */
    public MajorityRead readFromRegionMajority(Key key) {
        Set<String> region = inRegion();
        return new MajorityRead(key.hash(), region.size() / 2 + 1, region);
    }

    /** The names of all runs of nodes that are known, by the lower halves of their origins. */
    public Map<Long, String> namesOfRuns() {
        Map<Long, String> names = new TreeMap<>();
        membership.members().forEach(member -> names.put(member.origin().low(), member.name()));
        return names;
    }

    /** How many probes of this node a member has answered. */
    public int answeredProbes(Origin origin) {
        return membership.answeredProbes(origin);
    }

    /** As {@link Membership#goneNanos}. */
    public Map<Origin, Long> goneNanos(Now now) {
        return membership.goneNanos(now.nanos());
    }

    /** As {@link Membership#roundTripNanos}. */
    public Map<Origin, Long> roundTripNanos() {
        return membership.roundTripNanos();
    }
}
