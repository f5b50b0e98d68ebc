package io.grapevine.http.syntax;

import com.fasterxml.jackson.core.JsonGenerator;
import io.grapevine.cache.CacheEntry;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Queue;

/**
 * A response body of known length, which is written once and then read in parts. It refers to long values instead of
 * copying them, and encodes them only while they are sent. So it takes the memory of its values, although a JSON string
 * can be six times as long. For one thread at a time.
 */
public final class ResponseBody extends OutputStream {

    /** About how much is sent at a time, and so what a slow client occupies of the direct memory. */
    public static final int PART_BYTES = 128 << 10;

    /** How much of a value is encoded at a time. A multiple of 3, so that base64 pads only the last piece. */
    private static final int PIECE_BYTES = 12 << 10;
    /** A reference to a shorter value would take more memory than its text. */
    private static final int MIN_DEFERRED_BYTES = 128;
    /** For each byte, what stands for it in a JSON string; null for the byte itself. */
    private static final byte[][] ESCAPES = escapes();

    /** The same without the quotation mark and the backslash. */
    private static final byte[][] CONTROL_ESCAPES = controlEscapes();
    /** No valid UTF-8 has this byte. It stands for the replacement character, which takes three. */
    private static final byte MALFORMED = (byte) 0xff;

    private enum Encoding {
        NONE,
        /** JSON whose strings still have their control characters. */
        CONTROLS,
        ESCAPED,
        BASE64
    }

    private record Segment(ByteBuf bytes, Encoding encoding) {}

    private final Queue<Segment> segments = new ArrayDeque<>(2);
    /** The bytes from {@link #start} to {@link #end} follow the segments. */
    private byte[] chunk;

    private int start;
    private int end;
    /** How much longer those bytes get when their control characters are escaped. */
    private int growthBytes;

    private long segmentsLength;
    private long heldBytes;

    /** @param expectedBytes about how much is going to be copied into it */
    public ResponseBody(long expectedBytes) {
        chunk = new byte[(int) Math.min(expectedBytes, PART_BYTES)];
    }

    /** The value of an entry, without a copy. */
    public static ByteBuf valueOf(CacheEntry entry) {
        return Unpooled.wrappedBuffer(entry.valueBuffers(0, entry.valueLength()));
    }

    /** The number of bytes that a client receives. */
    public long length() {
        return segmentsLength + end - start + growthBytes;
    }

    /** What it keeps in memory until it is sent. */
    public long heldBytes() {
        return Math.max(heldBytes + end - start, Math.min(length(), PART_BYTES));
    }

    // ---- copies

    /** Makes room for about so many more bytes in one piece, which is faster to write and to send than several. */
    public void expect(long bytes) {
        seal();
        chunk = new byte[(int) Math.min(bytes, PART_BYTES)];
        start = 0;
        end = 0;
    }

    @Override
    public void write(int oneByte) {
        if (end == chunk.length) {
            nextChunk();
        }
        chunk[end++] = (byte) oneByte;
    }

    @Override
    public void write(byte[] bytes) {
        write(bytes, 0, bytes.length);
    }

    @Override
    public void write(byte[] bytes, int from, int count) {
        if (count <= chunk.length - end) {
            System.arraycopy(bytes, from, chunk, end, count);
            end += count;
            return;
        }
        for (int done = 0; done < count; ) {
            if (end == chunk.length) {
                nextChunk();
            }
            int some = Math.min(count - done, chunk.length - end);
            System.arraycopy(bytes, from + done, chunk, end, some);
            end += some;
            done += some;
        }
    }

