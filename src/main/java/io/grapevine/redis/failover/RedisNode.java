package io.grapevine.redis.failover;

import java.net.InetSocketAddress;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * Where Redis clients reach a node.
 *
 * @param host empty if the node listens on all addresses of this machine
 * @param sentinelPort 0 if it has none
 * @param rolePort where it shows its role as master or replica; 0 if it has no such port
 * @param readySinceMillis since when it has been ready, by its own wall clock; 0 if it is not ready
 */
public record RedisNode(String name, String host, int port, int sentinelPort, int rolePort, long readySinceMillis) {

    public boolean isReady() {
        return readySinceMillis != 0;
    }

    /** This node as the sentinels name it: at its role port, if it has one. */
    public RedisNode inRole() {
        return rolePort == 0 ? this : new RedisNode(name, host, rolePort, sentinelPort, rolePort, readySinceMillis);
    }

    /** The host for a client that has reached this machine at the given address. */
    public String hostFor(@Nullable SocketAddress reached) {
        return !host.isEmpty() ? host : reached instanceof InetSocketAddress address ? address.getAddress().getHostAddress().split("%", 2)[0] : "127.0.0.1";
    }

    /** Whether a client of the other one is a client of this one, too. */
    public boolean hasAddressOf(RedisNode other) {
        return host.equals(other.host) && port == other.port;
    }
}
