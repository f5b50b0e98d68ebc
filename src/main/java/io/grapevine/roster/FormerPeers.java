package io.grapevine.roster;

import io.grapevine.base.Now;
import io.grapevine.crdt.OrMap;
import io.grapevine.membership.Membership;

/**
 * Accounts for the members that shared a snapshot which was loaded without a roster, such as a backup or the file of an
 * early release. They have no rows, so they count as absent until this node has a peer and all seeds have answered.
 */
final class FormerPeers {

    private final Membership membership;
    private final OrMap map;

    /** Whether the node has loaded a snapshot without a roster, and may not have met all members that shared it. */
    private boolean awaitsFormerPeers;

    private long horizon = -1;

    FormerPeers(Membership membership, OrMap map) {
        this.membership = membership;
        this.map = map;
    }

    void onRestored(Roster roster) {
        awaitsFormerPeers = map.lapsed().isShared() && !roster.isFounded();
    }

    /** Updates the {@link #horizon}, and the mark that tells the reader of a snapshot of other members. */
    void observe(Now now, Roster roster, boolean isReady) {
        awaitsFormerPeers &= membership.peerCount() == 0 || !membership.seedsAnswered();
        if (!awaitsFormerPeers) {
            horizon = -1;
        } else if (horizon < 0 || horizon == Long.MAX_VALUE) {
            horizon = isReady ? map.hlc().at(now) : Long.MAX_VALUE;
        }
        if (roster.isFounded()) {
            String self = membership.self().name();
            map.lapsed()
                    .setShared(horizon >= 0
                            || roster.rows().stream()
                                    .anyMatch(row ->
                                            row.mayHoldData() && !row.name().equals(self)));
        }
    }

    /** The horizon of the absent members that have no row; -1 if there are none. */
    long horizon() {
        return horizon;
    }
}
