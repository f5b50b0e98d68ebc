package io.grapevine.redis.resp;

import io.grapevine.cache.CacheEntry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.util.internal.PlatformDependent;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes replies, in RESP2 or RESP3. Long replies are kept in parts, outside the heap. All connections of an event loop share one,
 * so each connection takes its replies out
 * before another one runs.
 */
public final class Reply {

    /** How long one reply may be, if it has several values: 64 MiB, or less if the JVM has little memory. */
    public static final int MAX_BYTES = (int) Math.min(64 << 20, Math.min(Runtime.getRuntime().maxMemory() / 3, PlatformDependent.maxDirectMemory() / 2));
    /** Once the replies to an HTTP request have more bytes, no further command runs. */
    public static final int MAX_HTTP_BYTES = 16 << 20;
    /** The longest value to copy. */
    private static final int MAX_COPIED_BYTES = 8_192;
    private static final int USUAL_BYTES = 65_536;
    private static final int MAX_NUMBER_BYTES = 24;
    private static final byte[] OK = ascii("+OK\r\n");
    private static final byte[] NULL_2 = ascii("$-1\r\n");
    private static final byte[] NULL_ARRAY_2 = ascii("*-1\r\n");
    private static final byte[] NULL_3 = ascii("_\r\n");

    /** Decides whether replies may take more memory. */
    @FunctionalInterface
    public interface Meter {
        /** Called before everything that was written grows to so many bytes. May throw to end the command. */
        void onGrowth(long bytes);
    }

    private final byte[] bytes = new byte[USUAL_BYTES];
    private int length;
    /** How far {@link #bytes} may be filled before the meter is asked again. */
    private int limit = USUAL_BYTES;
    private Meter meter = size -> {};
    /** What comes before {@link #bytes}. */
    private final List<ByteBuf> parts = new ArrayList<>();
    private long partBytes;
    private boolean resp3;
    private boolean hasPush;
    private long mark;

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    // ---- for connections

    /**
     * Sets who is asked before replies grow.
     *
     * @param unmeteredBytes how much may be written before the first question
     */
    public void setMeter(Meter wanted, int unmeteredBytes) {
        meter = wanted;
        limit = Math.min(USUAL_BYTES, unmeteredBytes);
    }

    /** Begins the reply to one command. */
    public void begin(boolean inResp3) {
        resp3 = inResp3;
        mark = size();
    }

    /** The {@link #size} at which the present reply begins. */
    public long start() {
        return mark;
    }

    /** Takes back what was written since {@link #begin}. Returns false if some of it was handed over. */
    public boolean undo() {
        if (size() < mark) {
            return false;
        }
        truncate(mark);
        return true;
    }

    /** Takes back what was written since the {@link #size} was this one. */
    public void truncate(long size) {
        while (partBytes > size) {
            ByteBuf last = parts.get(parts.size() - 1);
            int excess = (int) Math.min(last.readableBytes(), partBytes - size);
            partBytes -= excess;
            if (excess < last.readableBytes()) {
                last.writerIndex(last.writerIndex() - excess);
            } else {
                parts.remove(parts.size() - 1).release();
            }
        }
        length = (int) (size - partBytes);
    }

    /** How many bytes wait for {@link #drain}. */
    public long size() {
        return partBytes + length;
    }

    /** A copy of everything that was written; null if that has more than so many bytes. */
    public byte @Nullable [] copy(int mostBytes) {
        return size() > mostBytes ? null : toArray();
    }

    private byte[] toArray() {
        ByteBuffer all = ByteBuffer.allocate((int) size());
        parts.forEach(part -> all.put(part.nioBuffer()));
        return all.put(bytes, 0, length).array();
    }

    /** Hands over everything that was written. If that fails, it is lost: the next connection must not get it. */
    public void drain(ByteBufAllocator allocator, Consumer<ByteBuf> to) {
        try {
            for (int i = 0; i < parts.size(); i++) {
                to.accept(parts.set(i, Unpooled.EMPTY_BUFFER));
            }
            if (length > 0) {
                to.accept(allocator.directBuffer(length).writeBytes(bytes, 0, length));
            }
        } finally {
            discard();
        }
    }

    /** Hands over everything that was written, in one array. */
    public byte[] take() {
        try {
            return toArray();
        } finally {
            discard();
        }
    }

    /** Forgets everything that was written, unless clients want it even without replies. */
    public void suppress() {
        if (!hasPush) {
            discard();
        }
    }

