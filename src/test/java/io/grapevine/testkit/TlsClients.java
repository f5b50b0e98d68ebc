package io.grapevine.testkit;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import java.io.EOFException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** HTTPS clients that each make a full handshake and one request. With BoringSSL, they outpace a server. */
public final class TlsClients implements AutoCloseable {

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final SslContext context;

    public TlsClients(TestCertificate authority) throws SSLException {
        context = SslContextBuilder.forClient()
                .trustManager(authority.certificate)
                .endpointIdentificationAlgorithm(null)
                .build();
    }

    /** Connects all clients at once, and closes them when the last one has its response. Returns the status codes. */
    public List<Integer> request(int port, int count, String request) {
        byte[] bytes = request.getBytes(StandardCharsets.US_ASCII);
        List<Client> clients =
                Stream.generate(() -> new Client(bytes)).limit(count).toList();
        List<Channel> channels =
                clients.stream().map(client -> connect(port, client)).toList();
        try {
            return clients.stream()
                    .map(client -> client.status
                            .orTimeout(Patience.SECONDS, TimeUnit.SECONDS)
                            .join())
                    .toList();
        } finally {
            channels.forEach(Channel::close);
        }
    }

    private Channel connect(int port, Client client) {
        Bootstrap bootstrap =
                new Bootstrap().group(loop).channel(NioSocketChannel.class).handler(client);
        return bootstrap.connect("127.0.0.1", port).channel();
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private final class Client extends ChannelInboundHandlerAdapter {
        final CompletableFuture<Integer> status = new CompletableFuture<>();
        private final byte[] request;

        Client(byte[] request) {
            this.request = request;
        }

        @Override
        public void channelActive(ChannelHandlerContext connection) {
            // Without the name of a peer, no session is resumed.
            SslHandler tls = context.newHandler(connection.alloc());
            tls.setHandshakeTimeoutMillis(Patience.MILLIS);
            connection.pipeline().addFirst(tls, new HttpResponseDecoder());
            connection.writeAndFlush(Unpooled.wrappedBuffer(request));
        }

        @Override
        public void channelRead(ChannelHandlerContext connection, Object message) {
            if (message instanceof HttpResponse response) {
                status.complete(response.status().code());
            }
            ReferenceCountUtil.release(message);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext connection, Throwable cause) {
            status.completeExceptionally(cause);
        }

        @Override
        public void channelUnregistered(ChannelHandlerContext connection) {
            status.completeExceptionally(new EOFException("the connection ended without a response"));
        }
    }
}
