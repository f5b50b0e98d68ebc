package io.grapevine.load;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.ssl.SslContext;
import java.io.Closeable;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** An HTTP/2 connection that sends requests as fast as the advertised limits allow, and reads all responses. */
final class BurstClient extends Http2FrameAdapter implements Closeable {

    /** The status of each response, or the error code of its reset. */
    final Queue<String> outcomes = new ConcurrentLinkedQueue<>();

    /** Explains a refusal. */
    volatile String lastJson = "";

    private final Http2ConnectionHandler handler = new Http2ConnectionHandlerBuilder()
            .server(false)
            .encoderEnforceMaxConcurrentStreams(true)
            .gracefulShutdownTimeoutMillis(0)
            .frameListener(this)
            .build();
    private final Channel channel;
    private int lastId = 1;
    private volatile long maxStreams;

    BurstClient(EventLoopGroup loop, int port, @Nullable SslContext tls) {
        channel = new Bootstrap()
                .group(loop)
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel opened) {
                        if (tls != null) {
                            opened.pipeline().addLast(tls.newHandler(opened.alloc(), "localhost", port));
                        }
                        opened.pipeline().addLast(handler);
                    }
                })
                .connect("127.0.0.1", port)
                .syncUninterruptibly()
                .channel();
    }

    static Http2Headers head(String method, String path) {
        return new DefaultHttp2Headers()
                .method(method)
                .path(path)
                .scheme("http")
                .authority("localhost");
    }

    void send(int count, Http2Headers head, byte[] body) {
        channel.eventLoop().execute(() -> {
            ChannelHandlerContext context = channel.pipeline().context(handler);
            for (int i = 0; i < count; i++) {
                lastId += 2;
                handler.encoder().writeHeaders(context, lastId, head, 0, body.length == 0, context.newPromise());
                if (body.length > 0) {
                    handler.encoder()
                            .writeData(context, lastId, Unpooled.wrappedBuffer(body), 0, true, context.newPromise());
                }
            }
            channel.flush();
        });
    }

    long maxStreams() {
        return maxStreams;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext context, Http2Settings settings) {
        maxStreams = settings.maxConcurrentStreams();
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext context,
            int streamId,
            Http2Headers head,
            int dependency,
            short weight,
            boolean isExclusive,
            int padding,
            boolean isLast) {
        outcomes.add(head.status().toString());
    }

    @Override
    public int onDataRead(ChannelHandlerContext context, int streamId, ByteBuf data, int padding, boolean isLast) {
        if (data.isReadable() && data.getByte(data.readerIndex()) == '{') {
            lastJson = data.toString(StandardCharsets.UTF_8);
        }
        return data.readableBytes() + padding;
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext context, int streamId, long errorCode) {
        outcomes.add("reset " + errorCode);
    }

    @Override
    public void close() {
        channel.close().awaitUninterruptibly();
    }
}
