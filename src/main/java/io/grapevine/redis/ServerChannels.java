package io.grapevine.redis;

import io.grapevine.net.tls.ConnectionLimit;
import io.grapevine.net.tls.KeepAlive;
import io.grapevine.net.tls.SocketBuffers;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.net.TcpOption;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/** Opens and closes the listening sockets of the Redis port, the role port and the sentinel port. */
final class ServerChannels {
    private ServerChannels() {}

    /** Begins to listen. The result fails if the port is in use. */
    static Future<Channel> open(
            VertxInternal vertx,
            EventLoopGroup loops,
            String host,
            int port,
            int maxConnections,
            ChannelHandler acceptor) {
        ServerBootstrap server = new ServerBootstrap()
                .group(vertx.acceptorEventLoopGroup(), loops)
                .channelFactory(vertx.transport().serverChannelFactory(false))
                .option(ChannelOption.SO_REUSEADDR, true)
                .option(ChannelOption.SO_BACKLOG, 1_024)
                .handler(new ConnectionLimit(maxConnections))
                .childHandler(acceptor);
        KeepAlive.configure(vertx.transport(), new TcpConfig().setOption(TcpOption.NODELAY, true), server);
        SocketBuffers.configure(server);
        Promise<Channel> opened = Promise.promise();
        ChannelFuture binding = server.bind(host, port);
        binding.addListener(bound -> opened.complete(binding.channel(), bound.cause()));
        return opened.future();
    }

    /** The local port of a channel, or 0 if there is none. */
    static int portOf(@Nullable Channel open) {
        return open != null && open.localAddress() instanceof InetSocketAddress address ? address.getPort() : 0;
    }

    static Future<Void> close(@Nullable Channel open) {
        if (open == null) {
            return Future.succeededFuture();
        }
        Promise<Void> closed = Promise.promise();
        open.close().addListener(done -> closed.complete());
        return closed.future();
    }
}
