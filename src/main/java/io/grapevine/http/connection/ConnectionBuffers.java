package io.grapevine.http.connection;

import io.grapevine.http.exchange.HttpLoop;
import io.grapevine.http.exchange.HttpSettings;
import io.grapevine.http.exchange.ReadPause;
import io.grapevine.http.fast.FastPath;
import io.grapevine.net.tls.BufferBudget;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import org.jspecify.annotations.Nullable;

/**
 * Counts in the {@link BufferBudget} what an HTTP/1 connection holds beside the bodies of its requests and responses: a long head that is not complete, and
 * the backlog of a client that pipelines requests and does not read. For one connection, on its event loop.
 */
final class ConnectionBuffers extends ChannelDuplexHandler {

    /** The longest head, in the buffer of the decoder and as text. */
    private static final int HEAD_BYTES = 2 * (HttpSettings.MAX_REQUEST_LINE_BYTES + HttpSettings.MAX_HEADER_BYTES);
    /** The buffers of short responses by which a connection becomes unwritable, and what each request takes that waits behind them. */
    private static final int UNSENT_BYTES = 192 << 10;
    private static final int REQUEST_BYTES = 1_024;
    private static final WriteBufferWaterMark TIGHT = new WriteBufferWaterMark(BufferBudget.FREE_BYTES / 2, BufferBudget.FREE_BYTES);

    /** Netty drops a write for which it finds no direct memory, and would send the next one in its place. */
    private static final ChannelFutureListener CLOSE_ON_FAULT = write -> {
        if (!write.isSuccess() && write.channel().isActive() && HttpLoop.isFaultOfNode(write.cause())) {
            HttpLoop.onConnectionFailed(write.cause());
            HttpLoop.abort(write.channel());
        }
    };

    private final BufferBudget budget = BufferBudget.ofProcess();
    private BufferBudget.@Nullable Lease lease;
    private @Nullable FastPath fastPath;
    /** What was read since the last response. */
    private long readBytes;
    private boolean isTight;
    private boolean hasBacklog;
    private boolean isPaused;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (isTight != budget.isTight()) {
            isTight = !isTight;
            context.channel().config().setWriteBufferWaterMark(isTight ? TIGHT : WriteBufferWaterMark.DEFAULT);
        }
        readBytes += message instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
        context.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        readBytes = 0;
        context.write(message, promise.unvoid().addListener(CLOSE_ON_FAULT));
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        context.fireChannelReadComplete();
        settle(context);
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        context.fireChannelWritabilityChanged();
        if (context.channel().isWritable()) {
            settle(context);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (lease != null) {
            lease.release();
        }
    }

    private void settle(ChannelHandlerContext context) {
        boolean isWritable = context.channel().isWritable();
        if (isWritable && readBytes <= BufferBudget.FREE_BYTES && (lease == null || !lease.isActive()) || context.isRemoved()) {
            return;
        }
        fastPath = fastPath == null ? context.pipeline().get(FastPath.class) : fastPath;
        if (fastPath == null && context.pipeline().get(Http2ConnectionHandler.class) != null) {
            return;
        }
        BufferBudget.Lease own = lease == null ? budget.lease(context.executor(), () -> settle(context)) : lease;
        lease = own;
        boolean mustWait = false;
        if (isWritable) {
            hasBacklog = false;
            boolean isInHead = readBytes > BufferBudget.FREE_BYTES && (fastPath == null || fastPath.isIdle());
            mustWait = !own.request(0, isInHead ? HEAD_BYTES : 0);
        } else if (!hasBacklog) {
            // While the budget is tight, a backlog stays as small as it can be, and nothing would be gained by counting it.
            hasBacklog = true;
            own.hold(isTight || fastPath == null ? 0 : UNSENT_BYTES + (long) REQUEST_BYTES * fastPath.pendingResponses());
        }
        if (mustWait) {
            ReadPause.begin(context.channel());
        } else if (isPaused) {
            ReadPause.end(context.channel());
        }
        isPaused = mustWait;
    }
}
