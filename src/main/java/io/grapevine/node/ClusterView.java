package io.grapevine.node;

import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.replication.Replication;
import io.grapevine.replication.common.ReplicationSettings;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows of itself and the cluster at one moment.
 *
 * @param members the last run of each known member, this node included, sorted by name
 * @param digest a hash over the seen and live dots; equal where nodes hold the same entries
 * @param liveBytes the total size of the entries
 * @param maxBytes the size above which entries are evicted
 * @param seen the highest number seen of each origin
 */
public record ClusterView(
        MemberRecord self,
        boolean connected,
        Readiness readiness,
        List<MemberRecord> members,
        long digest,
        long entries,
        long liveBytes,
        long maxBytes,
        SortedMap<Origin, Long> seen,
        List<Replication.Queue> queues) {

    /** Why this node's writes cannot wait for the other members of its region; null if they can. */
    public @Nullable String whyNotSynchronous() {
        List<MemberRecord> peers = others().stream().filter(member -> member.state().isLiving()).toList();
        String own = regionOf(self);
        // Regions count only if every member has one.
        boolean hasRegions = own != null && peers.stream().allMatch(peer -> regionOf(peer) != null);
        long count = 1 + peers.stream().filter(peer -> !hasRegions || Objects.equals(regionOf(peer), own)).count();
        return count <= ReplicationSettings.MAX_SYNCHRONOUS_MEMBERS
                ? null
                : "the region has " + count + " members, and writes are synchronous only up to "
                        + ReplicationSettings.MAX_SYNCHRONOUS_MEMBERS + ", so an answer without the stale mark can be old";
    }

    private static @Nullable String regionOf(MemberRecord member) {
        MemberTraits traits = member.traits();
        return traits == null ? null : traits.region();
    }

    /** The members other than this node, in any state. */
    public List<MemberRecord> others() {
        return members.stream().filter(member -> !member.origin().equals(self.origin())).toList();
    }
}
