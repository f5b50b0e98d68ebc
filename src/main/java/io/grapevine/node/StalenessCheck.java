package io.grapevine.node;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.base.WriteTimeline;
import io.grapevine.lease.FreshnessLease;
import io.grapevine.lease.Standby;
import io.grapevine.membership.Membership;
import io.grapevine.replication.Replication;

/**
 * Decides a node's {@link Staleness}: by the {@link FreshnessLease} wherever that applies, and otherwise by the
 * {@link StalenessEstimate}. For callers that hold the node's lock. Most calls take constant time.
 */
public final class StalenessCheck {

    /** A node that becomes ready gets a lease at once, so that its first clients need not wait for a comparison. */
    private static final long FIRST_LEASE_NANOS = 2_000_000_000L;

    private final Membership membership;
    private final Replication replication;
    private final FreshnessLease lease;
    private final Standby standby;
    private final Lifecycle lifecycle;
    private final StalenessEstimate estimate;
    private boolean wasReady;
    private boolean hasLoaded;
    /** This node has every write that was acknowledged unmarked before this time. */
    private long freshNanos = Deadlines.NEVER;

    StalenessCheck(NodeParts parts, Lifecycle lifecycle) {
        membership = parts.membership;
        replication = parts.replication;
        lease = parts.lease;
        standby = parts.standby;
        this.lifecycle = lifecycle;
        estimate = new StalenessEstimate(parts, lifecycle);
    }

    // ---- inputs

    /** A datagram of another member has arrived. To be called before its messages are handled. */
    void onHeard(Now now) {
        estimate.onHeard(now);
    }

    /** A member has joined, changed its state or was forgotten, or this node has connected or disconnected. */
    void onMembersChanged() {
        estimate.onMembersChanged();
        lease.onMembersChanged();
    }

    /** A client has sent a request, so the node needs a lease. */
    public void onRequest(Now now) {
        lease.keepFor(now, FreshnessLease.IDLE_NANOS);
    }

    /** To be called after each input of a node that serves clients. */
    public void expectClients(Now now) {
        if (!wasReady && membership.self().ready()) {
            wasReady = true;
            lease.keepFor(now, FIRST_LEASE_NANOS);
        }
    }

    // ---- state

    /** What an answer has to say about itself. */
    public Staleness forAnswers(Now now) {
        Staleness estimated = estimate.judge(now);
        if (estimated == Staleness.LOADING || !lease.applies(now)) {
            freshNanos = estimated.isStale() ? freshNanos : now.nanos() - WriteTimeline.MIN_SILENCE_NANOS;
            return estimated;
        } else if (!lease.isHeld(now)) {
            boolean isIsolated =
                    lease.isPending(now) || !replication.readiness().isLoaded()
                            ? estimate.lacksMajority()
                            : !lease.reachesMajority(now);
            return isIsolated ? Staleness.ISOLATED : Staleness.CATCHING_UP;
        } else if (replication.readiness().needsExchange()
                || !replication.readiness().isLoaded()) {
            return Staleness.CATCHING_UP;
        }
        freshNanos = now.nanos();
        return lease.isPermitOverdue(now) ? Staleness.UNREPLICATED : Staleness.FRESH;
    }

    /** As {@link #forAnswers}, except that a node is not stale merely because it is idle and asks for no lease. */
    public Staleness judge(Now now) {
        return isEstimated(now) && lease.applies(now) ? estimate.judge(now) : forAnswers(now);
    }

    /** Whether a stale node expects to be fresh in a moment, so that a request should wait. */
    public boolean expectsLease(Now now) {
        if (lifecycle.isAboutToFound()) {
            return true;
        }
        return lease.applies(now)
                && lease.isPending(now)
                && replication.readiness().isLoaded()
                && !estimate.lacksMajority();
    }

    /**
     * When {@link #judge} turns stale without further input; {@code NEVER} on a single node.
     *
     * @param pauseNanos from when on the process counts as paused
     */
    public long freshUntilNanos(Now now, long pauseNanos) {
        if (!isEstimated(now)) {
            return lease.untilNanos();
        }
        long silentNanos = estimate.silentNanos();
        return silentNanos == Deadlines.NEVER ? Deadlines.NEVER : Deadlines.earlier(silentNanos, pauseNanos);
    }

    /**
     * This node has every write that was acknowledged unmarked more than this long ago. 0 while it is fresh, and
     * {@code Long.MAX_VALUE} if it never was.
     */
    public long staleForNanos(Now now) {
        if (!judge(now).isStale()) {
            return 0;
        }
        return freshNanos == Deadlines.NEVER ? Long.MAX_VALUE : Math.max(1, now.nanos() - freshNanos);
    }

    /** The node's readiness a moment ago. To judge it after each input would take too long. */
    public Readiness lastReadiness() {
        return estimate.lastReadiness();
    }

    /** Brings {@link #lastReadiness} up to date. */
    public void sampleReadiness(Now now) {
        estimate.sampleReadiness(now);
    }

    /** As {@link Lifecycle#isLoading}. Once a ready node has loaded, this never begins again. */
    public boolean isLoading(Now now) {
        boolean isLoading = !hasLoaded && lifecycle.isLoading(now);
        hasLoaded |= !isLoading && lifecycle.wasReady();
        return isLoading;
    }

    public Standby.Phase standbyPhase() {
        return standby.phase();
    }

    /** Whether this node knows of another one, to which its clients could go. */
    public boolean knowsOtherNodes() {
        return membership.recordCount() > 0;
    }

    private boolean isEstimated(Now now) {
        return !lease.applies(now) || lease.isDormant(now);
    }
}
