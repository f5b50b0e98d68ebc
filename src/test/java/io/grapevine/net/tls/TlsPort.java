package io.grapevine.net.tls;

import io.grapevine.testkit.Patience;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;

/** An echo server behind a {@link TlsDetector}, on one event loop. */
final class TlsPort implements AutoCloseable {

    final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    final List<Channel> accepted = new CopyOnWriteArrayList<>();
    private final InetSocketAddress address;

    /** @param onRead runs on the loop before each echo */
    TlsPort(ServerTls tls, Runnable onRead) {
        ServerBootstrap server = new ServerBootstrap().group(loop).channel(NioServerSocketChannel.class);
        server.childHandler(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                channel.pipeline().addLast(new TlsDetector(tls, ChannelInboundHandlerAdapter::new));
                channel.pipeline().addLast(new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelRead(ChannelHandlerContext context, Object bytes) {
                        onRead.run();
                        context.writeAndFlush(bytes);
                    }

                    @Override
                    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                        context.close();
                    }
                });
                accepted.add(channel);
            }
        });
        address = (InetSocketAddress) server.bind(InetAddress.getLoopbackAddress(), 0)
                .syncUninterruptibly()
                .channel()
                .localAddress();
    }

    Socket connect(SocketFactory factory) throws IOException {
        Socket socket = factory.createSocket(address.getAddress(), address.getPort());
        socket.setSoTimeout(Patience.MILLIS);
        socket.setTcpNoDelay(true);
        return socket;
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 0, TimeUnit.SECONDS).syncUninterruptibly();
    }
}
