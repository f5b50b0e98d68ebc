package io.grapevine.roster;

import io.grapevine.base.Now;
import io.grapevine.crdt.OrMap;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.roster.Row.Run;
import java.util.ArrayList;
import java.util.List;

/**
 * All that the roster does for nodes and snapshots of build 36400ec5, which has no roster.
 *
 * <p>Such a node has a row, which its peers maintain from its member record, and it agrees to every roster. Members
 * that were lost before the first roster have no row, so they are inferred from seeds, snapshots and older peers.
 */
final class PreviousRelease {

    private final Membership membership;
    private final OrMap map;
    private final RosterHost host;

    /** Whether the node has loaded a snapshot without a roster, and may not have met all members that shared it. */
    private boolean awaitsFormerPeers;

    private long horizon = -1;

    PreviousRelease(Membership membership, OrMap map, RosterHost host) {
        this.membership = membership;
        this.map = map;
        this.host = host;
    }

    /** Whether one of two members is known to have no roster. */
    static boolean separates(MemberRecord self, MemberRecord peer) {
        return !self.can(MemberTraits.ROSTER) || peer.traits() != null && !peer.can(MemberTraits.ROSTER);
    }

    boolean isOld(MemberRecord peer) {
        return separates(membership.self(), peer);
    }

    void onRestored(Roster roster) {
        awaitsFormerPeers = map.lapsed().isShared() && !roster.isFounded();
    }

    /** A ready peer without a roster proves no majority, so the members have to outnumber the silent seeds. */
    boolean allowsFounding(Now now) {
        return membership.peers().stream().noneMatch(this::isOld)
                || membership.peerCount() >= membership.unknownSeeds(now, false).size();
    }

    Roster onLost(Roster roster, MemberRecord member) {
        Row row = roster.row(member.name());
        return row != null && isOld(member) && member.hasStopped() ? roster.with(row.with(Run.STOPPED)) : roster;
    }

    /** Updates the rows of old peers that are back, and the {@link #horizon}. */
    Roster observe(Now now, Roster roster, boolean isReady) {
        List<Row> back = new ArrayList<>();
        boolean isAnyMissed = false;
        for (Row row : roster.rows()) {
            MemberRecord peer = membership.peerNamed(row.name());
            if (peer != null && isOld(peer) && peer.ready()) {
                back.add(roster.presentRow(peer).with(Run.RUNNING));
                isAnyMissed |= host.missesMember(peer.origin());
            }
        }
        awaitsFormerPeers &= membership.peerCount() == 0 || !membership.seedsAnswered();
        if (!isAnyMissed && !awaitsFormerPeers) {
            horizon = -1;
        } else if (horizon < 0 || horizon == Long.MAX_VALUE) {
            horizon = isReady ? map.hlc().at(now) : Long.MAX_VALUE;
        }
        // After a downgrade, this mark in the snapshot is all that tells of the other members.
        if (roster.isFounded()) {
            String self = membership.self().name();
            map.lapsed()
                    .setShared(horizon >= 0
                            || roster.rows().stream()
                                    .anyMatch(row ->
                                            row.mayHoldData() && !row.name().equals(self)));
        }
        return roster.with(back);
    }

    /** The horizon of the absent members that have no row; -1 if there are none. */
    long horizon() {
        return horizon;
    }
}
