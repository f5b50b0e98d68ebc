package io.grapevine.http.fast;

import io.grapevine.cache.eventloop.SyncedAnswers;
import io.grapevine.net.tls.BufferBudget;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Collects the responses to all requests of one read, and writes them together. Holds them back while writes have to wait for other nodes. For one connection, on its
 * event loop.
 */
final class ResponseBuffer {

    /** Responses are flushed at this size, so that clients that pipeline many requests also have to read. */
    private static final int MAX_BYTES = 32_768;
    /** If so many are held back, no more requests are read. A client that waits for answers has not sent so many. */
    private static final int MAX_HELD_BYTES = 8_192;

    private final ChannelHandlerContext below;
    private final Runnable onSynced;
    private @Nullable ByteBuf bytes;
    /** The end of the present delay; null if there is none. */
    private @Nullable Future<?> held;
    private long delayNanos;
    /** How many times {@link #hold} has to be followed by {@link #onSynced}. */
    private int unsynced;
    /** Whether no more requests are read until the delay ends. */
    private boolean isFull;

    /**
     * @param below the context that writes encoded bytes
     * @param onSynced called when no response waits for other nodes any more
     */
    ResponseBuffer(ChannelHandlerContext below, Runnable onSynced) {
        this.below = below;
        this.onSynced = onSynced;
    }

    void add(ResponseEncoder answer) {
        ByteBuf before = bytes;
        if (before == null) {
            before = below.alloc().directBuffer(answer.length());
            bytes = before;
        }
        answer.appendTo(before);
        if (before.readableBytes() > (BufferBudget.ofProcess().isTight() ? BufferBudget.FREE_BYTES / 2 : MAX_BYTES)) {
            if (unsynced > 0) {
                stopReading();
                return;
            }
            write();
            if (held != null || delayNanos > 0) {
                stopReading();
            }
        }
    }

    /** Holds back what the next {@link #end} sends, for at least this time. */
    void delay(long nanos) {
        delayNanos = Math.max(delayNanos, nanos);
    }

    /** Holds back what follows until the other nodes have what was written last. */
    void hold(SyncedAnswers synced) {
        if (synced.hold(this::onSynced)) {
            unsynced++;
        }
    }

    private void onSynced() {
        unsynced--;
        if (!isHeld()) {
            goOnReading();
            write();
        }
        if (unsynced == 0) {
            onSynced.run();
        }
    }

    /** Whether responses wait until other nodes have what was written. Nothing else may be sent before. */
    boolean isUnsynced() {
        return unsynced > 0;
    }

    /** Whether responses are held back. */
    boolean isHeld() {
        return held != null || unsynced > 0;
    }

    /** Sends the responses, after the delay. */
    void end() {
        if (!isHeld() && delayNanos == 0) {
            write();
            return;
        }
        if (held == null && delayNanos > 0) {
            held = below.executor().schedule(this::onDelayEnd, delayNanos, TimeUnit.NANOSECONDS);
        }
        delayNanos = 0;
        if (bytes != null && bytes.readableBytes() > MAX_HELD_BYTES) {
            stopReading();
        }
    }

    /** The client has sent enough until the delay ends. */
    void stopReading() {
        if (!isFull) {
            isFull = true;
            below.channel().config().setAutoRead(false);
        }
    }

    private void onDelayEnd() {
        held = null;
        if (unsynced == 0) {
            goOnReading();
            write();
        }
    }

    private void goOnReading() {
        if (isFull) {
            isFull = false;
            below.channel().config().setAutoRead(true);
        }
    }

    /** Sends the responses without a delay. Only if they are not {@linkplain #isUnsynced unsynced}. */
    void flush() {
        delayNanos = 0;
        endDelay();
        goOnReading();
        write();
    }

    private void endDelay() {
        Future<?> delay = held;
        if (delay != null) {
            held = null;
            delay.cancel(false);
        }
    }

    private void write() {
        ByteBuf all = bytes;
        if (all != null) {
            bytes = null;
            below.writeAndFlush(all);
        }
    }

    /** Releases the buffer when the connection is closed. */
    void drop() {
        endDelay();
        ByteBuf unsent = bytes;
        if (unsent != null) {
            bytes = null;
            unsent.release();
        }
    }
}
