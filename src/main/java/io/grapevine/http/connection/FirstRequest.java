package io.grapevine.http.connection;

import io.grapevine.http.exchange.Http2Gate;
import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.fast.RequestDecoder;
import io.grapevine.http.syntax.RequestHead;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.vertx.core.http.Http1ServerConfig;
import io.vertx.core.http.impl.http2.codec.Http1xUpgradeToH2CHandler;
import io.vertx.core.net.impl.VertxHandler;

/**
 * Waits until Vert.x knows whether a connection speaks HTTP/1. Then it installs a {@link RequestDecoder}, and checks the offer to upgrade to HTTP/2 in the first
 * request. An offer that Vert.x would handle wrongly is removed before Vert.x sees it, so that the connection stays with HTTP/1.1 (RFC 9110 §7.8).
 */
final class FirstRequest extends ChannelInboundHandlerAdapter {

    /** After this many bytes Vert.x has recognised HTTP/1 or HTTP/2, which begins with "PRI", and has installed its handlers. */
    private static final int DECIDING_BYTES = 3;

    private final OpenConnections connections;
    private final Http1ServerConfig config;
    private int decidingCount;
    private boolean isHttp2 = true;

    /** @param config that of the server's decoders */
    FirstRequest(OpenConnections connections, Http1ServerConfig config) {
        this.connections = connections;
        this.config = config;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        connections.onReady(context.channel());
    }

    /** Until the first request has been read, the connection is a plain socket for Vert.x. Without a handler, it logs an error if the client hangs up. */
    @Override
    public void channelActive(ChannelHandlerContext context) {
        VertxHandler<?> socket = context.pipeline().get(VertxHandler.class);
        if (socket != null) {
            socket.getConnection().exceptionHandler(HttpLoop::onConnectionFailed);
        }
        context.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        int deciding = Math.min(DECIDING_BYTES - decidingCount, bytes.readableBytes());
        for (int i = 0; i < deciding; i++) {
            isHttp2 &= bytes.getByte(bytes.readerIndex() + i) == "PRI".charAt(decidingCount++);
        }
        context.fireChannelRead(bytes.readRetainedSlice(deciding));
        if (decidingCount == DECIDING_BYTES) {
            ChannelPipeline pipeline = context.pipeline();
            RequestDecoder.install(pipeline, config);
            ChannelHandlerContext upgrade = pipeline.context(Http1xUpgradeToH2CHandler.class);
            if (upgrade != null) {
                pipeline.addBefore(upgrade.name(), null, new Offer());
            }
            if (isHttp2) {
                pipeline.addAfter(context.name(), null, new Http2Gate(DECIDING_BYTES));
            }
            context.fireChannelRead(bytes);
            pipeline.remove(this);
        } else {
            bytes.release();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        context.fireUserEventTriggered(event);
        if (event == SslCloseCompletionEvent.SUCCESS) {
            context.close();
        }
    }

    private static final class Offer extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpRequest request) {
                if (context.pipeline().get(SslHandler.class) == null) {
                    RequestHead.removeInvalidUpgrade(request);
                } else {
                    // With TLS a client chooses HTTP/2 in the handshake (RFC 9113 §3.2).
                    request.headers().remove(HttpHeaderNames.UPGRADE);
                }
                context.pipeline().remove(this);
            }
            context.fireChannelRead(message);
        }
    }
}
