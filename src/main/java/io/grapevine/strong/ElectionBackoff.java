package io.grapevine.strong;

import io.grapevine.base.Origin;
import io.grapevine.strong.raft.RaftMember;
import io.grapevine.strong.wire.AwakeClock;
import io.grapevine.strong.wire.Heartbeats;
import io.grapevine.strong.wire.Status;
import io.grapevine.strong.wire.Voter;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Extends the election timeout after it has proved too short. Otherwise a write whose garbage collection pauses the
 * leader would depose each successor in turn.
 *
 * <p>The timeout was too short if this node lost its leader while a voter was silent, and the same process then speaks
 * again (the eventually perfect failure detector of Chandra and Toueg). So crashes never extend it. A leader also
 * learns from a pause of its own, because its record is about to pause the followers.
 *
 * <p>MicroRaft's timeout is fixed, so this class repeats a silent voter's last heartbeat for a grace period. That only
 * delays votes and a leader's resignation, and does not extend the read lease. Used under the node's lock.
 */
final class ElectionBackoff {

    /** With the timeout itself, this leaves a request half of the time for which it waits for a leader. */
    private static final long MAX_GRACE_NANOS = 4_000_000_000L;
    /** No grace period covers a longer silence, so it counts as an outage. */
    private static final long MAX_PAUSE_NANOS = MAX_GRACE_NANOS + RaftMember.TIMEOUT_NANOS;
    /** The backoff ends after so long without a pause. */
    private static final long RESET_NANOS = 30_000_000_000L;

    /** @param term this node's term when the heartbeat arrived */
    private record Heartbeat(long awakeNanos, long realNanos, int term, Voter sender, Status.View view) {}

    private final AwakeClock clock;
    private final Map<Origin, Heartbeat> lastHeartbeats = new LinkedHashMap<>();
    private long graceNanos;
    private long lastPauseNanos;

    ElectionBackoff(AwakeClock clock) {
        this.clock = clock;
    }

    void onHeartbeat(long realNanos, RaftMember raft, Status status, Status.View view) {
        Heartbeat previous = lastHeartbeats.put(
                status.origin(), new Heartbeat(clock.nanos(), realNanos, raft.term(), status.self(), view));
        long pauseNanos = previous == null ? 0 : realNanos - previous.realNanos;
        if (previous == null || pauseNanos < RaftMember.TIMEOUT_NANOS || pauseNanos > MAX_PAUSE_NANOS) {
            return;
        }
        boolean hasLostLeader = previous.term != raft.term() || !raft.knowsLeader();
        boolean hasPausedAsLeader = raft.isLeader() && ageNanos(previous) < RaftMember.TIMEOUT_NANOS;
        if (graceNanos > 0 || hasLostLeader || hasPausedAsLeader) {
            graceNanos = Math.min(MAX_GRACE_NANOS, Math.max(graceNanos, 2 * pauseNanos));
            lastPauseNanos = clock.nanos();
        }
    }

    /** A paused process keeps its connections, so a node that has closed one gets no grace period. */
    void onDisconnected(Origin peer) {
        lastHeartbeats.remove(peer);
    }

    /** Called ten times a second. */
    void tick(RaftMember raft) {
        if (clock.nanos() - lastPauseNanos > RESET_NANOS) {
            graceNanos = 0;
        }
        lastHeartbeats.values().removeIf(heartbeat -> ageNanos(heartbeat) > MAX_PAUSE_NANOS);
        for (Heartbeat heartbeat : lastHeartbeats.values()) {
            if (ageNanos(heartbeat) > 2 * Heartbeats.PERIOD_NANOS && ageNanos(heartbeat) < graceNanos) {
                repeat(raft, heartbeat);
            }
        }
    }

    /** A follower counts even if it did not hear this node at the time, because this node may have been paused. */
    private static void repeat(RaftMember raft, Heartbeat heartbeat) {
        if (heartbeat.view.isLeader()) {
            raft.onLeaderAlive(heartbeat.view.term());
        } else if (heartbeat.view.role() == Status.Role.FOLLOWER) {
            raft.onFollowerAlive(heartbeat.sender, heartbeat.view.term());
        }
    }

    private long ageNanos(Heartbeat heartbeat) {
        return clock.nanos() - heartbeat.awakeNanos;
    }
}
