package io.grapevine.http.exchange;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.AttributeKey;
import java.util.ArrayList;
import java.util.List;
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
    /** A stream's {@link BodyRoom}. */
    private final Http2Connection.PropertyKey roomKey;

    private final Http2LocalFlowController inboundFlow;
    private final Http2Throttle throttle;
    /** Includes the settings of the server's preface. */
    private int unacknowledgedCount = 1;

    /** How many more bytes of a request body have memory, and whether that is from a lease. */
    private record BodyRoom(int bytes, boolean isLeased) {}

    private Http2Streams(ChannelHandlerContext context, Http2ConnectionHandler handler) {
        super(handler.decoder().frameListener());
        this.context = context;
        this.handler = handler;
        this.connection = handler.connection();
        this.flow = handler.encoder().flowController();
        this.creditKey = connection.newKey();
        this.roomKey = connection.newKey();
        this.inboundFlow = handler.decoder().flowController();
        this.throttle = new Http2Throttle(context.channel(), this);
    }

    /** Has to be called before the first request. Does nothing for HTTP/1. */
    public static void install(Channel channel) {
        ChannelHandlerContext context = channel.pipeline().context(Http2ConnectionHandler.class);
        if (context != null) {
            Http2Streams streams = new Http2Streams(context, (Http2ConnectionHandler) context.handler());
            streams.handler.decoder().frameListener(streams);
            channel.attr(KEY).set(streams);
            if (channel.pipeline().get(Http2Gate.class) == null) {
                // After an upgrade from HTTP/1.1, the client's preface is still to come.
                channel.pipeline().addBefore(context.name(), null, new Http2Gate(0));
            }
            channel.pipeline().get(Http2Gate.class).attach(streams.throttle);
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

    @Override
    public int onDataRead(ChannelHandlerContext from, int streamId, ByteBuf data, int padding, boolean isLast)
            throws Http2Exception {
        Http2Stream stream = connection.stream(streamId);
        if (stream == null || !throttle.isOn()) {
            return super.onDataRead(from, streamId, data, padding, isLast);
        }
        // Vert.x would refill the window before the handler has seen the chunk and asked for memory.
        refillUpTo(stream, 0);
        int processedBytes = super.onDataRead(from, streamId, data, padding, isLast);
        updateWindow(stream);
        return processedBytes;
    }

    @Override
    public void onSettingsAckRead(ChannelHandlerContext from) throws Http2Exception {
        // A stream that races with a lower limit is left to the RequestQuota. Netty would reset it.
        connection.remote().maxActiveStreams(HttpSettings.MAX_HTTP2_STREAMS);
        if (unacknowledgedCount > 0) {
            openStreams().forEach(this::updateWindow);
            if (--unacknowledgedCount == 0) {
                throttle.onAcknowledged();
            }
        }
        super.onSettingsAckRead(from);
    }

    /** Gives a full window to a request whose handler keeps none of its body. Does nothing for HTTP/1. */
    public static void openWindow(HttpExchange exchange) {
        Http2Streams streams = of(exchange.channel());
        if (streams != null) {
            streams.limitBody(exchange.streamId(), Integer.MAX_VALUE, false);
        }
    }

    /** Sets how many more bytes of a request body have memory. With none, the connection is throttled. */
    void limitBody(int streamId, int bytes, boolean isLeased) {
        Http2Stream stream = connection.stream(streamId);
        if (stream == null) {
            return;
        }
        stream.setProperty(roomKey, new BodyRoom(Math.min(bytes, Http2CodecUtil.DEFAULT_WINDOW_SIZE), isLeased));
        if (bytes == 0) {
            throttle.begin();
        } else if (isLeased) {
            throttle.onLeased();
        }
        if (throttle.isOn() || awaitsAcknowledgement()) {
            updateWindow(stream);
        }
    }

    void advertise(int maxStreams, int windowBytes) {
        unacknowledgedCount++;
        Http2Settings settings =
                new Http2Settings().maxConcurrentStreams(maxStreams).initialWindowSize(windowBytes);
        handler.encoder().writeSettings(context, settings, context.newPromise());
        context.flush();
    }

    boolean awaitsAcknowledgement() {
        return unacknowledgedCount > 0;
    }

    /** Whether an upload or a response holds memory until more of this connection is read. */
    boolean hasLeasedTransfer() {
        return openStreams().stream().anyMatch(stream -> {
            BodyRoom room = stream.getProperty(roomKey);
            return room != null && room.isLeased() || flow.hasFlowControlled(stream);
        });
    }

    /** Whether the connection waits for its turn, and is read only for the sake of an upload that has a lease. */
    boolean isQueued() {
        return throttle.isQueued();
    }

    int newestId() {
        return connection.remote().lastStreamCreated();
    }

    /** Counts the streams up to an id, and those whose response has begun and waits for more content. */
    int longLivedCount(int oldId) {
        return (int) openStreams().stream()
                .filter(stream -> stream.id() <= oldId || stream.isHeadersSent() && !flow.hasFlowControlled(stream))
                .count();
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

    private void updateWindow(Http2Stream stream) {
        BodyRoom room = stream.getProperty(roomKey);
        refillUpTo(stream, room != null && throttle.isOn() ? room.bytes() : inboundFlow.initialWindowSize());
    }

    /** Sets the size to which Netty refills a stream's window. That of the connection is refilled in any case. */
    private void refillUpTo(Http2Stream stream, int bytes) {
        if (!stream.state().remoteSideOpen()) {
            return;
        }
        try {
            int windowBytes = inboundFlow.windowSize(stream);
            inboundFlow.incrementWindowSize(stream, bytes - inboundFlow.initialWindowSize(stream));
            if (inboundFlow.windowSize(stream) != windowBytes) {
                context.flush();
            }
        } catch (Http2Exception e) {
            handler.onError(context, true, e);
        }
    }

    private List<Http2Stream> openStreams() {
        List<Http2Stream> open = new ArrayList<>();
        try {
            connection.forEachActiveStream(open::add);
        } catch (Http2Exception e) {
            throw new IllegalStateException(e);
        }
        return open;
    }

    private long creditBytes(Http2Stream stream) {
        Long bytes = stream.getProperty(creditKey);
        return bytes == null ? 0 : bytes;
    }
}
