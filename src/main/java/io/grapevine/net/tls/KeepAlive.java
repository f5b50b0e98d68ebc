package io.grapevine.net.tls;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.socket.nio.NioChannelOption;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.net.TcpOption;
import io.vertx.core.spi.transport.Transport;
import java.io.IOException;
import java.net.Socket;
import java.util.Set;
import jdk.net.ExtendedSocketOptions;

/**
 * Has the system ask a client that is silent for five minutes whether it is still there, as redis-server does. Otherwise a connection stays for two hours after the
 * client's machine has vanished.
 */
public final class KeepAlive {

    private static final int IDLE_SECONDS = 300;
    /** The connection ends when so many questions, each so long after the other, were not answered. */
    private static final int COUNT = 3;
    private static final int INTERVAL_SECONDS = IDLE_SECONDS / COUNT;

    private KeepAlive() {}

    /** Configures the connections that a server accepts, with this and all that {@code config} says. */
    public static void configure(Transport transport, TcpConfig config, ServerBootstrap server) {
        config.setSoKeepAlive(true);
        config.setOption(TcpOption.KEEPIDLE, IDLE_SECONDS).setOption(TcpOption.KEEPINTVL, INTERVAL_SECONDS).setOption(TcpOption.KEEPCNT, COUNT);
        transport.configure(config, false, server);
        // Vert.x has no options for the sockets of the JDK.
        if (transport.getClass().equals(io.vertx.core.transport.Transport.NIO.implementation().getClass()) && jdkCanDoThat()) {
            server.childOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), IDLE_SECONDS);
            server.childOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), INTERVAL_SECONDS);
            server.childOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), COUNT);
        }
    }

    /** The JDK does not have these options on every operating system. */
    private static boolean jdkCanDoThat() {
        try (Socket any = new Socket()) {
            return any.supportedOptions().containsAll(
                    Set.of(ExtendedSocketOptions.TCP_KEEPIDLE, ExtendedSocketOptions.TCP_KEEPINTERVAL, ExtendedSocketOptions.TCP_KEEPCOUNT));
        } catch (IOException e) {
            return false;
        }
    }
}
