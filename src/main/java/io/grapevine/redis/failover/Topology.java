package io.grapevine.redis.failover;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a region that take Redis clients, as one of them sees it.
 *
 * @param primary the one that clients should use; null if there is none
 * @param nearest this node while it can serve clients, and else the primary
 * @param others those that this node reaches, ready or not, by their names
 * @param isSwitching whether this node has lost the primary or the majority of the voters, and waits for the outcome
 *     of an election. That lasts for a few seconds at most
 * @param isNamed whether this node, or one that it reaches, takes this node for the primary
 */
public record Topology(RedisNode self, @Nullable RedisNode primary, @Nullable RedisNode nearest, List<RedisNode> others, boolean isSwitching, boolean isNamed) {

    public Topology {
        others = List.copyOf(others);
    }

    public boolean isPrimary() {
        return primary != null && primary.name().equals(self.name());
    }

    /** The primary {@linkplain RedisNode#inRole as the sentinels name it}. */
    public @Nullable RedisNode master() {
        return primary == null ? null : primary.inRole();
    }

    /** The other ready nodes that have a role port, at that port. There are none without a primary, because this side of a partition may have stale data. */
    public List<RedisNode> replicas() {
        return Stream.concat(Stream.of(self), others.stream())
                .filter(node -> primary != null && !node.name().equals(primary.name()) && node.isReady() && node.rolePort() != 0)
                .map(RedisNode::inRole).sorted(Comparator.comparing(RedisNode::name)).toList();
    }
}
