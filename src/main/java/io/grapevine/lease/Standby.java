package io.grapevine.lease;

import io.grapevine.base.Now;
import io.grapevine.base.WriteTimeline;
import io.grapevine.membership.Membership;
import io.grapevine.protocol.MemberTraits;
import io.grapevine.roster.RosterView;
import java.util.function.Consumer;

/**
 * Takes this node out of service while it is {@linkplain SlowMembers slow}, and brings it back. It keeps its seat, and
 * keeps replicating. The {@link StandbyPolicy} says when.
 *
 * <p>The clients go first, then the lease, and only then do the writers {@linkplain StandbyPeers stop waiting}. So a
 * client that follows the readiness probe sees nothing old, and no write stalls until a lease has expired. The times
 * only serve those two aims: the stale mark rests on the lease, as always.
 */
public final class Standby {

    /** The steps, in their order. The {@link StandbyPolicy} can skip from any of them to {@link #RETURNING}. */
    public enum Phase {
        SERVING,
        /** The readiness probe fails, and a load balancer needs some time to notice. */
        DRAINING,
        /** The remaining client connections end, including the idle ones. */
        CLOSING,
        /** The node has stopped renewing its lease. */
        EXPIRING,
        /** Writes skip the node. */
        STANDBY,
        /** Writes wait for the node again, and it catches up. */
        RETURNING;

        public boolean isOutOfService() {
            return this != SERVING;
        }

        public boolean closesConnections() {
            return this == CLOSING || this == EXPIRING || this == STANDBY;
        }
    }

    private static final long REVIEW_NANOS = 100_000_000L;

    /** The readiness probe of the manifests needs 4 s to fail, and the proxies about a second to hear of it. */
    private static final long MIN_DRAIN_NANOS = 5_000_000_000L;

    private static final long DRAIN_MARGIN_NANOS = 1_000_000_000L;
    /** Two seconds in a process that runs. A paused one closes no connections, so time would be the wrong measure. */
    private static final int CLOSING_REVIEWS = 20;
    /** A node that has waited for its peers for this long serves anyway, like any stale node. */
    private static final long MAX_RETURN_NANOS = 30_000_000_000L;

    private final Membership membership;
    private final RosterView roster;
    private final FreshnessLease lease;
    private final StandbyPolicy policy;
    private final Consumer<Phase> listener;

    private boolean isAllowed;
    private long drainNanos;
    private Phase phase = Phase.SERVING;
    private long sinceNanos;
    private int reviewCount;
    private long steppedBackNanos;
    private long reviewedNanos;

    /** @param listener hears of each new phase */
    public Standby(
            Membership membership,
            RosterView roster,
            FreshnessLease lease,
            SlowMembers slow,
            Consumer<Phase> listener,
            Now now) {
        this.membership = membership;
        this.roster = roster;
        this.lease = lease;
        this.listener = listener;
        policy = new StandbyPolicy(membership, lease, slow, now);
        reviewedNanos = now.nanos();
    }

    /**
     * Lets the node go on standby, which it never does by default.
     *
     * @param drainNanos how long the load balancer needs to drop the node, if that is longer than usual
     */
    public void allow(long drainNanos) {
        isAllowed = true;
        this.drainNanos = Math.max(MIN_DRAIN_NANOS, drainNanos) + DRAIN_MARGIN_NANOS;
    }

    /** To be called after each input. Most calls take constant time. */
    public void advance(Now now) {
        if (!isAllowed || now.nanos() - reviewedNanos < REVIEW_NANOS) {
            return;
        }
        reviewedNanos = now.nanos();
        reviewCount++;
        policy.observe(now);
        Phase next = next(now, now.nanos() - sinceNanos);
        if (next != phase) {
            enter(now, next);
        }
    }

    public Phase phase() {
        return phase;
    }

    private Phase next(Now now, long lastedNanos) {
        boolean isAway = phase != Phase.SERVING && phase != Phase.RETURNING;
        if (isAway && policy.shouldReturn(now, now.nanos() - steppedBackNanos)) {
            return Phase.RETURNING;
        }
        return switch (phase) {
            case SERVING -> policy.shouldStepBack(now) ? Phase.DRAINING : phase;
            case DRAINING -> lastedNanos >= drainNanos ? Phase.CLOSING : phase;
            case CLOSING -> reviewCount >= CLOSING_REVIEWS ? Phase.EXPIRING : phase;
            case EXPIRING ->
                lastedNanos >= WriteTimeline.LEASE_NANOS + 2 * lease.stretchNanos() ? Phase.STANDBY : phase;
            case STANDBY -> phase;
            case RETURNING -> lastedNanos >= MAX_RETURN_NANOS || !awaitsPeers(now) ? Phase.SERVING : phase;
        };
    }

    /**
     * Whether the first answers would be marked: for want of a lease, or because writes would wait for a seat that has
     * just crashed. Without a majority there is no lease, and this node may be the last survivor.
     */
    private boolean awaitsPeers(Now now) {
        return lease.applies(now) && roster.reachesMajority() && (!lease.isHeld(now) || hasSilentSeat(now));
    }

    private boolean hasSilentSeat(Now now) {
        return lease.group().seats().names().stream()
                .anyMatch(name -> membership.peerNamed(name) != null && !lease.isAnsweredBy(now, name));
    }

    private void enter(Now now, Phase next) {
        phase = next;
        sinceNanos = now.nanos();
        reviewCount = 0;
        lease.setSuspended(next == Phase.EXPIRING || next == Phase.STANDBY);
        membership.setCapability(now, MemberTraits.OUT_OF_SERVICE, next.isOutOfService());
        membership.setCapability(now, MemberTraits.ON_STANDBY, next == Phase.STANDBY);
        switch (next) {
            case DRAINING -> steppedBackNanos = now.nanos();
            case RETURNING -> lease.keepFor(now, FreshnessLease.IDLE_NANOS);
            case SERVING -> policy.onReturned(now);
            case CLOSING, EXPIRING, STANDBY -> {}
        }
        listener.accept(next);
    }
}
