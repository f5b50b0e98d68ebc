package io.grapevine.redis.failover;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rule by which each node names the primary of its region: the leader of the strong keys, or else the node that has been ready longest. Nodes that see the same
 * name the same one.
 */
final class PrimaryChoice {

    /** How long the old leader stays the primary during an election, so that clients move only once. */
    static final long ELECTION_NANOS = 1_500_000_000L;
    /** If all keys are strong, a node without a leader for so long names nobody. Its clients then ask another sentinel. */
    static final long CUT_OFF_NANOS = 3_000_000_000L;

    private static final Comparator<RedisNode> LONGEST_READY = Comparator.comparingLong(RedisNode::readySinceMillis).thenComparing(RedisNode::name);

    private final StrongScope scope;
    private @Nullable RedisNode primary;
    private boolean isLeader;
    private boolean isWaiting;
    /** When there last was no reason to wait for a leader. */
    private long calmNanos;

    PrimaryChoice(StrongScope scope) {
        this.scope = scope;
    }

    /**
     * Returns the primary; null if there is none.
     *
     * @param reachable the nodes of the region that answer, this one included
     * @param hasLeader whether a leader is known in any region
     * @param leader that leader, if it is in this region and takes Redis clients
     */
    @Nullable RedisNode choose(long nanos, List<RedisNode> reachable, boolean hasLeader, @Nullable RedisNode leader) {
        if (scope != StrongScope.NONE && leader != null && leader.isReady()) {
            calmNanos = nanos;
            isLeader = true;
            isWaiting = false;
            primary = leader;
            return primary;
        }
        boolean awaitsLeader = scope != StrongScope.NONE && (!hasLeader || leader != null);
        boolean isUseless = scope == StrongScope.ALL && !hasLeader;
        calmNanos = awaitsLeader ? calmNanos : nanos;
        isWaiting = isUseless ? nanos - calmNanos < CUT_OFF_NANOS : awaitsLeader && isLeader && nanos - calmNanos < ELECTION_NANOS;
        if (!isWaiting) {
            isLeader = false;
            primary = isUseless ? null : reachable.stream().filter(RedisNode::isReady).min(LONGEST_READY).orElse(null);
        }
        return primary;
    }

    /** Whether the last choice has kept the old primary only until an election is over. */
    boolean isWaiting() {
        return isWaiting;
    }
}
