package io.grapevine.http.exchange;

import io.grapevine.net.tls.BufferBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Passes the input of an HTTP/2 connection to its decoder frame by frame, and stops reading where the
 * {@link Http2Throttle} says so. Pausing the socket alone would be too coarse: with header compression, one short read
 * can open hundreds of streams. For one connection, on its event loop.
 */
public final class Http2Gate extends ChannelInboundHandlerAdapter {

    private static final int PREFACE_BYTES = 24;
    /** A frame begins with three bytes of length and one of type. */
    private static final int PREFIX_BYTES = 4;

    /** What all gates may hold beyond their free bytes. Further connections are read without waiting for a turn. */
    private static final long MAX_HELD_BYTES = RequestQuota.MAX_BYTES / 2;

    private static final AtomicLong HELD_BYTES = new AtomicLong();

    private @Nullable Http2Throttle throttle;
    /** Null unless the connection is paused. */
    private @Nullable ByteBuf held;

    private int bytesUntilFrame;
    private int prefix;
    private int prefixBytes;
    /** What the decoder's incomplete frame counts in the {@link RequestQuota}. */
    private int reservedBytes;

    /** @param passedBytes how much of the client's preface has already been read */
    public Http2Gate(int passedBytes) {
        bytesUntilFrame = PREFACE_BYTES - passedBytes;
    }

    void attach(Http2Throttle throttle) {
        this.throttle = throttle;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!(message instanceof ByteBuf bytes)) {
            context.fireChannelRead(message);
        } else if (held == null) {
            pass(context, bytes);
        } else {
            hold(context, bytes);
        }
    }

    /** Closes the connection after a TLS {@code close_notify}, as soon as its requests are answered. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        context.fireUserEventTriggered(event);
        if (event == SslCloseCompletionEvent.SUCCESS) {
            context.executor().execute(() -> {
                skipQueue();
                Http2Streams streams = Http2Streams.of(context.channel());
                if (streams == null || streams.openCount() == 0) {
                    // This skips the GOAWAY, which OpenSSL would report as data after its close_notify.
                    context.close();
                } else {
                    context.channel().close();
                }
            });
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        takeHeld().release();
        releaseFrame(context);
    }

    /** Continues where the connection was paused. */
    void resume(ChannelHandlerContext context) {
        if (held != null) {
            pass(context, takeHeld());
            if (held == null) {
                ReadPause.end(context.channel());
            }
            context.fireChannelReadComplete();
        }
    }

    private void pass(ChannelHandlerContext context, ByteBuf bytes) {
        if (bytesUntilFrame <= bytes.readableBytes()) {
            releaseFrame(context);
        }
        int at = bytes.readerIndex();
        while (bytesUntilFrame < bytes.writerIndex() - at) {
            at += bytesUntilFrame;
            bytesUntilFrame = 0;
            byte next = bytes.getByte(at);
            if (prefixBytes == PREFIX_BYTES - 1 && (next == Http2FrameTypes.HEADERS || next == Http2FrameTypes.DATA)) {
                // The decision depends on the frames before this one.
                int earlierBytes = at - prefixBytes - bytes.readerIndex();
                if (earlierBytes > 0) {
                    context.fireChannelRead(bytes.readRetainedSlice(earlierBytes));
                }
                if (throttle != null && context.channel().isActive() && !throttle.admits(next)) {
                    context.fireChannelRead(Unpooled.copiedBuffer(bytes.readSlice(at - bytes.readerIndex())));
                    hold(context, bytes);
                    return;
                }
            }
            at++;
            prefix = prefix << 8 | next & 0xff;
            if (++prefixBytes == PREFIX_BYTES) {
                prefixBytes = 0;
                bytesUntilFrame = (prefix >>> 8) + Http2CodecUtil.FRAME_HEADER_LENGTH - PREFIX_BYTES;
            }
        }
        bytesUntilFrame -= bytes.writerIndex() - at;
        context.fireChannelRead(bytesUntilFrame > 0 && at > bytes.readerIndex() ? reserveFrame(context, bytes) : bytes);
    }

    /**
     * Moves the start of a frame to a heap buffer with room for its rest, if the quota allows that. The decoder would
     * keep the whole read buffer, and a crowd of uploads would fill the direct memory before any of them is counted.
     */
    private ByteBuf reserveFrame(ChannelHandlerContext context, ByteBuf start) {
        int wholeBytes = start.readableBytes() + bytesUntilFrame;
        if (throttle == null
                || context.isRemoved()
                || bytesUntilFrame > Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE
                || !RequestQuota.of(context.channel()).tryGrow(wholeBytes)) {
            return start;
        }
        reservedBytes = wholeBytes;
        ByteBuf copy = Unpooled.buffer(wholeBytes).writeBytes(start);
        start.release();
        return copy;
    }

    private void releaseFrame(ChannelHandlerContext context) {
        if (reservedBytes > 0) {
            RequestQuota.of(context.channel()).release(RequestQuota.Admission.ADMIT, reservedBytes);
            reservedBytes = 0;
        }
    }

    /** Copies to the heap, because the read buffers of a crowd would fill the direct memory of a small pod. */
    private void hold(ChannelHandlerContext context, ByteBuf bytes) {
        ByteBuf all = held == null ? Unpooled.buffer(bytes.readableBytes()) : takeHeld();
        held = all.writeBytes(bytes);
        bytes.release();
        ReadPause.begin(context.channel());
        if (HELD_BYTES.addAndGet(countedBytes(all)) > MAX_HELD_BYTES) {
            skipQueue();
        }
    }

    private void skipQueue() {
        if (throttle != null) {
            throttle.readBurst();
        }
    }

    private ByteBuf takeHeld() {
        ByteBuf taken = held == null ? Unpooled.EMPTY_BUFFER : held;
        held = null;
        HELD_BYTES.addAndGet(-countedBytes(taken));
        return taken;
    }

    private static int countedBytes(ByteBuf bytes) {
        return Math.max(0, bytes.capacity() - BufferBudget.FREE_BYTES);
    }
}
