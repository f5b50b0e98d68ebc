package io.grapevine.http.fast;

import io.grapevine.net.tls.BufferBudget;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Collects the responses to all requests of one read, and writes them together. While the response to a write is held
 * back, those behind it wait too. For one connection, on its event loop.
 */
final class ResponseBuffer {

    /** Responses are flushed at this size, so that clients that pipeline many requests also have to read. */
    private static final int MAX_BYTES = 32_768;
    /** If so many are held back, no more requests are read. A client that waits for answers has not sent so many. */
    private static final int MAX_HELD_BYTES = 8_192;

    /** The empty line that ends a head, and the line break before it. */
    private static final int END_OF_HEAD_BYTES = 4;

    private final ChannelHandlerContext below;
    private final BooleanSupplier marksWrites;
    /** Where the last header of each response to a write ends in {@link #bytes}. */
    private int[] writeEnds = {};
    private int writeCount;
    private @Nullable ByteBuf bytes;
    /** How many calls of {@link #hold} await their {@link #release}. */
    private int holdCount;
    private boolean isPaused;

    /**
     * @param below the context that writes encoded bytes
     * @param marksWrites whether responses to writes are marked as stale. That is known only when they leave
     */
    ResponseBuffer(ChannelHandlerContext below, BooleanSupplier marksWrites) {
        this.below = below;
        this.marksWrites = marksWrites;
    }

    /** Adds the response to a write, which has no body. */
    void addWrite(ResponseEncoder answer) {
        if (writeCount == writeEnds.length) {
            writeEnds = Arrays.copyOf(writeEnds, 2 * writeCount + 1);
        }
        writeEnds[writeCount++] = (bytes == null ? 0 : bytes.writerIndex()) + answer.length() - END_OF_HEAD_BYTES;
        add(answer);
    }

    void add(ResponseEncoder answer) {
        ByteBuf before = bytes;
        if (before == null) {
            before = below.alloc().directBuffer(answer.length());
            bytes = before;
        }
        answer.appendTo(before);
        if (before.readableBytes() > flushBytes()) {
            flush();
        }
    }

    /** Holds back all responses until {@link #release}. */
    void hold() {
        holdCount++;
    }

    /** Ends one {@link #hold}. The last one sends the responses. */
    void release() {
        if (--holdCount == 0) {
            setPaused(false);
            write();
        }
    }

    boolean isHeld() {
        return holdCount > 0;
    }

    /** Sends the responses, unless they are held back. */
    void flush() {
        if (!isHeld()) {
            write();
        } else if (bytes != null && bytes.readableBytes() > Math.min(MAX_HELD_BYTES, flushBytes())) {
            stopReading();
        }
    }

    /** Reads no more requests until the responses are released. */
    void stopReading() {
        setPaused(true);
    }

    private void setPaused(boolean paused) {
        if (isPaused != paused) {
            isPaused = paused;
            below.channel().config().setAutoRead(!paused);
        }
    }

    private static int flushBytes() {
        return BufferBudget.ofProcess().isTight() ? BufferBudget.FREE_BYTES / 2 : MAX_BYTES;
    }

    private void write() {
        ByteBuf all = bytes;
        if (all != null) {
            bytes = null;
            int writes = writeCount;
            writeCount = 0;
            below.writeAndFlush(writes > 0 && marksWrites.getAsBoolean() ? markedStale(all, writes) : all);
        }
    }

    /** Returns a copy with one more header in each response to a write, and releases the original. */
    private ByteBuf markedStale(ByteBuf all, int writes) {
        try {
            int markBytes = ResponseEncoder.STALE.length + ResponseEncoder.NO_STORE.length;
            ByteBuf marked = below.alloc().directBuffer(all.readableBytes() + writes * markBytes);
            for (int i = 0; i < writes; i++) {
                marked.writeBytes(all, writeEnds[i] - all.readerIndex());
                marked.writeBytes(ResponseEncoder.STALE).writeBytes(ResponseEncoder.NO_STORE);
            }
            return marked.writeBytes(all);
        } finally {
            all.release();
        }
    }

    /** Releases the buffer when the connection is closed. */
    void drop() {
        ByteBuf unsent = bytes;
        if (unsent != null) {
            bytes = null;
            writeCount = 0;
            unsent.release();
        }
    }
}
