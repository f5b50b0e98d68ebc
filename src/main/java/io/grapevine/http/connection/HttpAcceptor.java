package io.grapevine.http.connection;

import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.net.tls.ConnectionLimit;
import io.grapevine.net.tls.ReadSize;
import io.grapevine.net.tls.ServerTls;
import io.grapevine.net.tls.SocketBuffers;
import io.grapevine.net.tls.TlsDetector;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http1ServerConfig;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerConfig;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.impl.tcp.TcpHttpServer;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.VertxWrapper;
import io.vertx.core.spi.transport.Transport;
import org.jspecify.annotations.Nullable;

/**
 * Registers each accepted connection with {@link OpenConnections}, and adds TLS, before Vert.x reads from it. Vert.x sees clear text only. This
 * handler sits in the pipeline of the listening socket, which all event loops of a node share. Thread-safe.
 *
 * <h2>Decision 25: TLS ends in front of Vert.x, on the same port</h2>
 * {@code HttpAcceptor} adds Netty's TLS handler to each new connection, and Vert.x gets clear text.
 *
 * <ul>
 * <li><b>One path for all requests.</b> {@code FastPath}, time-outs, limits and the graceful stop are the same with and without TLS. With Vert.x'
 *     own TLS, whose handlers come after the handshake, they would have to know two orders of events.
 * <li><b>A cluster moves to HTTPS without a second port</b>, which each Service, firewall and client would have to know.
 * <li><b>A new certificate is one assignment.</b> Connections take the one that is current when they begin, and none is refused while files change.
 * <li><b>Client certificates are asked for, not required by the handshake.</b> The probes of Kubernetes have none, and would need a plain port of
 *     their own. So {@code ClientCertificate} answers 403 to all else from such clients. The fast path is off for them.
 * </ul>
 *
 * <p><b>Cost.</b> A handshake runs on the event loop and takes much longer than a read, so handshakes take turns
 * with the other work ({@code HandshakeQueue}).
 */
@ChannelHandler.Sharable
public final class HttpAcceptor extends ChannelInboundHandlerAdapter {

    private final OpenConnections connections;
    private final ExcessConnections excess = new ExcessConnections();
    private final @Nullable ServerTls tls;
    private volatile @Nullable Channel listening;
    /** That of all servers, which have the same options. */
    private volatile Http1ServerConfig http1 = new Http1ServerConfig();

    public HttpAcceptor(OpenConnections connections, @Nullable ServerTls tls) {
        this.connections = connections;
        this.tls = tls;
    }

    /** Creates a server whose listening socket has this handler. Servers that ask for the same port share the socket of the first one. */
    public HttpServer server(Vertx vertx, HttpServerOptions options) {
        HttpServerConfig config = new HttpServerConfig(options);
        http1 = config.getHttp1Config();
        return new TcpHttpServer(new Listening((VertxInternal) vertx), config, null, null, null, false);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        listening = context.channel();
        context.pipeline().addBefore(context.name(), null, new ConnectionLimit(HttpSettings.MAX_CONNECTIONS));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        Channel connection = (Channel) accepted;
        connections.add(connection);
        ReadSize.install(connection);
        SocketBuffers.onAccepted(connection);
        if (ConnectionLimit.isExcess(connection)) {
            excess.add(context.channel(), connection);
        }
        if (tls != null) {
            connection.pipeline().addLast(new TlsDetector(tls, HttpsRequired::new));
        }
        connection.pipeline().addLast(new ConnectionBuffers(), new FirstRequest(connections, http1));
        context.fireChannelRead(accepted);
    }

    /** Closes the listening socket, so that no more connections are accepted. */
    public Future<Void> close() {
        Channel open = listening;
        Promise<Void> closed = Promise.promise();
        if (open == null) {
            closed.complete();
        } else {
            open.close().addListener(done -> closed.complete());
        }
        return closed.future();
    }

    /** Vert.x, except that it adds this handler to listening sockets. */
    private final class Listening extends VertxWrapper {

        private final Transport transport;

        Listening(VertxInternal vertx) {
            super(vertx);
            transport = new ListeningTransport(vertx.transport(), this::configure);
        }

        private void configure(ServerBootstrap socket) {
            SocketBuffers.configure(socket.handler(HttpAcceptor.this));
        }

        @Override
        public Transport transport() {
            return transport;
        }
    }
}
