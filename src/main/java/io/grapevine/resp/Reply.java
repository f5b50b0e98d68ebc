package io.grapevine.resp;

import io.grapevine.cache.CacheEntry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes replies, in RESP2 or RESP3. Long values are not copied. All connections of an event loop share one, so each connection takes its replies out
 * before another one runs.
 */
public final class Reply {

    /** How long the values in one reply may be together, if it has several. */
    public static final int MAX_BYTES = 64 << 20;

    /** The longest value to copy. */
    private static final int MAX_COPIED_BYTES = 8_192;
    private static final int USUAL_BYTES = 65_536;
    private static final int MAX_NUMBER_BYTES = 24;
    private static final byte[] OK = ascii("+OK\r\n");
    private static final byte[] NULL_2 = ascii("$-1\r\n");
    private static final byte[] NULL_ARRAY_2 = ascii("*-1\r\n");
    private static final byte[] NULL_3 = ascii("_\r\n");

    private byte[] bytes = new byte[USUAL_BYTES];
    private int length;
    /** What comes before {@link #bytes}. */
    private final List<ByteBuf> parts = new ArrayList<>();
    private long partBytes;
    private boolean resp3;
    private boolean hasPush;
    private int markedLength;
    private long markedPartBytes;

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    // ---- for connections

    /** Begins the reply to one command. */
    public void begin(boolean inResp3) {
        resp3 = inResp3;
        markedLength = length;
        markedPartBytes = partBytes;
    }

    /** Takes back what was written since {@link #begin}. Returns false if that is impossible. */
    public boolean undo() {
        if (partBytes != markedPartBytes) {
            return false;
        }
        length = markedLength;
        return true;
    }

    /** How many bytes wait for {@link #drain}. */
    public long size() {
        return partBytes + length;
    }

    /** A copy of everything that was written; null if that has more than so many bytes. */
    public byte @Nullable [] copy(int mostBytes) {
        if (size() > mostBytes) {
            return null;
        }
        ByteBuffer all = ByteBuffer.allocate((int) size());
        parts.forEach(part -> all.put(part.nioBuffer()));
        return all.put(bytes, 0, length).array();
    }

    /** Hands over everything that was written. If that fails, it is lost: the next connection must not get it. */
    public void drain(ByteBufAllocator allocator, Consumer<ByteBuf> to) {
        try {
            parts.forEach(to);
            if (length > 0) {
                to.accept(allocator.directBuffer(length).writeBytes(bytes, 0, length));
            }
        } finally {
            forget();
        }
        shrink();
    }

    /** Forgets everything that was written, unless clients want it even without replies. */
    public void suppress() {
        if (!hasPush) {
            discard();
        }
    }

    /** Forgets everything that was written, of which nothing was handed over. */
    public void discard() {
        parts.forEach(ByteBuf::release);
        forget();
        shrink();
    }

    private void shrink() {
        if (bytes.length > 8 * USUAL_BYTES) {
            bytes = new byte[USUAL_BYTES];
        }
    }

    /** Forgets everything that was written, whoever wants it. */
    public void forget() {
        parts.clear();
        partBytes = 0;
        length = 0;
        hasPush = false;
    }

    /** Makes what was written unreadable, so that tests find whoever still uses it. */
    public void overwrite() {
        Arrays.fill(bytes, (byte) '?');
    }

    // ---- for commands

    public boolean isResp3() {
        return resp3;
    }

    public void ok() {
        raw(OK);
    }

    /** A text without line breaks. */
    public void simple(String text) {
        line('+', text);
    }

    /** @param text an error code in upper case and a sentence. It may contain what a client sent: line breaks become spaces */
    public void error(String text) {
        line('-', text);
    }

    private void line(char kind, String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < utf8.length; i++) {
            utf8[i] = utf8[i] == '\r' || utf8[i] == '\n' ? (byte) ' ' : utf8[i];
        }
        reserve(utf8.length + 3);
        bytes[length++] = (byte) kind;
        append(utf8);
        endLine();
    }

    public void number(long value) {
        header(':', value);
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

    public void text(String text) {
        bytes(text.getBytes(StandardCharsets.UTF_8));
    }

    public void texts(Collection<String> texts) {
        array(texts.size());
        texts.forEach(this::text);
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
            part(Unpooled.wrappedBuffer(Arrays.copyOf(bytes, length)));
            length = 0;
            part(Unpooled.wrappedBuffer(written));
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
        reserve(size + 2);
        System.arraycopy(array, from, bytes, length, size);
        length += size;
        endLine();
    }

    public void bytes(ByteBuffer value) {
        int size = value.remaining();
        header('$', size);
        reserve(size + 2);
        value.get(bytes, length, size);
        length += size;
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
        reserve(size + 2);
        value.copyTo(bytes, length);
        length += size;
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
            part(Unpooled.wrappedBuffer(Arrays.copyOf(bytes, length)));
            length = 0;
            part(Unpooled.wrappedBuffer(entry.valueBuffer()));
        } else {
            reserve(size + 2);
            entry.copyValue(bytes, length);
            length += size;
        }
        endLine();
    }

    private void part(ByteBuf part) {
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
        reserve(whole.length + 2);
        append(whole);
    }

    /** There is room already. */
    private void append(byte[] some) {
        System.arraycopy(some, 0, bytes, length, some.length);
        length += some.length;
    }

    /** {@link #reserve} always leaves room for it. */
    private void endLine() {
        reserve(2);
        bytes[length++] = '\r';
        bytes[length++] = '\n';
    }

    private void reserve(int more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.max(2 * bytes.length, Math.addExact(length, more)));
        }
    }
}
