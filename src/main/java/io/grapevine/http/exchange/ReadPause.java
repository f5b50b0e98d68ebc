package io.grapevine.http.exchange;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundHandlerAdapter;

/**
 * Keeps a connection from being read, whatever other handlers ask for. Pausing the request is not enough: Vert.x would first fill its own queues. For one
 * connection, on its event loop.
 */
public final class ReadPause extends ChannelOutboundHandlerAdapter {

    /**
     * The kernel's buffer of a connection that has had to wait for memory. Linux doubles it, which gives the size
     * that a new connection has. It would grow to megabytes otherwise, and those count towards the memory limit of a
     * container while nobody reads them.
     */
    private static final int RECEIVE_BUFFER_BYTES = 64 << 10;

    private ReadPause() {}

    public static void begin(Channel channel) {
        if (channel.isOpen() && channel.pipeline().get(ReadPause.class) == null) {
            channel.config().setOption(ChannelOption.SO_RCVBUF, RECEIVE_BUFFER_BYTES);
            channel.pipeline().addFirst(new ReadPause());
            channel.config().setAutoRead(false);
        }
    }

    public static void end(Channel channel) {
        if (channel.pipeline().get(ReadPause.class) != null) {
            channel.pipeline().remove(ReadPause.class);
            channel.config().setAutoRead(true);
        }
    }

    @Override
    public void read(ChannelHandlerContext context) {
        context.channel().config().setAutoRead(false);
    }
}
