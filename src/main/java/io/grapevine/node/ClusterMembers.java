package io.grapevine.node;

import io.grapevine.base.Address;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.OrMap;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** The members of a cluster as one node sees them, itself included. For callers that hold the node's lock. */
public final class ClusterMembers {

    private final OrMap map;
    private final Membership membership;
    private final boolean awaitsAllSeeds;
    private final IntSupplier unresolvedSeedCount;

    ClusterMembers(OrMap map, Membership membership, NodeSettings settings, IntSupplier unresolvedSeedCount) {
        this.map = map;
        this.membership = membership;
        this.awaitsAllSeeds = settings.bootstrapExpect() == 0;
        this.unresolvedSeedCount = unresolvedSeedCount;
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
        return membership.living();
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
     * How many members this process has seen that have not stopped gracefully, itself included. The Raft group sizes
     * itself by that. For majorities of merged keys, see {@link Node#roster}.
     */
    public int count() {
        return ClusterSize.of(membership.members(), map.self(), membership::isLaterRun);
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
