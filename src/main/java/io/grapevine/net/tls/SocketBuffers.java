package io.grapevine.net.tls;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;

/**
 * Bounds the kernel's buffers of client connections. Linux grows them to megabytes, and with cgroup v2 they count
 * towards the memory limit of a container. It doubles a size that a program sets, and no longer grows that buffer.
 */
public final class SocketBuffers {

    /** The system property with a fixed size for all connections. The image sets it in a small container. */
    public static final String FIXED_BYTES_PROPERTY = "grapevine.socketBufferBytes";

    /** 0 if the kernel chooses the sizes. */
    private static final int FIXED_BYTES = Math.max(0, Integer.getInteger(FIXED_BYTES_PROPERTY, 0));
    /** Doubled, this is the receive buffer that a new connection has by default. */
    private static final int PAUSED_BYTES = 64 << 10;
    /**
     * Limits the unsent bytes, give or take one segment of 64 KiB. A small {@code SO_SNDBUF} would also limit the bytes
     * in flight, and each segment would then wait for a delayed ACK. NIO has no such option.
     */
    private static final NativeOption<Long> UNSENT_LIMIT = new NativeOption<>("TCP_NOTSENT_LOWAT");

    private SocketBuffers() {}

    /** Sets the receive buffer on the listening socket, because the handshake already announces a window. */
    public static void configure(ServerBootstrap server) {
        if (FIXED_BYTES > 0) {
            server.option(ChannelOption.SO_RCVBUF, FIXED_BYTES);
        }
    }

    /** Bounds the replies that the kernel holds for a client that reads slowly. */
    public static void onAccepted(Channel connection) {
        if (FIXED_BYTES > 0) {
            UNSENT_LIMIT.set(connection, (long) FIXED_BYTES);
        }
    }

    /** Keeps the receive buffer of a connection small while the node does not read from it. */
    public static void onPaused(Channel connection) {
        if (FIXED_BYTES == 0) {
            connection.config().setOption(ChannelOption.SO_RCVBUF, PAUSED_BYTES);
        }
    }
}
