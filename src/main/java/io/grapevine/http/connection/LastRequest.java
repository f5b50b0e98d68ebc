package io.grapevine.http.connection;

import io.grapevine.http.fast.FastPath;
import io.grapevine.http.fast.RequestDecoder;
import io.netty.buffer.ByteBufHolder;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Ends an HTTP/1 connection with the response to its last request. When the port closes, it also ends an idle one.
 *
 * <p>The last of several pipelined requests is not known when it arrives. So the newest request is held back until another one follows, or
 * none has followed for {@link #PIPELINED_NANOS}. Then it is passed on as if the client had sent {@code Connection: close}. For one
 * connection, on its event loop.
 */
final class LastRequest extends ChannelInboundHandlerAdapter {

    private static final long QUIET_NANOS = TimeUnit.MILLISECONDS.toNanos(OpenConnections.QUIET_MILLIS);
    /** Requests that follow each other faster than this are pipelined. */
    private static final long PIPELINED_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    /** A longer request is treated as the last one, whatever follows it. */
    private static final int MAX_HELD_BYTES = 65_536;

    private final FastPath fastPath;
    /** The parts of the newest request that have arrived. */
    private final List<Object> newest = new ArrayList<>();
    private int heldBytes;
    private long quietSinceNanos = System.nanoTime();
    /** False as soon as the node wants to keep its clients again. */
    private BooleanSupplier isWanted = () -> true;
    private boolean closesIdle;
    private boolean isLookDue;

    private LastRequest(FastPath fastPath) {
        this.fastPath = fastPath;
    }

    /**
     * Adds this handler to a connection that has a {@link FastPath}, unless it has one.
     *
     * @param isWanted asked when the next request arrives. If it says no, the connection stays open
     * @param closesIdle whether the connection also ends if no request arrives
     */
    static void install(ChannelPipeline pipeline, BooleanSupplier isWanted, boolean closesIdle) {
        LastRequest handler = pipeline.get(LastRequest.class);
        if (handler == null) {
            ChannelHandlerContext behind = pipeline.context(FastPath.class);
            handler = new LastRequest((FastPath) behind.handler());
            decodeAll(pipeline, true);
            pipeline.addBefore(behind.name(), null, handler);
        }
        handler.isWanted = isWanted;
        if (closesIdle && !handler.closesIdle) {
            handler.closesIdle = true;
            handler.quietSinceNanos = System.nanoTime();
            handler.lookLater(pipeline.context(handler));
        }
    }

    /** Requests that are answered without being decoded would not be held back. */
    private static void decodeAll(ChannelPipeline pipeline, boolean all) {
        RequestDecoder decoder = pipeline.get(RequestDecoder.class);
        if (decoder != null) {
            decoder.decodeAll(all);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpRequest && !closesIdle && !isWanted.getAsBoolean()) {
            forward(context);
            context.fireChannelRead(message);
            decodeAll(context.pipeline(), false);
            if (!context.isRemoved()) {
                context.pipeline().remove(this);
            }
            return;
        }
        if (message instanceof HttpRequest) {
            forward(context);
            lookLater(context);
        } else if (newest.isEmpty()) {
            context.fireChannelRead(message);
            return;
        }
        newest.add(message);
        heldBytes += message instanceof ByteBufHolder part ? part.content().readableBytes() : 0;
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        quietSinceNanos = System.nanoTime();
        if (heldBytes > MAX_HELD_BYTES) {
            forwardAsLast(context);
        }
        context.fireChannelReadComplete();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == ChannelInputShutdownEvent.INSTANCE || event == SslCloseCompletionEvent.SUCCESS) {
            forwardAsLast(context);
            context.fireChannelReadComplete();
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        newest.forEach(ReferenceCountUtil::release);
        newest.clear();
    }

    private void forwardAsLast(ChannelHandlerContext context) {
        if (!newest.isEmpty()) {
            ((HttpRequest) newest.get(0)).headers().set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
            forward(context);
        }
    }

    private void forward(ChannelHandlerContext context) {
        List<Object> request = List.copyOf(newest);
        newest.clear();
        heldBytes = 0;
        request.forEach(context::fireChannelRead);
    }

    private void lookLater(ChannelHandlerContext context) {
        if (!isLookDue) {
            isLookDue = true;
            context.executor().schedule(() -> look(context), PIPELINED_NANOS, TimeUnit.NANOSECONDS);
        }
    }

    private void look(ChannelHandlerContext context) {
        isLookDue = false;
        if (!context.channel().isActive() || newest.isEmpty() && !closesIdle) {
            return;
        }
        long now = System.nanoTime();
        if (!fastPath.isIdle()) {
            // While a request is being answered, the next ones may not be read.
            quietSinceNanos = now;
        } else if (!newest.isEmpty()) {
            if (now - quietSinceNanos >= PIPELINED_NANOS) {
                forwardAsLast(context);
                context.fireChannelReadComplete();
            }
        } else if (now - quietSinceNanos >= QUIET_NANOS) {
            context.channel().close();
            return;
        }
        lookLater(context);
    }
}
