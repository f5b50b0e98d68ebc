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
    /** With strong keys, a node without a leader for so long names nobody. Its clients then ask another sentinel. */
    static final long CUT_OFF_NANOS = 3_000_000_000L;

    private static final Comparator<RedisNode> LONGEST_READY = Comparator.comparingLong(RedisNode::readySinceMillis).thenComparing(RedisNode::name);

    /** What a node knows of the majority of the voters. */
    enum Quorum {
        /** It follows their leader, in any region. */
        REACHED,
        /** They may be serving clients on the other side of a partition. */
        UNKNOWN,
        /** They have left the cluster. */
        STOPPED
    }

    private final StrongScope scope;
    private @Nullable RedisNode primary;
    private boolean isLeader;
    private boolean hadNoQuorum;
    private boolean isWaiting;
    /** When there last was no reason to wait for a leader. */
    private long calmNanos;
    private long leaderReachedNanos;

    PrimaryChoice(StrongScope scope) {
        this.scope = scope;
    }

    /**
     * Returns the primary; null if there is none.
     *
     * @param reachable the nodes of the region that answer, this one included
     * @param leader the leader, if it is in this region and takes Redis clients
     */
    @Nullable RedisNode choose(long nanos, List<RedisNode> reachable, Quorum quorum, @Nullable RedisNode leader) {
        if (scope != StrongScope.NONE && leader != null && leader.isReady()) {
            calmNanos = nanos;
            isLeader = true;
            // The connection to a crashed leader can end a moment before Raft gives it up.
            boolean isReachable = reachable.contains(leader);
            leaderReachedNanos = isReachable ? nanos : leaderReachedNanos;
            isWaiting = !isReachable && leader.equals(primary) && nanos - leaderReachedNanos < ELECTION_NANOS;
            primary = leader;
            return primary;
        }
        boolean awaitsLeader = scope != StrongScope.NONE && (quorum != Quorum.REACHED || leader != null);
        boolean namesNobody = switch (quorum) {
            case REACHED -> false;
            case UNKNOWN -> scope != StrongScope.NONE;
            case STOPPED -> scope == StrongScope.ALL;
        };
        // The next leader may be known a moment before it is ready. Clients that have had no primary wait for it, too.
        calmNanos = awaitsLeader && !(namesNobody && primary == null) ? calmNanos : nanos;
        isWaiting = namesNobody ? nanos - calmNanos < CUT_OFF_NANOS : awaitsLeader && (isLeader || hadNoQuorum) && nanos - calmNanos < ELECTION_NANOS;
        hadNoQuorum = namesNobody || hadNoQuorum && isWaiting;
        if (!isWaiting) {
            isLeader = false;
            primary = namesNobody ? null : reachable.stream().filter(RedisNode::isReady).min(LONGEST_READY).orElse(null);
        }
        return primary;
    }

    /** Where clients go that prefer this node to the last choice. They need no quorum if they have merged keys to use. */
    @Nullable RedisNode nearest(RedisNode self) {
        return self.isReady() && (primary != null || scope != StrongScope.ALL) ? self : primary;
    }

    /** Whether the last choice has kept the old primary only until an election is over. */
    boolean isWaiting() {
        return isWaiting;
    }
}
