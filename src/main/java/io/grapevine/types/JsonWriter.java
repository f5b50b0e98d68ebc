package io.grapevine.types;

import com.google.common.base.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Writes the parts of a JSON text in UTF-8. */
public final class JsonWriter {

    private static final byte[] HEX = {'0', '1', '2', '3', '4', '5', '6', '7', '8', '9', 'a', 'b', 'c', 'd', 'e', 'f'};
    /** The letter after the backslash for each byte that has to be escaped; {@code u} for those without a letter of their own. */
    private static final byte[] ESCAPES = new byte[256];
    /** How the three bytes of a surrogate begin: U+D800 to U+DFFF. */
    private static final int SURROGATE = 0xed;
    private static final int FIRST_SURROGATE = 0xa0;

    static {
        Arrays.fill(ESCAPES, 0, ' ', (byte) 'u');
        ESCAPES['\b'] = 'b';
        ESCAPES['\t'] = 't';
        ESCAPES['\n'] = 'n';
        ESCAPES['\f'] = 'f';
        ESCAPES['\r'] = 'r';
        ESCAPES['"'] = '"';
        ESCAPES['\\'] = '\\';
        ESCAPES[SURROGATE] = 'u';
    }

    /** A longer {@linkplain #answer answer} is measured before it is written. So it takes no more memory than its length, and none if it is refused. */
    private static final int UNMEASURED_BYTES = 4 << 20;
    /** The most values of an answer: more than the largest document has. They take about a second. */
    private static final int MAX_VALUES = 3_000_000;

    private byte[] bytes;
    private int length;
    /** Past this length, bytes are only counted, except for the last one. */
    private int keptBytes = Integer.MAX_VALUE;
    private long droppedBytes;
    private long maxBytes = Long.MAX_VALUE;
    private long valuesLeft = Long.MAX_VALUE;

    /** Writes a text. It may be called twice, and has to write the same then. */
    @FunctionalInterface
    public interface Body<E extends Exception> {
        void writeTo(JsonWriter out) throws E;
    }

    public JsonWriter(int expectedBytes) {
        bytes = new byte[expectedBytes];
    }

    /**
     * Returns a text that may be much longer than the request for it.
     *
     * @throws IllegalArgumentException if it has more than {@code maxBytes}, or too many values
     */
    public static <E extends Exception> byte[] answer(int maxBytes, Body<E> body) throws E {
        return measured(maxBytes, MAX_VALUES, body);
    }

    /** Returns the text of one stored value, which has no other limit than that of its size. */
    static <E extends Exception> byte[] whole(Body<E> body) throws E {
        return measured(Integer.MAX_VALUE, Long.MAX_VALUE, body);
    }

    /** Throws as {@link #answer} would, and keeps nothing. */
    public static <E extends Exception> void check(int maxBytes, Body<E> body) throws E {
        count(0, maxBytes, MAX_VALUES, body);
    }

    private static <E extends Exception> JsonWriter count(int keptBytes, int maxBytes, long maxValues, Body<E> body) throws E {
        JsonWriter out = new JsonWriter(256);
        out.keptBytes = Math.max(out.bytes.length / 2, keptBytes);
        out.maxBytes = maxBytes;
        out.valuesLeft = maxValues;
        body.writeTo(out);
        out.checkLength();
        return out;
    }

    private static <E extends Exception> byte[] measured(int maxBytes, long maxValues, Body<E> body) throws E {
        JsonWriter first = count(UNMEASURED_BYTES, maxBytes, maxValues, body);
        if (first.droppedBytes == 0) {
            return first.bytes();
        }
        JsonWriter second = new JsonWriter((int) (first.droppedBytes + first.length));
        body.writeTo(second);
        return second.bytes();
    }

    /** To be called for each value of a document. */
    public void countValue() {
        if (--valuesLeft < 0) {
            throw new IllegalArgumentException("the answer would have more than " + MAX_VALUES + " JSON values; make the path more specific");
        }
    }

    private void checkLength() {
        if (droppedBytes + length > maxBytes) {
            throw new IllegalArgumentException("the answer would have more than " + maxBytes + " bytes; ask for less at once");
        }
    }

    public int length() {
        return length;
    }

    /** Begins anew with the same array. */
    public void clear() {
        length = 0;
    }

    /** All that was written. */
    public byte[] bytes() {
        return length == bytes.length ? bytes : Arrays.copyOf(bytes, length);
    }

    /** Writes a string of any bytes. Those that are not UTF-8 become U+FFFD. */
    public void string(byte[] any) {
        jsonString(Utf8.isWellFormed(any) ? any : new String(any, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8));
    }

    /** Writes a string as {@link Json} has them. */
    void jsonString(byte[] text) {
        jsonString(text, 0);
    }

    /** As {@link #jsonString(byte[])}, for the bytes from an index on. */
    void jsonString(byte[] text, int from) {
        add('"');
        int copied = from;
        for (int i = from; i < text.length; i++) {
            int escape = ESCAPES[text[i] & 0xff];
            if (escape != 0 && (text[i] >= 0 || i + 2 < text.length && (text[i + 1] & 0xff) >= FIRST_SURROGATE)) {
                part(text, copied, i);
                add('\\');
                add(escape);
                if (text[i] < 0) {
                    hex(0xd000 | (text[i + 1] & 0x3f) << 6 | text[i + 2] & 0x3f);
                    i += 2;
                } else if (escape == 'u') {
                    hex(text[i]);
                }
                copied = i + 1;
            }
        }
        part(text, copied, text.length);
        add('"');
    }

    private void hex(int code) {
        for (int shift = 12; shift >= 0; shift -= 4) {
            add(HEX[code >> shift & 15]);
        }
    }

    /** Ends an array or an object. The comma behind its last item gives way. */
    public void close(char end) {
        dropComma();
        add(end);
    }

    /** Takes back a comma, if it is the last byte. */
    public void dropComma() {
        if (bytes[length - 1] == ',') {
            length--;
        }
    }

    /** Writes bytes as they are. */
    public void raw(byte[] some) {
        part(some, 0, some.length);
    }

    private void part(byte[] some, int from, int to) {
        int first = to - from > keptBytes ? to - 1 : from;
        droppedBytes += first - from;
        reserve(to - first);
        System.arraycopy(some, first, bytes, length, to - first);
        length += to - first;
        checkLength();
    }

    /** Writes one byte. */
    public void add(int one) {
        reserve(1);
        bytes[length++] = (byte) one;
    }

    private void reserve(int more) {
        if (bytes.length - length >= more) {
            return;
        }
        if (length > keptBytes) {
            droppedBytes += length - 1;
            bytes[0] = bytes[length - 1];
            length = 1;
            checkLength();
        }
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(length, more), 2 * bytes.length));
        }
    }
}
