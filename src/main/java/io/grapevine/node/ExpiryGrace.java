package io.grapevine.node;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.crdt.OrMap;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberState;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides for how long the dots of expired entries are kept, because a touch may still be on its way: longer while a member does not answer, since it may be cut
 * off and touch entries meanwhile.
 */
final class ExpiryGrace {

    /** While all members answer. */
    static final long KEPT_NANOS = 15_000_000_000L;
    /** While a member does not answer. */
    static final long KEPT_FOR_ABSENT_NANOS = 3_600_000_000_000L;
    /** The members are looked at again after this time, and before only if they have changed. */
    private static final long INTERVAL_NANOS = 60_000_000_000L;
    /** They are looked at no more often than this. */
    private static final long SHORTEST_INTERVAL_NANOS = 20_000_000L;
    /** This is added for each member, because there may be thousands. */
    private static final long NANOS_BY_MEMBER = 1_000_000L;

    private final Membership membership;
    private final OrMap map;
    private boolean checked;
    private long checkedNanos;
    private long pauseNanos;
    private int checkedHash;
    /** Whether a member does not answer, or has not done so until a minute ago. */
    private boolean isAbsent;
    private long returnedNanos = Deadlines.NEVER;

    ExpiryGrace(Membership membership, OrMap map) {
        this.membership = membership;
        this.map = map;
    }

    /** Looks at all members now and then, and tells the map what follows. */
    void check(Now now) {
        long passed = now.nanos() - checkedNanos;
        if (checked && passed < (membership.stateHash() == checkedHash ? INTERVAL_NANOS : pauseNanos)) {
            return;
        }
        checked = true;
        checkedNanos = now.nanos();
        checkedHash = membership.stateHash();
        List<MemberRecord> members = membership.members();
        if (isAnyAbsent(members)) {
            isAbsent = true;
            returnedNanos = Deadlines.NEVER;
        } else if (isAbsent && returnedNanos == Deadlines.NEVER) {
            // The touches that it has made or missed are exchanged only now.
            returnedNanos = now.nanos();
        } else if (isAbsent && now.nanos() - returnedNanos >= INTERVAL_NANOS) {
            isAbsent = false;
        }
        map.keepExpired(isAbsent ? KEPT_FOR_ABSENT_NANOS : KEPT_NANOS);
        pauseNanos = SHORTEST_INTERVAL_NANOS + members.size() * NANOS_BY_MEMBER;
    }

    /** Whether a member does not answer, or has not done so until a minute ago, as of the last {@link #check}. */
    boolean isAnyMemberAbsent() {
        return isAbsent;
    }

    private boolean isAnyAbsent(List<MemberRecord> members) {
        if (!membership.connected() && members.size() > 1) {
            return true;
        }
        Set<String> answering = new TreeSet<>();
        if (members.stream().anyMatch(member -> member.state() == MemberState.DEAD)) {
            members.stream().filter(member -> member.state() == MemberState.ALIVE).forEach(member -> answering.add(member.name()));
        }
        // Another run may have taken the place of a dead one.
        return members.stream().anyMatch(member -> member.state() == MemberState.SUSPECT || member.state() == MemberState.DEAD && !answering.contains(member.name()));
    }
}
