package io.grapevine.lease;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.replication.send.ReplyWaits;
import io.grapevine.roster.RosterView;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Makes this node's writes skip the peers that are on {@link Standby}. A grantor permits only writes that wait for it,
 * so they skip none while the other seats are no majority.
 */
public final class StandbyPeers {

    private static final long REVIEW_NANOS = 10_000_000L;

    private final Membership membership;
    private final RosterView roster;
    private final ReplyWaits replies;
    private final Set<Origin> onStandby = new LinkedHashSet<>();
    private long reviewedNanos;

    public StandbyPeers(Membership membership, RosterView roster, ReplyWaits replies, Now now) {
        this.membership = membership;
        this.roster = roster;
        this.replies = replies;
        reviewedNanos = now.nanos();
    }

    /** The record of a member has changed. */
    public void onMember(Origin origin) {
        MemberRecord peer = membership.peer(origin);
        if (peer != null && peer.can(MemberTraits.ON_STANDBY)) {
            onStandby.add(origin);
        } else if (onStandby.remove(origin)) {
            replies.leaveOut(origin, false);
        }
        review();
    }

    /** To be called after each input. Most calls take constant time. */
    public void advance(Now now) {
        if (!onStandby.isEmpty() && now.nanos() - reviewedNanos >= REVIEW_NANOS) {
            reviewedNanos = now.nanos();
            review();
        }
    }

    private void review() {
        if (!onStandby.isEmpty()) {
            boolean areDispensable = roster.regionSeats().isMajority(this::isReliable);
            onStandby.forEach(origin -> replies.leaveOut(origin, areDispensable));
        }
    }

    private boolean isReliable(String name) {
        if (name.equals(membership.self().name())) {
            return membership.self().ready();
        }
        MemberRecord peer = membership.peerNamed(name);
        return peer != null && peer.ready() && !onStandby.contains(peer.origin()) && replies.reliesOn(peer.origin());
    }
}