    public void write(String text) {
        write(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the first bytes of a text in UTF-8 as a JSON string. */
    public void writeString(byte[] text, int count) {
        write('"');
        writeEscaped(text, count, ESCAPES);
        write('"');
    }

    private void writeEscaped(byte[] text, int count, byte[][] escapes) {
        int from = 0;
        for (int i = 0; i < count; i++) {
            byte[] escape = escapes[text[i] & 0xff];
            if (escape != null) {
                write(text, from, i - from);
                write(escape);
                from = i + 1;
            }
        }
        write(text, from, count - from);
    }

    private void nextChunk() {
        expect(Math.min(2 * chunk.length + 256, PART_BYTES / 4));
    }

    private void seal() {
        if (end > start) {
            Encoding encoding = growthBytes == 0 ? Encoding.NONE : Encoding.CONTROLS;
            append(Unpooled.wrappedBuffer(chunk, start, end - start), encoding, end - start + growthBytes);
            growthBytes = 0;
            start = end;
        }
    }

    // ---- references, whose bytes must not change afterwards

    /** Whether a value of this length is better copied. That is faster, as long as the body is short. */
    public boolean prefersCopy(int valueBytes) {
        return valueBytes < MIN_DEFERRED_BYTES || length() + valueBytes <= PART_BYTES;
    }

    public ResponseBody add(ByteBuf bytes) {
        seal();
        append(bytes, Encoding.NONE, bytes.readableBytes());
        return this;
    }

    /** Adds a JSON string: the value itself if it is a text in UTF-8, and otherwise its base64. */
    public void addString(ByteBuf value, boolean isText) {
        write('"');
        seal();
        if (isText) {
            long length = escapedLength(value.duplicate());
            append(value, length == value.readableBytes() ? Encoding.NONE : Encoding.ESCAPED, length);
        } else {
            append(value, Encoding.BASE64, (value.readableBytes() + 2L) / 3 * 4);
        }
        write('"');
    }

    /** The same, as the next value of a generator that writes to this body. */
    public void addString(JsonGenerator json, ByteBuf value, boolean isText) throws IOException {
        json.writeRawValue("");
        json.flush();
        addString(value, isText);
    }

    /**
     * Adds any bytes as the next string of a generator that writes to this body, without line breaks. Malformed UTF-8
     * becomes U+FFFD. However short the strings are, they take at most twice their length in memory.
     *
     * @param text it is overwritten
     */
    public void addText(JsonGenerator json, byte[] text) throws IOException {
        int count = Utf8.isValid(text, 0, text.length) ? text.length : markMalformed(text);
        json.writeRawValue("");
        json.flush();
        if (count >= MIN_DEFERRED_BYTES) {
            addString(Unpooled.wrappedBuffer(text, 0, count), true);
            return;
        }
        write('"');
        for (int i = 0; i < count; i++) {
            if (text[i] == '"' || text[i] == '\\') {
                write('\\');
            }
            write(text[i]);
            byte[] escape = CONTROL_ESCAPES[text[i] & 0xff];
            growthBytes += escape == null ? 0 : escape.length - 1;
        }
        write('"');
    }

    /** Replaces each malformed sequence with {@link #MALFORMED}, in place. Returns the new length. */
    private static int markMalformed(byte[] text) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(text);
        CharBuffer ignored = CharBuffer.allocate(MIN_DEFERRED_BYTES);
        int count = 0;
        while (in.hasRemaining()) {
            int from = in.position();
            CoderResult result = decoder.decode(in, ignored.clear(), true);
            System.arraycopy(text, from, text, count, in.position() - from);
            count += in.position() - from;
            if (result.isError()) {
                in.position(in.position() + result.length());
                text[count++] = MALFORMED;
            }
        }
        return count;
    }

    private void append(ByteBuf bytes, Encoding encoding, long length) {
        if (length > 0) {
            segments.add(new Segment(bytes, encoding));
            segmentsLength += length;
            heldBytes += bytes.readableBytes();
        }
    }

    private static long escapedLength(ByteBuf text) {
        long length = 0;
        while (text.isReadable()) {
            for (byte next : readPiece(text)) {
                byte[] escape = ESCAPES[next & 0xff];
                length += escape == null ? 1 : escape.length;
            }
        }
        return length;
    }

    // ---- reading

    public boolean hasNextPart() {
        return !segments.isEmpty() || end > start;
    }

    /** Removes about {@link #PART_BYTES} from the front. */
    public ByteBuf nextPart() {
        seal();
        ResponseBody part = new ResponseBody(0);
        while (!segments.isEmpty() && part.length() < PART_BYTES) {
            ByteBuf bytes = segments.element().bytes;
            switch (segments.element().encoding) {
                case NONE ->
                    part.add(bytes.readSlice((int) Math.min(bytes.readableBytes(), PART_BYTES - part.length())));
                case BASE64 -> part.write(Base64.getEncoder().encode(readPiece(bytes)));
                case ESCAPED -> {
                    byte[] piece = readPiece(bytes);
                    part.writeEscaped(piece, piece.length, ESCAPES);
                }
                case CONTROLS -> {
                    byte[] piece = readPiece(bytes);
                    part.writeEscaped(piece, piece.length, CONTROL_ESCAPES);
                }
            }
            if (!bytes.isReadable()) {
                segments.remove();
            }
        }
        part.seal();
        ByteBuf[] pieces = new ByteBuf[part.segments.size()];
        for (int i = 0; i < pieces.length; i++) {
            pieces[i] = part.segments.remove().bytes;
        }
        // Slices share the reference count of their value, which later parts still need.
        return Unpooled.unreleasableBuffer(Unpooled.wrappedBuffer(pieces));
    }

    private static byte[] readPiece(ByteBuf bytes) {
        return ByteBufUtil.getBytes(bytes.readSlice(Math.min(bytes.readableBytes(), PIECE_BYTES)));
    }

    private static byte[][] escapes() {
        byte[][] escapes = new byte[256][];
        for (char ascii = 0; ascii < 128; ascii++) {
            byte[] escaped = JsonText.escaped(String.valueOf(ascii));
            escapes[ascii] = escaped.length > 1 ? escaped : null;
        }
        escapes[MALFORMED & 0xff] = "\ufffd".getBytes(StandardCharsets.UTF_8);
        return escapes;
    }

    private static byte[][] controlEscapes() {
        byte[][] escapes = escapes();
        escapes['"'] = null;
        escapes['\\'] = null;
        return escapes;
    }
}
