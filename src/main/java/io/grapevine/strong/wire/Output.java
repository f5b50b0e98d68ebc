package io.grapevine.strong.wire;

import io.grapevine.base.Origin;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.BiConsumer;

/** A growing buffer that messages, log records and snapshot chunks are written to. Numbers are big-endian. {@link Input} reads them. */
public final class Output {

    private static final int NO_FRAME = -1;

    private ByteBuffer buffer;
    /** Where the content of the open frame begins. */
    private int frameStart = NO_FRAME;

    public Output(int capacity) {
        buffer = ByteBuffer.allocate(capacity);
    }

    public int size() {
        return buffer.position();
    }

    public Output u8(int value) {
        room(1).put((byte) value);
        return this;
    }

    public Output flag(boolean value) {
        return u8(value ? 1 : 0);
    }

    public Output i32(int value) {
        room(Integer.BYTES).putInt(value);
        return this;
    }

    public Output i64(long value) {
        room(Long.BYTES).putLong(value);
        return this;
    }

    public Output origin(Origin origin) {
        return i64(origin.high()).i64(origin.low());
    }

    /** Writes the length, then the bytes. */
    public Output bytes(byte[] bytes) {
        room(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes);
        return this;
    }

    /** Writes bytes without their length. */
    public Output raw(byte[] bytes, int from, int length) {
        room(length).put(bytes, from, length);
        return this;
    }

    public Output text(String text) {
        return bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the number of elements, then each of them. */
    public <T> Output list(Collection<? extends T> elements, BiConsumer<T, Output> writer) {
        i32(elements.size());
        for (T element : elements) {
            writer.accept(element, this);
        }
        return this;
    }

    public Output texts(Collection<String> texts) {
        return list(texts, (String text, Output out) -> out.text(text));
    }

    /** Reserves room for the length of all that is written until {@link #endFrame}. Frames do not nest. */
    Output beginFrame() {
        frameStart = i32(0).size();
        return this;
    }

    /** Ends the open frame, if there is one. */
    void endFrame() {
        if (isInFrame()) {
            buffer.putInt(frameStart - Integer.BYTES, size() - frameStart);
            frameStart = NO_FRAME;
        }
    }

    private boolean isInFrame() {
        return frameStart != NO_FRAME;
    }

    /** Writes a field that a frame may lack. Such fields come at the very end of a message, in the order in which they were introduced. */
    public <T> Output optional(BiConsumer<Output, T> writer, T value) {
        if (isInFrame()) {
            writer.accept(this, value);
        }
        return this;
    }

    /** What was written, without a copy. */
    public ByteBuffer toBuffer() {
        return ByteBuffer.wrap(buffer.array(), 0, size());
    }

    public byte[] toBytes() {
        return Arrays.copyOf(buffer.array(), size());
    }

    private ByteBuffer room(int bytes) {
        if (buffer.remaining() < bytes) {
            // The spare bytes keep a short field behind a huge one from doubling the buffer.
            buffer = ByteBuffer.allocate(Math.max(size() + size() / 2, size() + bytes + 256)).put(buffer.flip());
        }
        return buffer;
    }
}
