package io.grapevine.http.fast;

import io.grapevine.cache.threads.RequestWait;
import io.grapevine.net.tls.BufferBudget;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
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
    /** The wait of each of those writes. Writes that ran together have the same one. */
    private final List<RequestWait> waits = new ArrayList<>(1);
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
    void addWrite(ResponseEncoder answer, RequestWait wait) {
        int writeCount = waits.size();
        if (2 * writeCount == writeBounds.length) {
            writeBounds = Arrays.copyOf(writeBounds, 4 * writeCount + 2);
        }
        int from = bytes == null ? 0 : bytes.writerIndex();
        writeBounds[2 * writeCount] = from;
        writeBounds[2 * writeCount + 1] = from + answer.length();
        waits.add(wait);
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
            ByteBuf sent = isAnyMarked() ? markedStale(all) : all;
            waits.clear();
            below.writeAndFlush(sent);
        }
    }

    private boolean isAnyMarked() {
        for (int i = 0; i < waits.size(); i++) {
            if ((i == 0 || waits.get(i) != waits.get(i - 1)) && waits.get(i).isMarked()) {
                return true;
            }
        }
        return false;
    }

    /** Returns a copy with the marks and the 504s that the waits demand, and releases the original. */
    private ByteBuf markedStale(ByteBuf all) {
        try {
            FastPathLoop loop = shared.get();
            boolean refuses = loop != null && loop.loop().settings().refusesWhenStale();
            int markBytes = ResponseEncoder.STALE.length + ResponseEncoder.NO_STORE.length;
            ByteBuf marked = below.alloc().directBuffer(all.readableBytes() + waits.size() * markBytes);
            for (int i = 0; i < waits.size(); i++) {
                int end = writeBounds[2 * i + 1];
                RequestWait.Verdict verdict = waits.get(i).verdict(refuses);
                if (verdict == RequestWait.Verdict.SEND_MARKED) {
                    marked.writeBytes(all, end - END_OF_HEAD_BYTES - all.readerIndex());
                    marked.writeBytes(ResponseEncoder.STALE).writeBytes(ResponseEncoder.NO_STORE);
                } else if (verdict == RequestWait.Verdict.REFUSE && loop != null) {
                    marked.writeBytes(all, writeBounds[2 * i] - all.readerIndex());
                    loop.entries().unconfirmedWrite().appendTo(marked);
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
            waits.clear();
            unsent.release();
        }
    }
}