    /** Forgets everything that was written, whoever wants it. */
    public void discard() {
        if (!parts.isEmpty()) {
            parts.forEach(ByteBuf::release);
            parts.clear();
        }
        partBytes = 0;
        length = 0;
        hasPush = false;
    }

    /** Makes what was written unreadable, so that tests find whoever still uses it. */
    public void overwrite() {
        overwrite(bytes);
    }

    /** Fills a buffer with question marks. Tests run without the JVM's second compiler, where a copy is many times as fast as {@code Arrays.fill}. */
    public static void overwrite(byte[] buffer) {
        int done = Math.min(64, buffer.length);
        Arrays.fill(buffer, 0, done, (byte) '?');
        for (; done < buffer.length; done *= 2) {
            System.arraycopy(buffer, 0, buffer, done, Math.min(done, buffer.length - done));
        }
    }

    // ---- for commands

    public boolean isResp3() {
        return resp3;
    }

    public void ok() {
        raw(OK);
    }

    /** The reply of a conditional write. */
    public void okOrNone(boolean isDone) {
        if (isDone) {
            ok();
        } else {
            none();
        }
    }

    /** A text without line breaks. */
    public void simple(String text) {
        line('+', text.getBytes(StandardCharsets.UTF_8));
    }

    public void simple(byte[] text) {
        line('+', text.clone());
    }

    /** @param text an error code in upper case and a sentence. It may contain what a client sent: line breaks become spaces */
    public void error(String text) {
        line('-', text.getBytes(StandardCharsets.UTF_8));
    }

    public void error(byte[] text) {
        line('-', text.clone());
    }

    /** @param text its line breaks are overwritten */
    private void line(char kind, byte[] text) {
        for (int i = 0; i < text.length; i++) {
            text[i] = text[i] == '\r' || text[i] == '\n' ? (byte) ' ' : text[i];
        }
        reserve(1);
        bytes[length++] = (byte) kind;
        raw(text);
        endLine();
    }

    public void number(long value) {
        header(':', value);
    }

    public void numberOrNone(@Nullable Long value) {
        if (value == null) {
            none();
        } else {
            number(value);
        }
    }

    public void flag(boolean value) {
        number(value ? 1 : 0);
    }

    /** No value. */
    public void none() {
        raw(resp3 ? NULL_3 : NULL_2);
    }

    /** No list of values. */
    public void noArray() {
        raw(resp3 ? NULL_3 : NULL_ARRAY_2);
    }

    /** The beginning of a list of values. */
    public void array(long size) {
        header('*', size);
    }

    /** The beginning of a list that is marked as not being a reply, if the client can tell the two apart. */
    public void push(long size) {
        hasPush = true;
        header(resp3 ? '>' : '*', size);
    }

    /** The beginning of a set of different values. */
    public void set(long size) {
        header(resp3 ? '~' : '*', size);
    }

    public void bool(boolean value) {
        if (resp3) {
            raw(ascii(value ? "#t\r\n" : "#f\r\n"));
        } else {
            flag(value);
        }
    }

    /** A number with a fraction. */
    public void decimal(double value) {
        decimal(Doubles.text(value));
    }

    /** A number with a fraction, as text. */
    public void decimal(String text) {
        if (resp3) {
            raw(ascii("," + text + "\r\n"));
        } else {
            text(text);
        }
    }

    /** The beginning of a map, whose keys and values follow. */
    public void map(long size) {
        header(resp3 ? '%' : '*', resp3 ? size : 2 * size);
    }

    /** A name and its value in a {@link #map}. */
    public void field(String name, String value) {
        text(name);
        text(value);
    }

    public void field(String name, byte[] value) {
        text(name);
        bytes(value);
    }

    public void field(String name, long value) {
        text(name);
        number(value);
    }

