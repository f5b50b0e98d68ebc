package io.grapevine.http.exchange;

import io.netty.buffer.ByteBuf;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.internal.buffer.BufferInternal;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the chunks of a request body.
 *
 * <p>Vert.x hands over each chunk in a heap buffer of its own, so the first chunk and long ones are kept until the body is joined. Other chunks
 * are copied together at once, because many short buffers take far more memory than their bytes.
 */
final class BodyBuffer {

    /** Chunks of this length are kept. It is also the most to allocate ahead, which is never more than what has arrived. */
    private static final int PIECE_BYTES = 4 << 10;

    private final List<Buffer> pieces = new ArrayList<>(1);
    /** The free bytes in the last piece. */
    private int room;
    private int length;

    int length() {
        return length;
    }

    /**
     * @param chunk must not be changed afterwards
     * @param moreBytes the most bytes that may follow this chunk
     */
    void add(Buffer chunk, int moreBytes) {
        if (pieces.isEmpty() || chunk.length() >= PIECE_BYTES) {
            pieces.add(chunk);
            room = 0;
        } else {
            copy(chunk, moreBytes);
        }
        length += chunk.length();
    }

    /** How often a byte occurs in the body, up to a limit. */
    int count(char wanted, int maxCount) {
        int count = 0;
        for (Buffer piece : pieces) {
            ByteBuf bytes = ((BufferInternal) piece).getByteBuf();
            int end = bytes.writerIndex();
            for (int at = bytes.indexOf(0, end, (byte) wanted); at >= 0 && count < maxCount; count++) {
                at = bytes.indexOf(at + 1, end, (byte) wanted);
            }
        }
        return count;
    }

    void clear() {
        pieces.clear();
    }

    private void copy(Buffer chunk, int moreBytes) {
        int fitting = Math.min(chunk.length(), room);
        if (fitting > 0) {
            pieces.get(pieces.size() - 1).appendBuffer(chunk, 0, fitting);
            room -= fitting;
        }
        int rest = chunk.length() - fitting;
        if (rest > 0) {
            long ahead = Math.min((long) rest + moreBytes, Math.min(length, PIECE_BYTES));
            room = Math.max(0, (int) ahead - rest);
            pieces.add(Buffer.buffer(rest + room).appendBuffer(chunk, fitting, rest));
        }
    }

    /**
     * Hands over the whole body, once. This object keeps none of it, because Vert.x holds on to the handlers of a
     * connection's last request for as long as the connection is idle.
     */
    byte[] take() {
        byte[] whole = new byte[length];
        int at = 0;
        for (Buffer piece : pieces) {
            piece.getBytes(0, piece.length(), whole, at);
            at += piece.length();
        }
        pieces.clear();
        return whole;
    }
}
