package io.grapevine.strong;

import io.grapevine.base.Origin;
import io.grapevine.strong.raft.RaftMember;
import io.grapevine.strong.wire.AwakeClock;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Extends the election timeout after it has proved too short. Otherwise a write whose garbage collection pauses the
 * leader would depose each successor in turn.
 *
 * <p>The timeout was too short if this node lost its leader while a voter was silent, and the same process then speaks
 * again (the eventually perfect failure detector of Chandra and Toueg). So crashes never extend it.
 *
 * <p>MicroRaft's timeout is fixed, so this class repeats each voter's last heartbeat for a grace period. That only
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
    private record Heartbeat(long nanos, int term, Consumer<RaftMember> delivery) {}

    private final AwakeClock clock;
    private final Map<Origin, Heartbeat> lastHeartbeats = new LinkedHashMap<>();
    private long graceNanos;
    private long lastPauseNanos;

    ElectionBackoff(AwakeClock clock) {
        this.clock = clock;
    }

    /** @param delivery passes the heartbeat to Raft */
    void onHeartbeat(RaftMember raft, Origin voter, Consumer<RaftMember> delivery) {
        Heartbeat previous = lastHeartbeats.put(voter, new Heartbeat(clock.nanos(), raft.term(), delivery));
        if (previous == null || ageNanos(previous) < RaftMember.TIMEOUT_NANOS) {
            return;
        }
        if (graceNanos > 0 || previous.term != raft.term() || !raft.knowsLeader()) {
            graceNanos = Math.min(MAX_GRACE_NANOS, Math.max(graceNanos, 2 * ageNanos(previous)));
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
            if (ageNanos(heartbeat) < graceNanos) {
                heartbeat.delivery.accept(raft);
            }
        }
    }

    private long ageNanos(Heartbeat heartbeat) {
        return clock.nanos() - heartbeat.nanos;
    }
}
