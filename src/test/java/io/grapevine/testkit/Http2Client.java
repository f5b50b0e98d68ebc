package io.grapevine.testkit;

import static io.netty.handler.codec.http2.Http2FrameTypes.DATA;
import static io.netty.handler.codec.http2.Http2FrameTypes.GO_AWAY;
import static io.netty.handler.codec.http2.Http2FrameTypes.HEADERS;
import static io.netty.handler.codec.http2.Http2FrameTypes.PING;
import static io.netty.handler.codec.http2.Http2FrameTypes.RST_STREAM;
import static io.netty.handler.codec.http2.Http2FrameTypes.SETTINGS;
import static io.netty.handler.codec.http2.Http2FrameTypes.WINDOW_UPDATE;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** An HTTP/2 client that works frame by frame. It accepts no response body until a test opens that stream's window. */
public final class Http2Client implements Closeable {

    /** What has arrived for a request. */
    public static final class Stream {
        private final int id;
        private int sendWindow = Http2CodecUtil.DEFAULT_WINDOW_SIZE;
        public int status;
        public long receivedBytes;
        public boolean isComplete;
        public @Nullable Http2Error reset;

        private Stream(int id) {
            this.id = id;
        }
    }

    private final Socket socket;
    private final DataInputStream in;
    private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
    private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder();
    private final Stream connection = new Stream(0);
    private final Map<Integer, Stream> streams = new HashMap<>(Map.of(0, connection));
    private boolean awaitsPing;
    private boolean isGoingAway;

    public Http2Client(int port) throws IOException {
        this(new Socket("127.0.0.1", port));
    }

    public Http2Client(Socket socket) throws IOException {
        this.socket = socket;
        socket.setSoTimeout(Patience.MILLIS);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
        socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII));
        write(
                SETTINGS,
                0,
                connection,
                ByteBuffer.allocate(6)
                        .putChar(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE)
                        .array());
        accept(connection, 1 << 30);
    }

    /**
     * Sends the head of a request.
     *
     * @param line the method and the target
     * @param headers names and values in turn
     */
    public Stream request(String line, boolean hasBody, String... headers) throws IOException {
        return open(line, Http2Flags.END_HEADERS | (hasBody ? 0 : Http2Flags.END_STREAM), headers);
    }

    /** Sends a head whose continuation never follows. */
    public Stream beginHead(String line, String... headers) throws IOException {
        return open(line, 0, headers);
    }

    /** Sends the start of a body, or all of it. Stops if the response arrives first. */
    public void send(Stream stream, byte[] body, int count) throws IOException {
        for (int at = 0; at < count; ) {
            readUntil(() -> stream.status != 0 || Math.min(stream.sendWindow, connection.sendWindow) > 0);
            if (stream.status != 0) {
                return;
            }
            int some = Math.min(
                    Math.min(count - at, Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE),
                    Math.min(stream.sendWindow, connection.sendWindow));
            write(
                    DATA,
                    at + some == body.length ? Http2Flags.END_STREAM : 0,
                    stream,
                    Arrays.copyOfRange(body, at, at + some));
            at += some;
            stream.sendWindow -= some;
            connection.sendWindow -= some;
        }
    }

    /** Lets the node send more of a response. */
    public void accept(Stream stream, int bytes) throws IOException {
        write(WINDOW_UPDATE, 0, stream, ByteBuffer.allocate(4).putInt(bytes).array());
    }

    public void cancel(Stream stream) throws IOException {
        write(
                RST_STREAM,
                0,
                stream,
                ByteBuffer.allocate(4).putInt((int) Http2Error.CANCEL.code()).array());
    }

    /** Reads a whole response, and returns its status. */
    public int finish(Stream stream) throws IOException {
        accept(stream, 1 << 30);
        readUntil(() -> stream.isComplete);
        return stream.status;
    }

    /** Returns when the node has handled all frames so far. */
    public void ping() throws IOException {
        awaitsPing = true;
        write(PING, 0, connection, new byte[8]);
        readUntil(() -> !awaitsPing);
    }

    public boolean isGoingAway() {
        return isGoingAway;
    }

    public void readUntil(BooleanSupplier condition) throws IOException {
        while (!condition.getAsBoolean()) {
            int lengthAndType = in.readInt();
            Http2Flags flags = new Http2Flags(in.readByte());
            Stream stream = Objects.requireNonNull(streams.get(in.readInt()));
            ByteBuf payload = Unpooled.wrappedBuffer(in.readNBytes(lengthAndType >>> 8));
            byte type = (byte) lengthAndType;
            switch (type) {
                case HEADERS -> stream.status = statusOf(stream, payload.skipBytes(flags.getNumPriorityBytes()));
                case DATA -> stream.receivedBytes += payload.readableBytes();
                case RST_STREAM -> stream.reset = Http2Error.valueOf(payload.readInt());
                case WINDOW_UPDATE -> stream.sendWindow += payload.readInt();
                case PING -> awaitsPing = false;
                case GO_AWAY -> isGoingAway = true;
                default -> {}
            }
            stream.isComplete |= (type == HEADERS || type == DATA) && flags.endOfStream();
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private Stream open(String line, int flags, String... headers) throws IOException {
        Stream stream = new Stream(2 * streams.size() - 1);
        streams.put(stream.id, stream);
        String[] words = line.split(" ", 2);
        Http2Headers head = new DefaultHttp2Headers()
                .method(words[0])
                .path(words[1])
                .scheme("http")
                .authority("localhost");
        for (int i = 0; i < headers.length; i += 2) {
            head.add(headers[i], headers[i + 1]);
        }
        ByteBuf block = Unpooled.buffer();
        try {
            encoder.encodeHeaders(stream.id, head, block);
        } catch (Http2Exception e) {
            throw new AssertionError(e);
        }
        write(HEADERS, flags, stream, ByteBufUtil.getBytes(block));
        return stream;
    }

    private int statusOf(Stream stream, ByteBuf block) {
        try {
            return Integer.parseInt(
                    decoder.decodeHeaders(stream.id, block).status().toString());
        } catch (Http2Exception e) {
            throw new AssertionError(e);
        }
    }

    private void write(byte type, int flags, Stream stream, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(Http2CodecUtil.FRAME_HEADER_LENGTH + payload.length);
        frame.putInt(payload.length << 8 | type)
                .put((byte) flags)
                .putInt(stream.id)
                .put(payload);
        socket.getOutputStream().write(frame.array());
    }
}
