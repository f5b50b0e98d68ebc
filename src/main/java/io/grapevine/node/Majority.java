package io.grapevine.node;

import io.grapevine.base.Now;
import io.grapevine.membership.Membership;
import java.util.function.IntSupplier;

/**
 * Decides how many nodes make a majority for acknowledged writes and quorum reads of merged keys.
 *
 * <p>A node has no record of the members that were lost before it started. If it counted only the members that it
 * knows, a restart during a partition would turn a minority into a majority. So seeds that it has never heard from
 * count too, as for the {@link StartQuorum}. They never raise the size above the number of seeds, because such a seed
 * may be the old or the new address of a known member.
 */
final class Majority {

    private final Membership membership;
    private final SeedProbes probes;
    private final IntSupplier unresolvedSeedCount;
    /** Silent seeds never require more nodes than {@code gossip.bootstrapExpect} does. */
    private final int maxForSeeds;

    Majority(NodeSettings settings, Membership membership, SeedProbes probes, IntSupplier unresolvedSeedCount) {
        this.membership = membership;
        this.probes = probes;
        this.unresolvedSeedCount = unresolvedSeedCount;
        this.maxForSeeds = settings.bootstrapExpect() == 0 ? Integer.MAX_VALUE : settings.bootstrapExpect();
    }

    /** @param memberCount as {@link ClusterMembers#count} */
    int of(Now now, int memberCount) {
        int ofMembers = memberCount / 2 + 1;
        int ofSeeds = sizeWithSilentSeeds(now, memberCount) / 2 + 1;
        return Math.max(ofMembers, Math.min(ofSeeds, maxForSeeds));
    }

    private int sizeWithSilentSeeds(Now now, int memberCount) {
        int unresolved = unresolvedSeedCount.getAsInt();
        boolean isStandalone = !membership.connected() && membership.recordCount() == 0;
        if (isStandalone || unresolved == 0 && membership.seedsAnswered()) {
            return memberCount;
        }
        if (!membership.seedsAreKnown()) {
            // The lookup may still find another node.
            return 2;
        }
        int remote = membership.unknownSeeds(now, false).size();
        long local = membership.unknownSeeds(now, true).stream()
                .filter(seed -> !probes.wasRefused(seed))
                .count();
        // The seeds need not include this node, so one silent seed already means a cluster of two.
        int limit = Math.max(2, membership.seedNodeCount() + unresolved);
        return (int) Math.min(memberCount + remote + local + unresolved, limit);
    }
}
