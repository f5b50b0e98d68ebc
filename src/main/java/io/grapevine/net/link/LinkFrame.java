package io.grapevine.net.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The bytes that two nodes send each other: a kind, the number of the question, whether more of it follows, and a part of the content. */
final class LinkFrame {

    private static final int HEADER_BYTES = 1 + Long.BYTES + 1;
    /** As much as a sealed frame can hold, and less. */
    private static final int MAX_CONTENT_BYTES = 128 << 10;

    final byte kind;
    final long number;
    final boolean isLast;
    final ByteBuffer content;

    private LinkFrame(byte kind, long number, boolean isLast, ByteBuffer content) {
        this.kind = kind;
        this.number = number;
        this.isLast = isLast;
        this.content = content;
    }

    static LinkFrame read(ByteBuffer bytes) throws IOException {
        if (bytes.remaining() < HEADER_BYTES) {
            throw new IOException("a frame has " + bytes.remaining() + " bytes; allowed: at least " + HEADER_BYTES);
        }
        byte kind = bytes.get();
        long number = bytes.getLong();
        return new LinkFrame(kind, number, bytes.get() == 0, bytes.slice());
    }

    /** Cuts a message into frames, each in two parts. */
    static List<List<ByteBuffer>> write(byte kind, long number, ByteBuffer message) {
        return write(kind, number, List.of(message));
    }

    /** The same for a message in several buffers. Each begins a new frame. */
    static List<List<ByteBuffer>> write(byte kind, long number, List<ByteBuffer> message) {
        List<List<ByteBuffer>> frames = new ArrayList<>();
        for (int i = 0; i < message.size(); i++) {
            ByteBuffer left = message.get(i).duplicate();
            do {
                int length = Math.min(MAX_CONTENT_BYTES, left.remaining());
                ByteBuffer part = left.slice(left.position(), length);
                left.position(left.position() + length);
                byte hasMore = (byte) (left.hasRemaining() || i + 1 < message.size() ? 1 : 0);
                ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).put(kind).putLong(number).put(hasMore).flip();
                frames.add(List.of(header, part));
            } while (left.hasRemaining());
        }
        return frames;
    }
}
