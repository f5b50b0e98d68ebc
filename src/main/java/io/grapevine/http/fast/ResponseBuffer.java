package io.grapevine.http.fast;

import io.grapevine.net.tls.BufferBudget;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.util.Arrays;
import java.util.function.Supplier;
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
    private final Supplier<@Nullable FastPathLoop> shared;
    /** Where each response to a write begins and ends in {@link #bytes}, in pairs. */
    private int[] writeBounds = {};
    /** Whether the node was stale when one of those writes began or was released. All of them are marked then. */
    private boolean marksWrites;
    private int writeCount;
    private @Nullable ByteBuf bytes;
    /** How many calls of {@link #hold} await their {@link #release}. */
    private int holdCount;
    private boolean isPaused;

    /** @param below the context that writes encoded bytes */
    ResponseBuffer(ChannelHandlerContext below, Supplier<@Nullable FastPathLoop> shared) {
        this.below = below;
        this.shared = shared;
    }

    /** Adds the response to a write, which has no body. Whether it is marked is known only when it leaves. */
    void addWrite(ResponseEncoder answer, boolean wasStale) {
        if (2 * writeCount == writeBounds.length) {
            writeBounds = Arrays.copyOf(writeBounds, 4 * writeCount + 2);
        }
        int from = bytes == null ? 0 : bytes.writerIndex();
        writeBounds[2 * writeCount] = from;
        writeBounds[2 * writeCount + 1] = from + answer.length();
        writeCount++;
        marksWrites |= wasStale;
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
        } else {
            checkStaleness();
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
            checkStaleness();
            int writes = writeCount;
            boolean marks = marksWrites;
            writeCount = 0;
            marksWrites = false;
            below.writeAndFlush(marks ? markedStale(all, writes) : all);
        }
    }

    private void checkStaleness() {
        FastPathLoop loop = writeCount == 0 ? null : shared.get();
        marksWrites |= loop != null && loop.loop().service().cluster().staleness().marksWrites();
    }

    /** Returns a copy in which each response to a write is marked or replaced with 504, and releases the original. */
    private ByteBuf markedStale(ByteBuf all, int writes) {
        try {
            FastPathLoop loop = shared.get();
            ResponseEncoder refusal = loop == null ? null : loop.entries().unconfirmedWrite();
            int markBytes = ResponseEncoder.STALE.length + ResponseEncoder.NO_STORE.length;
            ByteBuf marked = below.alloc().directBuffer(all.readableBytes() + writes * markBytes);
            for (int i = 0; i < writes; i++) {
                int end = writeBounds[2 * i + 1];
                if (refusal == null) {
                    marked.writeBytes(all, end - END_OF_HEAD_BYTES - all.readerIndex());
                    marked.writeBytes(ResponseEncoder.STALE).writeBytes(ResponseEncoder.NO_STORE);
                } else {
                    marked.writeBytes(all, writeBounds[2 * i] - all.readerIndex());
                    refusal.appendTo(marked);
                    all.readerIndex(end);
                }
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
