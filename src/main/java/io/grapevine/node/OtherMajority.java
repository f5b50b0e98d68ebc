package io.grapevine.node;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.lease.FreshnessLease;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.roster.RosterView;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Estimates whether the other seats can form a majority without this node. If they cannot, a stale node gains nothing
 * by failing its readiness probe, because no other node is fresh. And it may lose everything: from Kubernetes 1.37 on,
 * a StatefulSet deletes all unready pods of an old revision at once, even while its update has halted.
 *
 * <p>A silent seat may be serving behind a partition, so it counts unless this node knows better:
 *
 * <ul>
 * <li>It has announced its stop, or is not ready.
 * <li>It was dead already while this node was fresh.
 * <li>It answers this node although this node is isolated, so it is on the same minority side.
 * </ul>
 *
 * <p>A wrong estimate only affects the probe. For callers that hold the node's lock.
 */
public final class OtherMajority {

    private final Membership membership;
    private final RosterView roster;
    private final FreshnessLease lease;
    private final ClusterMembers members;
    private final StalenessCheck staleness;

    OtherMajority(NodeParts parts, ClusterMembers members, StalenessCheck staleness) {
        this.membership = parts.membership;
        this.roster = parts.roster.view();
        this.lease = parts.lease;
        this.members = members;
        this.staleness = staleness;
    }

    public boolean mayExist(Now now) {
        Set<String> excluded = knownDown(now);
        excluded.add(membership.self().name());
        boolean isIsolated = staleness.judge(now) == Staleness.ISOLATED;
        return roster.seats().isMajority(name -> {
            MemberRecord peer = membership.peerNamed(name);
            if (peer == null) {
                return !excluded.contains(name);
            }
            return peer.ready() && !peer.can(MemberTraits.STOPPING) && !(isIsolated && lease.isAnsweredBy(now, name));
        });
    }

    private Set<String> knownDown(Now now) {
        long staleForNanos = staleness.staleForNanos(now);
        Map<Origin, Long> goneNanos = members.goneNanos(now);
        Set<String> names = new TreeSet<>();
        members.stopped().forEach(member -> names.add(member.name()));
        for (MemberRecord member : members.unreachable()) {
            if (member.can(MemberTraits.STOPPING) || goneNanos.getOrDefault(member.origin(), 0L) > staleForNanos) {
                names.add(member.name());
            }
        }
        return names;
    }
}
