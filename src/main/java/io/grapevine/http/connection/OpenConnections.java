package io.grapevine.http.connection;

import io.grapevine.http.exchange.LingeringClose;
import io.grapevine.http.fast.FastPath;
import io.grapevine.net.tls.TlsDetector;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import io.netty.util.concurrent.ImmediateEventExecutor;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Keeps track of the open connections of an HTTP port, and ends them when clients should go to another node.
 *
 * <p>An HTTP/1 connection ends with the response to its next request ({@link LastRequest}), or after an idle time; HTTP/2 has GOAWAY. So
 * each client gets all its responses and learns that there will be no more. Thread-safe.
 */
public final class OpenConnections {

    /** How long a connection has to be idle before it is closed, because a request may be on its way. */
    public static final long QUIET_MILLIS = 500;

    /** A stale node keeps younger connections. If it is the last survivor, its clients come straight back. */
    private static final long MIN_AGE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final AttributeKey<Long> OPENED_NANOS = AttributeKey.valueOf(OpenConnections.class, "opened");

    private final ChannelGroup open = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE);
    private volatile boolean draining;
    private volatile boolean ending;

    /** Adds an accepted connection. */
    void add(Channel channel) {
        channel.attr(OPENED_NANOS).set(System.nanoTime());
        open.add(channel);
    }

    public int size() {
        return open.size();
    }

    /** Called on a connection's event loop when it can be read, and again when its protocol is known. */
    public void onReady(Channel channel) {
        if (ending) {
            end(channel, QUIET_MILLIS);
        } else if (draining) {
            release(channel, () -> true, QUIET_MILLIS);
        }
    }

    /**
     * Lets the clients of the calling event loop go, if their connections are some seconds old. No idle connection is
     * closed, because a request may be on its way.
     *
     * @param isWanted whether the node still wants that
     */
    public void releaseOld(BooleanSupplier isWanted) {
        long now = System.nanoTime();
        for (Channel channel : open) {
            if (!draining && channel.isRegistered() && channel.eventLoop().inEventLoop()
                    && now - channel.attr(OPENED_NANOS).get() >= MIN_AGE_NANOS) {
                release(channel, () -> draining || isWanted.getAsBoolean(), 0);
            }
        }
    }

    /**
     * Lets all clients of the calling event loop go, and closes the idle connections too: their next answer could be
     * old. A connection that has just been opened gets the time for its first request.
     */
    public void releaseAll() {
        long now = System.nanoTime();
        for (Channel channel : open) {
            if (channel.isRegistered() && channel.eventLoop().inEventLoop()
                    && now - channel.attr(OPENED_NANOS).get() >= TimeUnit.MILLISECONDS.toNanos(QUIET_MILLIS)) {
                if (channel.pipeline().get(Http2ConnectionHandler.class) != null) {
                    goAway(channel);
                } else {
                    end(channel, 0);
                }
            }
        }
    }

    /** Lets all clients go as {@link #releaseOld} does, including those that connect later. */
    public void drain() {
        draining = true;
        for (Channel channel : open) {
            if (channel.isRegistered()) {
                channel.eventLoop().execute(() -> release(channel, () -> true, 0));
            }
        }
    }

    private static void release(Channel channel, BooleanSupplier isWanted, long goAwayMillis) {
        ChannelPipeline pipeline = channel.pipeline();
        if (pipeline.get(Http2ConnectionHandler.class) != null) {
            after(goAwayMillis, channel, () -> goAway(channel));
        } else if (pipeline.get(FastPath.class) != null) {
            LastRequest.install(pipeline, isWanted, false);
        }
    }

    /**
     * Begins to end all connections, including those that are opened later.
     *
     * @return completes when the connections that were open have closed, or the time is over
     */
    public Future<Void> end(long withinMillis) {
        ending = true;
        for (Channel channel : open) {
            // A channel that is not registered yet will call onReady later.
            if (channel.isRegistered()) {
                channel.eventLoop().execute(() -> end(channel, 0));
            }
        }
        Promise<Void> closed = Promise.promise();
        open.newCloseFuture().addListener(done -> closed.tryComplete());
        return closed.future().timeout(Math.max(1, withinMillis), TimeUnit.MILLISECONDS).otherwiseEmpty();
    }

    /** @param goAwayMillis how long to wait before GOAWAY: an HTTP/2 client that gets it before its first request takes the node for broken */
    private static void end(Channel channel, long goAwayMillis) {
        ChannelPipeline pipeline = channel.pipeline();
        if (pipeline.get(Http2ConnectionHandler.class) != null) {
            after(goAwayMillis, channel, () -> {
                goAway(channel);
                // The close waits until the open streams are answered.
                after(QUIET_MILLIS, channel, channel::close);
            });
        } else if (pipeline.get(FastPath.class) != null) {
            LastRequest.install(pipeline, () -> true, true);
        } else {
            after(QUIET_MILLIS, channel, () -> closeUnused(channel));
        }
    }

    private static void after(long millis, Channel channel, Runnable step) {
        channel.eventLoop().schedule(step, millis, TimeUnit.MILLISECONDS);
    }

    /** Sends GOAWAY, so that the client opens no more streams. The open ones are still answered (RFC 9113 §6.8). */
    static void goAway(Channel channel) {
        ChannelHandlerContext context = channel.pipeline().context(Http2ConnectionHandler.class);
        if (context != null && !((Http2ConnectionHandler) context.handler()).connection().goAwaySent()) {
            ((Http2ConnectionHandler) context.handler())
                    .goAway(context, Integer.MAX_VALUE, Http2Error.NO_ERROR.code(), Unpooled.EMPTY_BUFFER, context.newPromise());
            context.flush();
        }
    }

    private static void closeUnused(Channel channel) {
        TlsDetector detector = channel.pipeline().get(TlsDetector.class);
        if (detector != null && detector.isQueued()) {
            after(QUIET_MILLIS, channel, () -> closeUnused(channel));
            return;
        }
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls != null && !tls.handshakeFuture().isDone()) {
            tls.handshakeFuture().addListener(done -> after(QUIET_MILLIS, channel, () -> closeUnused(channel)));
            return;
        }
        ChannelHandlerContext first = channel.pipeline().context(FirstRequest.class);
        if (first != null && channel.pipeline().get(LingeringClose.class) == null) {
            LingeringClose.begin(first, channel.newPromise());
        }
    }
}
