package io.grapevine.http.exchange;

import io.grapevine.net.tls.SocketBuffers;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;

/**
 * Keeps a connection from being read, whatever other handlers ask for. Pausing the request is not enough: Vert.x would first fill its own queues. For one
 * connection, on its event loop.
 */
public final class ReadPause extends ChannelOutboundHandlerAdapter {

    private ReadPause() {}

    public static void begin(Channel channel) {
        if (channel.isOpen() && channel.pipeline().get(ReadPause.class) == null) {
            SocketBuffers.onPaused(channel);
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
