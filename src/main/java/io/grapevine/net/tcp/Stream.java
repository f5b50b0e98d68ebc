package io.grapevine.net.tcp;

import io.grapevine.node.Frame;
import io.grapevine.node.StreamCommand;
import io.netty.buffer.Unpooled;
import io.netty.handler.timeout.IdleStateHandler;
import io.vertx.core.Future;
import io.vertx.core.internal.buffer.BufferInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** A TCP connection that carries frames. Used only on its event loop, except for {@link #isClosed}. */
final class Stream {

    /**
     * Frames are written in pieces of this size, so that a slow connection shows progress before a long frame is
     * complete.
     */
    private static final int PIECE_BYTES = 64 * 1_024;
    private static final int WRITE_QUEUE_BYTES = 128 * 1_024;
    /** A peer that sends fewer bytes than this in some seconds counts as silent. */
    private static final int PROGRESS_BYTES = 1 << 20;

    private final long number;
    private final long epoch;
    private final @Nullable String acceptedFrom;
    private final FrameReader reader;
    /** Frames that the node does not have yet, because it waits for an earlier one. All have come in one piece with that one, after which the socket was paused. */
    private final Queue<Frame> frames = new ArrayDeque<>();
    /** The bytes of these frames, and of the one that the node waits for. */
    private long waitingBytes;
    private boolean paused;
    /** Commands that wait for an earlier one. */
    private final Queue<StreamCommand> commands = new ArrayDeque<>();
    private boolean sendingLong;
    private boolean ended;
    private @Nullable NetSocket socket;
    private boolean noticeDue;
    private int bytesSinceNotice;
    /** Other threads read it to save work. */
    private volatile boolean closed;
    private long firstFrameTimer = -1;

    /** @param acceptedFrom the remote host; null for a connection that this node opens */
    Stream(long number, long epoch, @Nullable String acceptedFrom, FrameReader reader) {
        this.number = number;
        this.epoch = epoch;
        this.acceptedFrom = acceptedFrom;
        this.reader = reader;
    }

    long number() {
        return number;
    }

    /** The driver's epoch in which the stream was opened ({@code StreamHandler.epoch}). */
    long epoch() {
        return epoch;
    }

    @Nullable String acceptedFrom() {
        return acceptedFrom;
    }

    FrameReader reader() {
        return reader;
    }

    /** Counts bytes of an incomplete frame. Returns whether they are so many that the node should hear of them. */
    boolean isProgress(int bytes) {
        bytesSinceNotice += bytes;
        boolean isProgress = bytesSinceNotice >= PROGRESS_BYTES;
        bytesSinceNotice = isProgress ? 0 : bytesSinceNotice;
        return isProgress;
    }

    Queue<StreamCommand> commands() {
        return commands;
    }

    /** Whether a long frame waits for memory, or is being encoded or written. It leaves before all others. */
    boolean isSendingLong() {
        return sendingLong;
    }

    void setSendingLong(boolean isSendingLong) {
        sendingLong = isSendingLong;
    }

    void keep(Frame frame) {
        frames.add(frame);
        waitingBytes += frame.length();
    }

    /** The node has got a frame of so many bytes. */
    void passed(int bytes) {
        waitingBytes -= bytes;
    }

    /** The memory of the frames that have arrived and that the node does not have yet. */
    long waitingBytes() {
        return waitingBytes;
    }

    /** The next frame for the node; null if there is none yet. */
    @Nullable Frame nextFrame() {
        return closed || paused ? null : frames.poll();
    }

    /** Reads nothing more for a while. */
    void pause() {
        paused = true;
        if (socket != null) {
            socket.pause();
        }
    }

    boolean isPaused() {
        return paused;
    }

    /** The other side has closed the connection. */
    void setEnded() {
        ended = true;
    }

    boolean isEnded() {
        return ended;
    }

    void resume() {
        paused = false;
        if (socket != null && !closed && !ended) {
            socket.resume();
        }
    }

    boolean isConnected() {
        return socket != null;
    }

    void connected(NetSocket socket) {
        this.socket = socket;
        socket.setWriteQueueMaxSize(WRITE_QUEUE_BYTES);
    }

    /** The timer that closes the stream if no complete frame arrives in time; -1 for none. */
    long firstFrameTimer() {
        return firstFrameTimer;
    }

    void setFirstFrameTimer(long timer) {
        firstFrameTimer = timer;
    }

    boolean isClosed() {
        return closed;
    }

    boolean isFull() {
        return socket != null && socket.writeQueueFull();
    }

    void onDrain(Runnable action) {
        if (socket != null) {
            socket.drainHandler(ignored -> action.run());
        }
    }

    /** Whether the node still has to hear that there is room for more. */
    boolean isNoticeDue() {
        return noticeDue;
    }

    void setNoticeDue(boolean due) {
        noticeDue = due;
    }

    /** Writes a whole frame, and releases it when the kernel has it. */
    void send(Frame frame) {
        send(frame.array(), frame.length(), 0, frame.length()).onSuccess(written -> frame.release());
    }

    /** Writes the bytes of a frame between two indexes. The future completes when the kernel has them. */
    Future<Void> send(byte[] body, int from, int to) {
        return send(body, body.length, from, to);
    }

    private Future<Void> send(byte[] body, int length, int from, int to) {
        NetSocket open = socket;
        if (closed || open == null) {
            return Future.failedFuture("the stream is not open");
        }
        int first = from == 0 ? Math.min(to, PIECE_BYTES) : 0;
        Future<Void> written = from == 0
                ? open.write(BufferInternal.buffer(
                        Unpooled.wrappedBuffer(Unpooled.copyInt(length), Unpooled.wrappedBuffer(body, 0, first))))
                : Future.succeededFuture();
        for (int at = from + first; at < to; at += PIECE_BYTES) {
            int count = Math.min(to - at, PIECE_BYTES);
            written = open.write(BufferInternal.buffer(Unpooled.wrappedBuffer(body, at, count)));
        }
        return written;
    }

    /** Closes the stream after everything queued was sent. If the peer does not read, the idle timeout closes it. */
    void close() {
        closed = true;
        reader.forget();
        if (socket != null) {
            socket.end();
        }
    }

    /** Ends the stream, and leaves its socket open for somebody else. */
    void release() {
        closed = true;
        if (socket instanceof NetSocketInternal inner && inner.channelHandlerContext().pipeline().get(IdleStateHandler.class) != null) {
            inner.channelHandlerContext().pipeline().remove(IdleStateHandler.class);
        }
    }

    /** Closes the stream at once, and discards what is queued. */
    void abort() {
        closed = true;
        reader.forget();
        if (socket instanceof NetSocketInternal inner) {
            inner.channelHandlerContext().close();
        }
    }
}
