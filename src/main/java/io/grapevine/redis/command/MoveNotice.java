package io.grapevine.redis.command;

import io.grapevine.redis.failover.RedisNode;
import io.netty.util.NetUtil;
import org.jspecify.annotations.Nullable;

/** What a client wants to hear before its node stops ({@code CLIENT MAINT_NOTIFICATIONS}). */
public enum MoveNotice {
    OFF,
    /** That it should connect to its own address again, such as that of a load balancer. */
    RECONNECT,
    /** The address of another node. */
    ADDRESS,
    /** The host name of another node. An IP address would not match the certificate. */
    NAME;

    /** For how long clients open new connections to the other node, before they return to their own address. A restart should take less. */
    private static final int AWAY_SECONDS = 15;

    /** Whether the client may get a notice from a node that has, or lacks, the permission to name other nodes. */
    public boolean applies(boolean mayNameNodes) {
        return this == RECONNECT || this != OFF && mayNameNodes;
    }

    /**
     * Returns null if there is nothing to tell.
     *
     * @param to null if clients must not be sent to another address
     * @param lingerSeconds how long this node goes on serving
     */
    public @Nullable Push toPush(Client client, @Nullable RedisNode to, long sequence, int lingerSeconds) {
        if (this == RECONNECT) {
            return Push.moving(sequence, lingerSeconds, null);
        } else if (this == OFF || to == null) {
            return null;
        }
        String host = to.hostFor(client.connection().localAddress());
        // Clients cut the address at its first colon.
        boolean isUsable = !host.contains(":") && (this == ADDRESS || !NetUtil.isValidIpV4Address(host));
        return isUsable ? Push.moving(sequence, AWAY_SECONDS, host + ":" + to.port()) : null;
    }
}
