package io.grapevine.lease;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberRecord;
import io.grapevine.protocol.MemberTraits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Decides when this node goes on {@link Standby}, and when it returns. */
final class StandbyPolicy {

    /** No node goes on standby for this long after a seat has started: its JVM is cold, and an update may go on. */
    private static final long START_NANOS = 30_000_000_000L;
    /** The shortest standby. It doubles with each repetition. */
    private static final long MIN_STANDBY_NANOS = 30_000_000_000L;
    /** Even a node that is still slow returns after this time, because an unready pod halts a rolling update. */
    private static final long MAX_STANDBY_NANOS = 300_000_000_000L;
    /** It then serves for long enough that the update goes on. */
    private static final long MIN_SERVICE_NANOS = 15_000_000_000L;
    /** A standby after this much service is no repetition. */
    private static final long FORGET_NANOS = 1_800_000_000_000L;

    private static final int SEATS_PER_STANDBY = 3;

    private final Membership membership;
    private final FreshnessLease lease;
    private final SlowMembers slow;
    /** The last run of each seat that has been ready. */
    private final Map<String, Origin> readyRuns = new LinkedHashMap<>();

    private boolean isSlow;
    private long notBeforeNanos;
    private long returnedNanos;
    /** The least time of the current or last standby; 0 before the first. */
    private long standbyNanos;

    StandbyPolicy(Membership membership, FreshnessLease lease, SlowMembers slow, Now now) {
        this.membership = membership;
        this.lease = lease;
        this.slow = slow;
        notBeforeNanos = now.nanos() + START_NANOS;
        returnedNanos = now.nanos();
    }

    /** To be called several times a second, and before the questions. */
    void observe(Now now) {
        List<MemberRecord> seats = lease.applies(now) ? livingSeats() : List.of();
        for (MemberRecord seat : seats) {
            if (!seat.origin().equals(readyRuns.get(seat.name()))) {
                postpone(now, START_NANOS);
                if (seat.ready()) {
                    readyRuns.put(seat.name(), seat.origin());
                }
            }
        }
        readyRuns.keySet().retainAll(lease.group().seats().names());

        boolean wasSlow = isSlow;
        isSlow = slow.isConfirmed(membership.self().name());
        if (isSlow && !wasSlow && seats.stream().anyMatch(this::isOtherOutOfService)) {
            // The clients that this node has taken over may be the cause, and would make the next node slow.
            postpone(now, MAX_STANDBY_NANOS);
        }
    }

    void onStandby(Now now) {
        boolean isRepetition = standbyNanos > 0 && now.nanos() - returnedNanos < FORGET_NANOS;
        standbyNanos = isRepetition ? Math.min(MAX_STANDBY_NANOS, 2 * standbyNanos) : MIN_STANDBY_NANOS;
    }

    void onReturned(Now now) {
        returnedNanos = now.nanos();
        postpone(now, MIN_SERVICE_NANOS);
    }

    boolean shouldStepBack(Now now) {
        return isSlow && now.nanos() - notBeforeNanos >= 0 && membership.self().ready() && !isNeeded(now);
    }

    boolean isOver(long lastedNanos) {
        return lastedNanos >= (isSlow ? MAX_STANDBY_NANOS : standbyNanos);
    }

    /** Whether the region cannot do without this node. */
    boolean isNeeded(Now now) {
        MemberRecord self = membership.self();
        if (!lease.applies(now) || !lease.group().hasSeat(self.origin())) {
            return true;
        }
        List<MemberRecord> seats = livingSeats();
        // Of two nodes that have stepped back at the same time, the one with the later name returns.
        long aheadCount = seats.stream()
                .filter(this::isOtherOutOfService)
                .filter(seat ->
                        !self.can(MemberTraits.OUT_OF_SERVICE) || seat.name().compareTo(self.name()) < 0)
                .count();
        return aheadCount >= seats.size() / SEATS_PER_STANDBY
                || !lease.group().seats().isMajority(this::isServingPeer);
    }

    private boolean isServingPeer(String name) {
        MemberRecord peer = membership.peerNamed(name);
        return peer != null && peer.ready() && !peer.can(MemberTraits.OUT_OF_SERVICE) && !slow.isConfirmed(name);
    }

    private boolean isOtherOutOfService(MemberRecord member) {
        return member.can(MemberTraits.OUT_OF_SERVICE)
                && !member.name().equals(membership.self().name());
    }

    private List<MemberRecord> livingSeats() {
        MemberRecord self = membership.self();
        return lease.group().seats().names().stream()
                .map(name -> name.equals(self.name()) ? self : membership.peerNamed(name))
                .filter(Objects::nonNull)
                .toList();
    }

    private void postpone(Now now, long nanos) {
        notBeforeNanos = Deadlines.later(notBeforeNanos, now.nanos() + nanos);
    }
}
