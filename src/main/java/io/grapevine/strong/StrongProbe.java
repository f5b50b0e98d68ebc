package io.grapevine.strong;

import io.grapevine.strong.group.Peers;
import io.grapevine.strong.wire.AwakeClock;
import io.grapevine.strong.wire.Status;
import org.jspecify.annotations.Nullable;

/**
 * The readiness probe for clients of strong keys. Unlike {@link StrongReadiness}, it fails again when the node loses its leader or falls behind, so that a load
 * balancer prefers the other nodes. Used under the node's lock.
 *
 * <p>A rolling update waits for each node that it has started, and may be the very thing that brings a lost quorum back. So the probe stops asking for a leader
 * after {@link #MAX_LEADERLESS_NANOS}, unless the node has been in service and is now in a minority, as one behind a partition is.
 */
final class StrongProbe {

    /** A shorter problem does not fail the probe. Otherwise, each failover would take all nodes out of service. */
    private static final long GRACE_NANOS = 5_000_000_000L;
    private static final long MAX_LEADERLESS_NANOS = 60_000_000_000L;
    /** A rolling update has moved on from a node that has passed for so long. It is twice the {@code minReadySeconds} of the StatefulSet. */
    private static final long IN_SERVICE_NANOS = 20_000_000_000L;

    private final AwakeClock clock;
    private final Peers peers;
    private final Replica replica;
    private final LeaderTracker tracker;
    private final StrongReadiness readiness;

    private @Nullable String failure = StrongReadiness.NO_LEADER;
    private boolean hasPassed;
    private boolean hasBeenInService;
    /** When the node last had a problem, last had none, and last had a leader. */
    private long troubledNanos;
    private long healthyNanos;
    private long ledNanos;

    StrongProbe(AwakeClock clock, Peers peers, Replica replica, LeaderTracker tracker, StrongReadiness readiness) {
        this.clock = clock;
        this.peers = peers;
        this.replica = replica;
        this.tracker = tracker;
        this.readiness = readiness;
    }

    /** Why the probe fails; null if it passes. */
    @Nullable String failure() {
        return failure;
    }

    /** Called at least ten times a second. */
    void review(Status own) {
        long nanos = clock.nanos();
        ledNanos = tracker.target() == null ? ledNanos : nanos;
        String problem = problem(own);
        if (problem == null) {
            healthyNanos = nanos;
            failure = hasPassed && nanos - troubledNanos < StrongReadiness.STABLE_NANOS ? failure : null;
            hasPassed = true;
            hasBeenInService |= nanos - troubledNanos >= IN_SERVICE_NANOS;
        } else {
            troubledNanos = nanos;
            boolean isBrief = failure == null && nanos - healthyNanos < GRACE_NANOS;
            boolean givesUp = nanos - ledNanos > MAX_LEADERLESS_NANOS && (!hasBeenInService || hearsMajority());
            failure = isBrief || givesUp ? null : problem;
        }
    }

    private @Nullable String problem(Status own) {
        Status leader = peers.leaderOf(replica.group());
        if (leader == null || tracker.target() == null) {
            return "strong keys have no leader: " + tracker.problem();
        } else if (replica.votes() && !own.diskProblem().isEmpty() && leader.diskProblem().isEmpty()) {
            return StrongReadiness.DISK_FAILING + " (" + own.diskProblem() + ")";
        }
        return readiness.isReady() && !readiness.isFarBehind(own) ? null : StrongReadiness.CATCHING_UP;
    }

    /** If so, other nodes probably have no leader either, and clients had better get an error that says why than no connection. */
    private boolean hearsMajority() {
        return 2 * peers.all().stream().map(Status::name).distinct().count() > Math.max(peers.clusterSize(), replica.voters().size());
    }
}
