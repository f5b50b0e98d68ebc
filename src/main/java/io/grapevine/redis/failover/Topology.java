package io.grapevine.redis.failover;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a region that take Redis clients, as one of them sees it.
 *
 * @param primary the one that clients should use; null if there is none
 * @param others those that this node reaches, ready or not, by their names
 * @param isSwitching whether the primary is gone, and an election is about to name the next one. That lasts for a few seconds at most
 */
public record Topology(RedisNode self, @Nullable RedisNode primary, List<RedisNode> others, boolean isSwitching) {

    public Topology {
        others = List.copyOf(others);
    }

    public boolean isPrimary() {
        return primary != null && primary.name().equals(self.name());
    }

    /** This node while it is ready, and else the primary. */
    public @Nullable RedisNode nearest() {
        return primary != null && self.isReady() ? self : primary;
    }
}
