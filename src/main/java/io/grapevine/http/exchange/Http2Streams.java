package io.grapevine.http.exchange;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AttributeKey;
import org.jspecify.annotations.Nullable;

/**
 * The flow control of an HTTP/2 connection, and the ways to end its streams, which Vert.x does not expose. For one
 * connection, on its event loop.
 */
public final class Http2Streams extends Http2FrameListenerDecorator {

    private static final AttributeKey<Http2Streams> KEY = AttributeKey.valueOf(Http2Streams.class, "streams");

    private final ChannelHandlerContext context;
    private final Http2ConnectionHandler handler;
    private final Http2Connection connection;
    private final Http2RemoteFlowController flow;
    /** The sum of a stream's window updates. */
    private final Http2Connection.PropertyKey creditKey;

    private Http2Streams(ChannelHandlerContext context, Http2ConnectionHandler handler) {
        super(handler.decoder().frameListener());
        this.context = context;
        this.handler = handler;
        this.connection = handler.connection();
        this.flow = handler.encoder().flowController();
        this.creditKey = connection.newKey();
    }

    /** Has to be called before the first request. Does nothing for HTTP/1. */
    public static void install(Channel channel) {
        ChannelHandlerContext context = channel.pipeline().context(Http2ConnectionHandler.class);
        if (context != null) {
            Http2Streams streams = new Http2Streams(context, (Http2ConnectionHandler) context.handler());
            streams.handler.decoder().frameListener(streams);
            channel.attr(KEY).set(streams);
        }
    }

    /** Null for HTTP/1. */
    public static @Nullable Http2Streams of(Channel channel) {
        return channel.attr(KEY).get();
    }

    @Override
    public void onWindowUpdateRead(ChannelHandlerContext from, int streamId, int bytes) throws Http2Exception {
        Http2Stream stream = connection.stream(streamId);
        if (stream != null) {
            stream.setProperty(creditKey, creditBytes(stream) + bytes);
        }
        super.onWindowUpdateRead(from, streamId, bytes);
    }

    public int openCount() {
        return connection.numActiveStreams();
    }

    /** The bytes of all response bodies that flow control has let through. */
    long sentBytes() {
        Http2Stream all = connection.connectionStream();
        return Http2CodecUtil.DEFAULT_WINDOW_SIZE + creditBytes(all) - flow.windowSize(all);
    }

    /** The same for one stream; 0 if it is closed. */
    long sentBytes(int streamId) {
        Http2Stream stream = connection.stream(streamId);
        return stream == null ? 0 : flow.initialWindowSize() + creditBytes(stream) - flow.windowSize(stream);
    }

    /** Whether a response is incomplete, and the window of its stream allows more of it. */
    boolean hasWindow(int streamId) {
        Http2Stream stream = connection.stream(streamId);
        return stream != null && stream.state().localSideOpen() && flow.windowSize(stream) > 0;
    }

    boolean isWritable(int streamId) {
        Http2Stream stream = connection.stream(streamId);
        return stream != null && flow.isWritable(stream);
    }

    /** Drops the unsent rest of a response. Vert.x refuses that once the response has ended. */
    void reset(int streamId) {
        Http2Stream stream = connection.stream(streamId);
        if (stream != null && stream.state() != Http2Stream.State.CLOSED) {
            // RFC 9113 §8.1: NO_ERROR after a complete response only tells the client to stop its upload.
            Http2Error error = stream.state().localSideOpen() ? Http2Error.CANCEL : Http2Error.NO_ERROR;
            handler.resetStream(context, streamId, error.code(), context.newPromise());
            context.flush();
        }
    }

    /** Closes the connection. The GOAWAY also makes Netty skip the requests that it has read and not yet decoded. */
    void disconnect() {
        int lastId = connection.remote().lastStreamCreated();
        handler.goAway(
                context, lastId, Http2Error.ENHANCE_YOUR_CALM.code(), Unpooled.EMPTY_BUFFER, context.newPromise());
        context.flush();
        HttpLoop.abort(context.channel());
    }

    private long creditBytes(Http2Stream stream) {
        Long bytes = stream.getProperty(creditKey);
        return bytes == null ? 0 : bytes;
    }
}
