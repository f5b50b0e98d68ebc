package io.grapevine.redis.failover;

import io.grapevine.protocol.MemberRecord;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * What a node tells others about its ports for Redis clients.
 *
 * @param host empty if the node listens on all its addresses
 * @param port 0 if it has no Redis port
 * @param sentinelPort 0 if it has none
 * @param isLoopback whether only clients on its own machine can reach it
 * @param readySinceMillis as in {@link RedisNode}
 */
public record Presence(String host, int port, int sentinelPort, boolean isLoopback, long readySinceMillis) {

    private static final int FIXED_BYTES = 2 * Short.BYTES + 1 + Long.BYTES;
    static final Presence NONE = new Presence("", 0, 0, false, 0);

    Presence readySince(long millis) {
        return new Presence(host, port, sentinelPort, isLoopback, millis);
    }

    /**
     * Returns where clients reach the member that has told this; null if the clients of this node cannot.
     *
     * @param isSelf whether it is this node
     */
    @Nullable RedisNode of(MemberRecord member, boolean isSelf) {
        String gossipHost = member.gossip().host();
        boolean isOnThisMachine = gossipHost.startsWith("127.") || gossipHost.equals("::1");
        if (port == 0 || isLoopback && !isOnThisMachine && !isSelf) {
            return null;
        }
        return new RedisNode(member.name(), !host.isEmpty() || isOnThisMachine ? host : gossipHost, port, sentinelPort, readySinceMillis);
    }

    ByteBuffer encode() {
        byte[] text = host.getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(FIXED_BYTES + text.length).putShort((short) port).putShort((short) sentinelPort).put((byte) (isLoopback ? 1 : 0))
                .putLong(readySinceMillis).put(text).flip();
    }

    /** Returns null if there are too few bytes. */
    static @Nullable Presence decode(ByteBuffer bytes) {
        if (bytes.remaining() < FIXED_BYTES) {
            return null;
        }
        int port = Short.toUnsignedInt(bytes.getShort());
        int sentinelPort = Short.toUnsignedInt(bytes.getShort());
        boolean isLoopback = bytes.get() != 0;
        long readySinceMillis = bytes.getLong();
        return new Presence(StandardCharsets.UTF_8.decode(bytes).toString(), port, sentinelPort, isLoopback, readySinceMillis);
    }
}
