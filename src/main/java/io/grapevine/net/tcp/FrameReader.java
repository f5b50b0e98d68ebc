package io.grapevine.net.tcp;

import io.grapevine.node.Frame;
import io.grapevine.node.FramePool;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Puts frames together from the pieces that TCP delivers. A frame is its length in four bytes, big-endian, then the
 * body.
 *
 * <p>Memory grows with the bytes that have arrived on the connection, to at most twice their number, whatever length a
 * frame claims. A body that does not begin like a frame of this cluster is refused at its first bytes.
 */
final class FrameReader {

    /** Checks whether a frame's first bytes can belong to this cluster. */
    @FunctionalInterface
    interface Beginning {
        /** Checks the bytes from {@code from} (inclusive) to {@code to} (exclusive). */
        boolean isValid(byte[] body, int from, int to);
    }

    /** A first length that no frame has. What follows on the connection are not frames, see {@link #rest}. */
    static final int OTHER_PROTOCOL = -1;

    private static final int LENGTH_BYTES = 4;
    private static final int FIRST_BYTES = 4_096;
    /** Enough for a full frame of deltas, which so needs no second array on a busy connection. */
    private static final int MAX_INITIAL_BYTES = 256 << 10;

    private final FramePool pool;
    private final Beginning beginning;
    private final int maxFrameBytes;
    /** The longest body that is accepted for the next frame. */
    private int maxBytes;
    /** The most memory that a body gets at its first byte. It grows with each complete frame. */
    private int initialBytes = FIRST_BYTES;
    private int lengthBytesRead;
    private int length;
    private @Nullable Frame body;
    private int bodyBytesRead;
    private boolean begun;
    private @Nullable Buffer rest;

    /**
     * @param beginning checks the first bytes of each body
     * @param maxFirstFrameBytes the longest first body; it is shorter because the sender is not authenticated yet
     * @param maxFrameBytes the longest of the other bodies
     */
    FrameReader(FramePool pool, Beginning beginning, int maxFirstFrameBytes, int maxFrameBytes) {
        this.pool = pool;
        this.beginning = beginning;
        this.maxFrameBytes = maxFrameBytes;
        this.maxBytes = maxFirstFrameBytes;
    }

    /**
     * Reads one piece.
     *
     * @return false if a length is 0 or above the limit, or a body begins wrongly; the connection is then useless
     */
    boolean read(Buffer piece, Consumer<Frame> frames) {
        int at = 0;
        while (at < piece.length()) {
            if (body == null) {
                length = length << 8 | piece.getUnsignedByte(at++);
                if (++lengthBytesRead < LENGTH_BYTES) {
                    continue;
                }
                if (length == OTHER_PROTOCOL && !begun) {
                    rest = piece.getBuffer(at, piece.length());
                }
                if (length < 1 || length > maxBytes) {
                    return false;
                }
                begun = true;
                body = Frame.of(new byte[0]);
            }
            int before = bodyBytesRead;
            at = readBody(piece, at, body);
            if (!beginsRight(before)) {
                forget();
                return false;
            }
            if (bodyBytesRead == length) {
                Frame frame = body;
                initialBytes = Math.max(initialBytes, 2 * Math.min(length, MAX_INITIAL_BYTES / 2));
                forget();
                maxBytes = maxFrameBytes;
                frames.accept(frame);
            }
        }
        return true;
    }

    /** What came behind the length {@link #OTHER_PROTOCOL} at the start of the connection; null if the connection did not start with it. */
    @Nullable Buffer rest() {
        return rest;
    }

    /** The memory that an incomplete frame takes. */
    int heldBytes() {
        return body == null ? 0 : body.length();
    }

    /** The length that the incomplete frame has announced. */
    int announcedBytes() {
        return body == null ? 0 : length;
    }

    /** Discards the incomplete frame. */
    void forget() {
        body = null;
        bodyBytesRead = 0;
        length = 0;
        lengthBytesRead = 0;
    }

    /** Checks the bytes of the body that arrived after {@code from}. */
    private boolean beginsRight(int from) {
        return body == null || beginning.isValid(body.array(), from, bodyBytesRead);
    }

    private int readBody(Buffer piece, int at, Frame arrived) {
        int count = Math.min(piece.length() - at, length - bodyBytesRead);
        Frame target = arrived;
        if (bodyBytesRead + count > target.length()) {
            int capacity = capacity(bodyBytesRead + count);
            boolean isWhole = bodyBytesRead == 0 && capacity == length;
            target = isWhole ? pool.take(length) : Frame.of(Arrays.copyOf(target.array(), capacity));
            body = target;
        }
        piece.getBytes(at, at + count, target.array(), bodyBytesRead);
        bodyBytesRead += count;
        return at + count;
    }

    /** Grows through a quarter and a half of the frame's length, so that the last copy needs 1.5 times that length. */
    private int capacity(int neededBytes) {
        int capacity = length;
        while (capacity > 2L * neededBytes) {
            capacity = (capacity + 1) / 2;
        }
        return Math.max(capacity, Math.min(length, initialBytes));
    }
}