    public void text(String text) {
        bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    public void textOrNone(@Nullable String text) {
        value(text == null ? null : text.getBytes(StandardCharsets.UTF_8));
    }

    public void texts(Collection<String> texts) {
        array(texts.size());
        texts.forEach(this::text);
    }

    /** An array of bulk strings. */
    public void bulkStrings(List<byte[]> values) {
        array(values.size());
        values.forEach(this::bytes);
    }

    /** A text for people, such as that of INFO. */
    public void document(String text) {
        if (resp3) {
            byte[] utf8 = ("txt:" + text).getBytes(StandardCharsets.UTF_8);
            header('=', utf8.length);
            raw(utf8);
            endLine();
        } else {
            text(text);
        }
    }

    /** Replies as another node has written them. */
    public void replies(ByteBuffer written) {
        int size = written.remaining();
        if (size > MAX_COPIED_BYTES) {
            wrap(written);
        } else {
            reserve(size + 2);
            written.get(bytes, length, size);
            length += size;
        }
    }

    /** A value that may be missing. */
    public void value(byte @Nullable [] value) {
        if (value == null) {
            none();
        } else {
            bytes(value);
        }
    }

    public void bytes(byte[] value) {
        bytes(value, 0, value.length);
    }

    /** So many bytes of an array, from an index on. */
    public void bytes(byte[] array, int from, int size) {
        header('$', size);
        raw(array, from, size);
        endLine();
    }

    public void bytes(ByteBuffer value) {
        int size = value.remaining();
        header('$', size);
        while (value.hasRemaining()) {
            int some = Math.min(value.remaining(), MAX_COPIED_BYTES);
            reserve(some);
            value.get(bytes, length, some);
            length += some;
        }
        endLine();
    }

    /** Writes a value to an array, from an index on. */
    @FunctionalInterface
    public interface Value {
        void copyTo(byte[] target, int at);
    }

    /** A value of so many bytes. */
    public void value(int size, Value value) {
        header('$', size);
        if (size > MAX_COPIED_BYTES) {
            byte[] whole = new byte[size];
            value.copyTo(whole, 0);
            raw(whole);
        } else {
            reserve(size);
            value.copyTo(bytes, length);
            length += size;
        }
        endLine();
    }

    public void value(@Nullable CacheEntry entry) {
        if (entry == null) {
            none();
            return;
        }
        int size = entry.valueLength();
        header('$', size);
        if (size > MAX_COPIED_BYTES) {
            wrap(entry.valueBuffers(0, size));
        } else {
            reserve(size + 2);
            entry.copyValue(bytes, length);
            length += size;
        }
        endLine();
    }

    /** The bytes of a value from {@code from} (inclusive) to {@code to} (exclusive). */
    public void value(CacheEntry entry, int from, int to) {
        ByteBuffer[] buffers = entry.valueBuffers(from, to);
        if (buffers.length == 1) {
            bytes(buffers[0]);
        } else {
            header('$', to - from);
            wrap(buffers);
            endLine();
        }
    }

    /** Adds bytes that never change, without copying them. */
    private void wrap(ByteBuffer... buffers) {
        ByteBuf value = Unpooled.wrappedBuffer(buffers);
        meter.onGrowth(size() + value.readableBytes());
        if (length > 0) {
            addPart(Unpooled.wrappedBuffer(Arrays.copyOf(bytes, length)));
            length = 0;
        }
        addPart(value);
    }

    private void addPart(ByteBuf part) {
        parts.add(part);
        partBytes += part.readableBytes();
    }

    // ---- helpers

    private void header(char kind, long value) {
        reserve(MAX_NUMBER_BYTES);
        bytes[length++] = (byte) kind;
        if (value < 0) {
            append(ascii(Long.toString(value)));
        } else {
            int digits = 1;
            for (long rest = value; rest > 9; rest /= 10) {
                digits++;
            }
            long rest = value;
            for (int i = length + digits - 1; i >= length; i--) {
                bytes[i] = (byte) ('0' + rest % 10);
                rest /= 10;
            }
            length += digits;
        }
        endLine();
    }

    private void raw(byte[] whole) {
        raw(whole, 0, whole.length);
    }

    private void raw(byte[] array, int from, int size) {
        for (int done = 0; done < size; done += MAX_COPIED_BYTES) {
            int some = Math.min(size - done, MAX_COPIED_BYTES);
            reserve(some);
            System.arraycopy(array, from + done, bytes, length, some);
            length += some;
        }
    }

    /** There is room already. */
    private void append(byte[] some) {
        System.arraycopy(some, 0, bytes, length, some.length);
        length += some.length;
    }

    private void endLine() {
        reserve(2);
        bytes[length++] = '\r';
        bytes[length++] = '\n';
    }

    /** Makes room for a few bytes: no more than a value that is copied, with its line end. */
    private void reserve(int more) {
        if (limit - length < more) {
            grow(more);
        }
    }

    private void grow(int more) {
        if (USUAL_BYTES - length < more) {
            meter.onGrowth(size() + more);
            addPart(ByteBufAllocator.DEFAULT.directBuffer(length).writeBytes(bytes, 0, length));
            length = 0;
            limit = USUAL_BYTES;
        } else {
            int larger = Math.min(USUAL_BYTES, 2 * (length + more));
            meter.onGrowth(partBytes + larger);
            limit = larger;
        }
    }
}
