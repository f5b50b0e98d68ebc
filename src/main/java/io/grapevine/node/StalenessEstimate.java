package io.grapevine.node;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.WriteTimeline;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import io.grapevine.replication.Replication;
import io.grapevine.replication.repair.Resync;
import io.grapevine.replication.send.PeerContact;
import io.grapevine.roster.Roster;
import io.grapevine.roster.RosterView;

/**
 * Estimates a node's {@link Staleness} from silence, where there is no lease: in large regions, and for the monitoring
 * of an idle node. It sends nothing, and guarantees nothing.
 *
 * <p>A node is isolated if it is in {@linkplain PeerContact contact} with no majority of the roster, or if no peer at
 * all has sent it anything while a probe timed out. The second rule finds a cut within 1.5 s by default, also if the
 * node does not write. Afterwards, and after a pause, the node is stale until its {@link Resync} is complete.
 *
 * <p>For callers that hold the node's lock.
 */
final class StalenessEstimate {

    /** The members are counted again after this time, and at once if they have changed. */
    private static final long RECOUNT_NANOS = 100_000_000L;

    private final Membership membership;
    private final Replication replication;
    private final PeerContact contact;
    private final Resync resync;
    private final Lifecycle lifecycle;
    private final RosterView roster;

    /** When the peers count as silent, unless one is heard before. */
    private long silentNanos = Deadlines.NEVER;

    private long recountNanos;
    private boolean haveMembersChanged = true;
    private int countedSkips;
    private Roster countedRoster;
    private boolean lacksMajority;
    private boolean hasGivenUpOnAll;
    private Readiness readiness = new Readiness(false, "starting");

    StalenessEstimate(NodeParts parts, Lifecycle lifecycle) {
        this.membership = parts.membership;
        this.replication = parts.replication;
        this.contact = replication.contact();
        this.resync = replication.resync();
        this.lifecycle = lifecycle;
        this.roster = parts.roster.view();
        this.countedRoster = roster.current();
    }

    /** A datagram of another member has arrived. To be called before its messages are handled. */
    void onHeard(Now now) {
        if (Deadlines.isDue(now.nanos(), silentNanos())) {
            resync.require();
        }
        long earliest = Deadlines.after(now.nanos(), WriteTimeline.MIN_SILENCE_NANOS);
        long timeout = membership.nextProbeTimeoutNanos();
        silentNanos = timeout == Deadlines.NEVER ? earliest : Deadlines.later(earliest, timeout);
    }

    /** A member has joined, changed its state or was forgotten, or this node has connected or disconnected. */
    void onMembersChanged() {
        haveMembersChanged = true;
        if (contact.peerCount() == 0) {
            silentNanos = Deadlines.NEVER;
        }
    }

    /** To be called several times a second, so that no isolation goes unnoticed. Most calls take constant time. */
    Staleness judge(Now now) {
        haveMembersChanged |= !countedRoster.equals(roster.current());
        if (haveMembersChanged || contact.skipCount() != countedSkips || now.nanos() - recountNanos >= 0) {
            recount(now);
        }
        if (lifecycle.isLoadingFirstEntries(now)) {
            return Staleness.LOADING;
        } else if (lacksMajority || Deadlines.isDue(now.nanos(), silentNanos())) {
            return Staleness.ISOLATED;
        } else if (resync.isNeeded() && contact.peerCount() > 0
                || membership.connected() && replication.readiness().needsExchange()) {
            return Staleness.CATCHING_UP;
        }
        return hasGivenUpOnAll ? Staleness.UNREPLICATED : Staleness.FRESH;
    }

    private void recount(Now now) {
        haveMembersChanged = false;
        countedSkips = contact.skipCount();
        recountNanos = now.nanos() + RECOUNT_NANOS;
        countedRoster = roster.current();
        lacksMajority = !roster.isMajority(name -> isReached(now, name));
        // A starting node compares itself with its peers anyway.
        if (lacksMajority && lifecycle.wasReady()) {
            resync.require();
        } else {
            resync.judge();
        }
        hasGivenUpOnAll = contact.hasGivenUpOnAll();
        sampleReadiness(now);
    }

    void sampleReadiness(Now now) {
        readiness = lifecycle.readiness(now);
    }

    /** A peer with an unknown roster cannot give this node a majority. But it keeps one, or the mark would flicker. */
    private boolean isReached(Now now, String name) {
        MemberRecord peer = membership.peerNamed(name);
        return peer != null
                && contact.isReached(now, peer.origin(), peer.state() == MemberState.SUSPECT)
                && (!lacksMajority || roster.hasMerged(peer.origin()));
    }

    /** When the node turns stale, unless it hears from a peer before; {@code NEVER} if it has no peer. */
    long silentNanos() {
        return contact.peerCount() == 0 ? Deadlines.NEVER : silentNanos;
    }

    /** The node's readiness when the members were last counted, or at a later sample. */
    Readiness lastReadiness() {
        return readiness;
    }

    boolean lacksMajority() {
        return lacksMajority;
    }
}
