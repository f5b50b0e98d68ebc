package io.grapevine.strong.wire;

import io.grapevine.base.ChunkedBytes;
import io.grapevine.base.Origin;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * A growing buffer that messages, log records and snapshot chunks are written to. Numbers are big-endian. {@link Input}
 * reads them. Long content is a list of parts, so growing does not copy it, and long immutable values are shared.
 */
public final class Output {

    /** A part grows by copying up to this size. Shorter values are not worth a part of their own. */
    public static final int PART_BYTES = 128 << 10;

    private static final int SPARE_BYTES = 256;
    private static final int NO_FRAME = -1;

    /** The content before {@link #buffer}. */
    private final List<ByteBuffer> parts = new ArrayList<>(0);
    private int partsBytes;
    private ByteBuffer buffer;
    /** Where the content of the open frame begins. */
    private int frameStart = NO_FRAME;
    /** The part that has the length of the open frame, and the offset in it. */
    private int lengthPart;
    private int lengthOffset;

    public Output(int capacity) {
        buffer = ByteBuffer.allocate(capacity);
    }

    public int size() {
        return partsBytes + buffer.position();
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

    /**
     * As {@link #bytes}, but keeps a reference to a long value instead of copying it.
     *
     * @param stored an array that never changes, or {@link ChunkedBytes}
     */
    public Output sharedBytes(Object stored) {
        int length = ChunkedBytes.length(stored);
        if (length < PART_BYTES) {
            room(Integer.BYTES + length).putInt(length);
            ChunkedBytes.copy(stored, 0, buffer.array(), buffer.position(), length);
            buffer.position(buffer.position() + length);
        } else {
            i32(length).beginPart(SPARE_BYTES);
            Collections.addAll(parts, ChunkedBytes.buffers(stored, 0, length));
            partsBytes += length;
        }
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
        lengthPart = parts.size();
        lengthOffset = buffer.position() - Integer.BYTES;
        return this;
    }

    /** Ends the open frame, if there is one. */
    void endFrame() {
        if (isInFrame()) {
            ByteBuffer part = lengthPart < parts.size() ? parts.get(lengthPart) : buffer;
            part.putInt(lengthOffset, size() - frameStart);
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
    public List<ByteBuffer> toParts() {
        List<ByteBuffer> all = new ArrayList<>(parts.size() + 1);
        parts.forEach(part -> all.add(part.duplicate()));
        all.add(ByteBuffer.wrap(buffer.array(), 0, buffer.position()));
        return all;
    }

    /** What was written. It is copied only if it has several parts. */
    public ByteBuffer toBuffer() {
        return ByteBuffer.wrap(parts.isEmpty() ? buffer.array() : toBytes(), 0, size());
    }

    public byte[] toBytes() {
        if (parts.isEmpty()) {
            return Arrays.copyOf(buffer.array(), size());
        }
        ByteBuffer whole = ByteBuffer.allocate(size());
        toParts().forEach(whole::put);
        return whole.array();
    }

    private ByteBuffer room(int bytes) {
        if (buffer.remaining() < bytes) {
            grow(bytes);
        }
        return buffer;
    }

    /** The spare bytes keep a short field behind a huge one from growing the buffer again. */
    private void grow(int bytes) {
        int used = buffer.position();
        if (buffer.capacity() >= PART_BYTES) {
            beginPart(PART_BYTES + bytes);
        } else {
            buffer = ByteBuffer.allocate(Math.max(used + used / 2, used + bytes + SPARE_BYTES)).put(buffer.flip());
        }
    }

    private void beginPart(int capacity) {
        ByteBuffer next = ByteBuffer.allocate(capacity);
        partsBytes += buffer.position();
        parts.add(buffer.flip());
        buffer = next;
    }
}
