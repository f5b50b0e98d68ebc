package io.grapevine.node;

import io.grapevine.base.Now;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberState;
import io.grapevine.replication.Removals;
import io.grapevine.replication.RetainedRemovals;
import io.grapevine.replication.expiry.ExpiryRounds;
import io.grapevine.replication.send.PeerContact;
import io.grapevine.roster.RosterView;

/**
 * Decides for how long {@link Removals} are retained.
 *
 * <p>Retention begins when this node skips or loses a member, finds one absent, or is about to stop. It ends
 * when no member is absent, and this node has completed a round of exchanges with all of them. It has then met their
 * old versions, and has answered those with tombstones. The records are freed after a second round, a minute later.
 */
final class RemovalRetention {

    /** The least time that recent records are kept, unless they overflow. Detecting a failure takes less. */
    private static final long RECENT_NANOS = 60_000_000_000L;

    private static final long CHECK_NANOS = 500_000_000L;
    private static final double ALARM_USAGE = 0.75;

    private final Removals removals;
    private final RetainedRemovals retained;
    private final EndedValues endedValues;
    private final Membership membership;
    private final RosterView roster;
    private final ExpiryRounds rounds;
    private final EventBuffer events;
    private final PeerContact contact;

    /** The next step needs a round that begins after this time. */
    private long neededUntilNanos;

    private long agedNanos;
    private long checkedNanos;
    private long checkedVersion;
    private int skipCount;
    private boolean isStopping;
    private boolean hasAlarmed;

    RemovalRetention(NodeParts parts, Now now) {
        removals = parts.replication.writes().removals();
        retained = removals.retained();
        endedValues = parts.endedValues;
        membership = parts.membership;
        roster = parts.roster.view();
        rounds = parts.replication.expiry();
        events = parts.events;
        contact = parts.replication.contact();
        agedNanos = now.nanos();
        checkedNanos = now.nanos();
    }

    /** This node has lost a member, or has disconnected from all. */
    void onMemberLost(Now now) {
        endedValues.onMemberLost(now);
        removals.retain();
        neededUntilNanos = now.nanos();
    }

    /** A member may be cut off unnoticed, so the peers and the last snapshot get the recent records. */
    void onStopping(Now now) {
        isStopping = true;
        if (membership.peerCount() > 0) {
            onMemberLost(now);
        }
    }

    void afterInput(Now now) {
        boolean isAnyAbsent = rounds.isAnyAbsent() && roster.current().isFounded();
        boolean hasOverflowed = removals.pollOverflow();
        boolean hasSkipped = skipCount != contact.skipCount() && contact.isAnySkipped();
        skipCount = contact.skipCount();
        // A flood of removals could displace the recent records before a suspect is declared dead.
        if (!removals.isRetaining() && (isAnyAbsent || hasSkipped || hasOverflowed && !arePeersHealthy())) {
            onMemberLost(now);
        }
        if (isAnyAbsent || isStopping) {
            neededUntilNanos = now.nanos();
        } else if (now.nanos() - checkedNanos >= CHECK_NANOS) {
            checkedNanos = now.nanos();
            release(now);
        }
        if (now.nanos() - agedNanos >= RECENT_NANOS) {
            agedNanos = now.nanos();
            removals.age();
        }
        if (isAnyAbsent && !hasAlarmed && retained.usage() >= ALARM_USAGE) {
            hasAlarmed = true;
            events.add(new NodeEvent(
                    NodeEvent.Level.ALARM,
                    "removals-nearly-full",
                    "the records of removals for the absent members " + rounds.absentNames() + " are 75 % full. Once"
                            + " they are full, removed values can return with those members: bring them back, or"
                            + " forget them and delete their data"));
        }
    }

    private void release(Now now) {
        if (removals.isRetaining()) {
            if (haveAllCaughtUp(now)) {
                removals.stopRetaining();
                neededUntilNanos = now.nanos() + RECENT_NANOS;
            }
        } else if (retained.version() != checkedVersion) {
            // Records have come from a snapshot, or from a peer that may know of an absence.
            neededUntilNanos = now.nanos() + RECENT_NANOS;
        } else if (!retained.isEmpty() && now.nanos() - neededUntilNanos > 0 && haveAllCaughtUp(now)) {
            retained.clear();
            hasAlarmed = false;
        }
        checkedVersion = retained.version();
    }

    /** Requests the round that has to confirm it. */
    private boolean haveAllCaughtUp(Now now) {
        if (!roster.isCurrent() || membership.connected() && !membership.self().ready() || !arePeersHealthy()) {
            neededUntilNanos = now.nanos();
            return false;
        }
        if (retained.isEmpty() || rounds.hasCompletedRoundSince(neededUntilNanos)) {
            return true;
        }
        rounds.request();
        return false;
    }

    private boolean arePeersHealthy() {
        return membership.peers().stream().allMatch(peer -> peer.ready() && peer.state() == MemberState.ALIVE);
    }
}
