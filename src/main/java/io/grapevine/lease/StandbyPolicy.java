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

/**
 * Decides when this node goes on {@link Standby}, and when it returns.
 *
 * <ul>
 * <li>A slow node steps back, unless it is needed, or a seat has entered service within the <b>quiet time</b>.
 * <li>It returns when it is no longer slow, when it is needed, or after five minutes.
 * <li>If a node is slow in the quiet time that another one's return has begun, that standby has not helped: a heavy
 *     client has probably moved here, and would move on. This node's quiet time then grows to five minutes.
 * </ul>
 */
final class StandbyPolicy {

    /** After a start or a return, a JVM is cold or its clients have yet to come, and a rolling update may go on. */
    private static final long QUIET_NANOS = 30_000_000_000L;
    /** Even a node that is still slow returns after this time, because an unready pod halts a rolling update. */
    private static final long MAX_NANOS = 300_000_000_000L;

    private static final int SEATS_PER_STANDBY = 3;

    private final Membership membership;
    private final FreshnessLease lease;
    private final SlowMembers slow;
    /** The last run of each seat that has been ready. */
    private final Map<String, Origin> readyRuns = new LinkedHashMap<>();

    private long quietUntilNanos;
    private long outOfServiceCount;
    /** Whether the quiet time follows a standby during which this node has served. */
    private boolean hasTakenOverClients;

    StandbyPolicy(Membership membership, FreshnessLease lease, SlowMembers slow, Now now) {
        this.membership = membership;
        this.lease = lease;
        this.slow = slow;
        quietUntilNanos = now.nanos() + QUIET_NANOS;
    }

    /** To be called several times a second, and before the questions. */
    void observe(Now now) {
        List<MemberRecord> seats = lease.applies(now) ? livingSeats() : List.of();
        for (MemberRecord seat : seats) {
            if (!seat.origin().equals(readyRuns.get(seat.name()))) {
                stayQuiet(now, QUIET_NANOS);
                if (seat.ready()) {
                    readyRuns.put(seat.name(), seat.origin());
                }
            }
        }
        readyRuns.keySet().retainAll(lease.group().seats().names());

        long count = seats.stream().filter(this::isOtherOutOfService).count();
        boolean hasOtherReturned = count < outOfServiceCount;
        outOfServiceCount = count;
        if (!isQuiet(now)) {
            hasTakenOverClients = hasOtherReturned && !membership.self().can(MemberTraits.OUT_OF_SERVICE);
        }
        if (hasTakenOverClients && isSlow()) {
            hasTakenOverClients = false;
            stayQuiet(now, MAX_NANOS);
        } else if (hasOtherReturned) {
            stayQuiet(now, QUIET_NANOS);
        }
    }

    void onReturned(Now now) {
        stayQuiet(now, QUIET_NANOS);
    }

    boolean shouldStepBack(Now now) {
        return isSlow() && !isQuiet(now) && membership.self().ready() && !isNeeded(now);
    }

    /** @param awayNanos the time since the node has stepped back */
    boolean shouldReturn(Now now, long awayNanos) {
        return !isSlow() || awayNanos >= MAX_NANOS || isNeeded(now);
    }

    private boolean isSlow() {
        return slow.isConfirmed(membership.self().name());
    }

    private boolean isQuiet(Now now) {
        return now.nanos() - quietUntilNanos < 0;
    }

    /** Whether the region cannot do without this node. */
    private boolean isNeeded(Now now) {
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
        return peer != null
                && peer.ready()
                && !peer.can(MemberTraits.OUT_OF_SERVICE)
                && !peer.can(MemberTraits.STOPPING)
                && !slow.isConfirmed(name);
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

    private void stayQuiet(Now now, long nanos) {
        quietUntilNanos = Deadlines.later(quietUntilNanos, now.nanos() + nanos);
    }
}
