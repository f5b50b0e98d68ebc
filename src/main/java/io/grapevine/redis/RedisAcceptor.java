package io.grapevine.redis;

import io.grapevine.net.tls.ConnectionLimit;
import io.grapevine.net.tls.ReadSize;
import io.grapevine.net.tls.ServerTls;
import io.grapevine.net.tls.SocketBuffers;
import io.grapevine.net.tls.TlsDetector;
import io.grapevine.redis.command.RedisCounters;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import org.jspecify.annotations.Nullable;

/** Prepares each accepted connection, on its event loop. */
@ChannelHandler.Sharable
final class RedisAcceptor extends ChannelInitializer<Channel> {

    private final RedisEndpoint endpoint;
    private final @Nullable ServerTls tls;

    RedisAcceptor(RedisEndpoint endpoint, @Nullable ServerTls tls) {
        this.endpoint = endpoint;
        this.tls = tls;
    }

    @Override
    protected void initChannel(Channel channel) {
        RedisLoop loop = endpoint.context(channel.eventLoop());
        if (loop == null) {
            refuse(channel, tls, "LOADING the node is starting");
            return;
        }
        if (endpoint.refusesAsCutOff(channel)) {
            refuse(channel, tls, "MASTERDOWN this node is cut off from the leader; connect to another node, or to its redis.port");
            return;
        }
        RedisCounters counters = loop.counters();
        if (!counters.onAccepted(ConnectionLimit.isExcess(channel) ? 0 : loop.settings().maxConnections())) {
            refuse(channel, tls, "ERR max number of clients reached");
            return;
        }
        channel.closeFuture().addListener(closed -> counters.onClosed());
        ReadSize.install(channel);
        SocketBuffers.onAccepted(channel);
        // Without this option Netty closes the connection as soon as the client has sent its last command.
        channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        secure(channel, tls);
        channel.pipeline().addLast(loop.connect(channel));
    }

    /** Adds the handlers for TLS, if the port has it. */
    static void secure(Channel channel, @Nullable ServerTls tls) {
        if (tls != null) {
            channel.pipeline().addLast(new TlsDetector(tls, () -> new Farewell("ERR this port takes TLS")));
            if (tls.needsClientCertificate()) {
                channel.pipeline().addLast(new CertificateCheck());
            }
        }
    }

    static void refuse(Channel channel, @Nullable ServerTls tls, String error) {
        if (tls == null) {
            channel.pipeline().addLast(new Farewell(error));
        } else {
            channel.close();
        }
    }
}
