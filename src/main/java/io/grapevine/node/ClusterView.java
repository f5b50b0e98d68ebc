package io.grapevine.node;

import io.grapevine.base.Origin;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.replication.Replication;
import java.util.List;
import java.util.SortedMap;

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

    /** The members other than this node, in any state. */
    public List<MemberRecord> others() {
        return members.stream().filter(member -> !member.origin().equals(self.origin())).toList();
    }
}
