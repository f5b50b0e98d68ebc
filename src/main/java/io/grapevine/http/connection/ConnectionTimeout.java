package io.grapevine.http.connection;

import io.grapevine.base.TransferRate;
import io.grapevine.http.exchange.Http2Streams;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.timeout.IdleStateHandler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.impl.HttpServerConnection;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes idle connections, and those whose client reads responses or sends requests slower than {@link TransferRate} allows.
 *
 * <p>It replaces Netty's idle handler, which counts a response as progress only when all of it was sent, and so would cut every download
 * that takes longer than the timeout.
 *
 * <p>An idle HTTP/2 connection first gets GOAWAY, and a request that was already on its way is still answered. For one
 * connection, on its event loop.
 */
public final class ConnectionTimeout extends ChannelDuplexHandler {

    private static final int CHECKS_PER_TIMEOUT = 4;
    /**
     * Extra time for a request that is not answered yet, because {@code BodyReader} checks only once a second for slow bodies to answer
     * 408.
     */
    private static final long REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** How long a request may take to arrive that was sent before the client saw the GOAWAY. */
    private static final long GO_AWAY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final long timeoutNanos;
    private @Nullable Future<?> nextCheck;
    private boolean isGoingAway;
    private long activeNanos = System.nanoTime();

    /** Bytes written to the connection since it opened, sent or not. */
    private long writtenBytes;
    /** How many of the written bytes had been sent at the last check. */
    private long sentBytes;
    /** When unsent response bytes were first seen, and how many bytes had been sent by then. */
    private long sendingSinceNanos;
    private long sentBeforeBytes;
    private boolean sending;

    /** Bytes read since the last response, and when the first of them arrived. */
    private long readBytes;
    private long readingSinceNanos;

    private ConnectionTimeout(long timeoutNanos) {
        this.timeoutNanos = timeoutNanos;
    }

    /** @param timeoutMillis how long a connection may be idle */
    public static void install(HttpConnection connection, int timeoutMillis) {
        if (connection instanceof HttpServerConnection served) {
            ChannelPipeline pipeline = served.channelHandlerContext().pipeline();
            if (pipeline.get(ConnectionTimeout.class) == null) {
                pipeline.remove(IdleStateHandler.class);
                pipeline.addFirst(new ConnectionTimeout(TimeUnit.MILLISECONDS.toNanos(timeoutMillis)));
            }
        }
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        checkLater(context, timeoutNanos / CHECKS_PER_TIMEOUT);
    }

    /** The timer would keep a closed connection in memory. */
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (nextCheck != null) {
            nextCheck.cancel(false);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof ByteBuf bytes) {
            if (readBytes == 0) {
                readingSinceNanos = System.nanoTime();
            }
            readBytes += bytes.readableBytes();
        }
        context.fireChannelRead(message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        activeNanos = System.nanoTime();
        context.fireChannelReadComplete();
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf bytes) {
            writtenBytes += bytes.readableBytes();
            readBytes = 0;
        }
        context.write(message, promise);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        activeNanos = System.nanoTime();
        context.flush();
    }

    private void checkLater(ChannelHandlerContext context, long delayNanos) {
        nextCheck = context.executor().schedule(() -> check(context), delayNanos, TimeUnit.NANOSECONDS);
    }

    private void check(ChannelHandlerContext context) {
        if (!context.channel().isActive()) {
            return;
        }
        long now = System.nanoTime();
        long unsentBytes = unsentBytes(context);
        long sent = writtenBytes - unsentBytes;
        if (sent != sentBytes) {
            sentBytes = sent;
            activeNanos = now;
        }
        if (unsentBytes == 0) {
            sending = false;
        } else if (!sending) {
            sending = true;
            sendingSinceNanos = now;
            sentBeforeBytes = sent;
        }
        long restNanos = activeNanos + timeoutNanos + (readBytes > 0 ? REFUSAL_NANOS : 0) - now;
        boolean isOverdue = restNanos <= 0 || takesTooSlowly(now) || asksTooSlowly(now);
        Http2Streams streams = Http2Streams.of(context.channel());
        if (isOverdue && streams != null && !sending && !isGoingAway) {
            isGoingAway = true;
            OpenConnections.goAway(context.channel());
            checkLater(context, GO_AWAY_NANOS);
        } else if (isOverdue || isGoingAway && streams != null && streams.openCount() == 0 && !sending) {
            // Closing from this handler skips Vert.x, which would first wait until the client has read everything.
            context.close();
        } else {
            checkLater(context, Math.min(restNanos, timeoutNanos / CHECKS_PER_TIMEOUT));
        }
    }

    private boolean takesTooSlowly(long now) {
        return sending && TransferRate.isTooSlow(sentBytes - sentBeforeBytes, now - sendingSinceNanos, timeoutNanos);
    }

    private boolean asksTooSlowly(long now) {
        return readBytes > 0 && TransferRate.isTooSlow(readBytes, now - readingSinceNanos, timeoutNanos + REFUSAL_NANOS);
    }

    private static long unsentBytes(ChannelHandlerContext context) {
        ChannelOutboundBuffer buffer = context.channel().unsafe().outboundBuffer();
        if (buffer == null || buffer.isEmpty()) {
            return 0;
        }
        long[] sum = new long[1];
        try {
            buffer.forEachFlushedMessage(message -> {
                sum[0] += message instanceof ByteBuf bytes ? bytes.readableBytes() : 0;
                return true;
            });
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
        return sum[0];
    }
}
