package io.grapevine.net.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.AttributeKey;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the connections of one port, so that clients leave file descriptors for snapshots, other nodes and health checks. It sits in the pipeline of the
 * listening socket. A connection past the limit is marked, and its port has to refuse it in its own protocol and close it soon. Thread-safe.
 */
@ChannelHandler.Sharable
public final class ConnectionLimit extends ChannelInboundHandlerAdapter {

    /** While so many connections are being refused, no more are accepted: the next ones wait in the kernel, where they take no descriptor. */
    public static final int MAX_EXCESS = 24;
    private static final AttributeKey<Boolean> EXCESS = AttributeKey.valueOf(ConnectionLimit.class, "excess");

    private final int maxConnections;
    private final ClientDescriptors descriptors = ClientDescriptors.ofProcess();
    private final AtomicInteger connections = new AtomicInteger();
    /** Only for the event loop of the listening socket. */
    private int excessCount;

    public ConnectionLimit(int maxConnections) {
        this.maxConnections = maxConnections;
    }

    /** Whether an accepted connection is past the limit. */
    public static boolean isExcess(Channel connection) {
        return connection.hasAttr(EXCESS);
    }

    @Override
    public void channelRead(ChannelHandlerContext listening, Object accepted) {
        Channel connection = (Channel) accepted;
        if (connections.get() < maxConnections && descriptors.tryTake()) {
            connections.incrementAndGet();
            connection.closeFuture().addListener(closed -> {
                connections.decrementAndGet();
                descriptors.giveBack();
            });
        } else {
            connection.attr(EXCESS).set(true);
            countExcess(listening, 1);
            connection.closeFuture().addListener(closed -> listening.executor().execute(() -> countExcess(listening, -1)));
        }
        listening.fireChannelRead(accepted);
    }

    private void countExcess(ChannelHandlerContext listening, int more) {
        excessCount += more;
        if (listening.channel().isOpen()) {
            listening.channel().config().setAutoRead(excessCount < MAX_EXCESS);
        }
    }
}
