package io.grapevine.net.replies;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A pull parser for replies in RESP2 and RESP3. {@link #next} reads the first line of a value. The caller then takes its {@link #number}, its {@link #content}
 * or the {@link #itemCount} values in it, and builds what it needs: a {@link ServerReply}, a Lua value or JSON. Bytes that are no reply cause a
 * {@link MalformedReplyException}, and a reply that ends early an {@link EOFException}.
 *
 * <p>It uses nothing but the JDK, because the command line tools load it too. For one thread.
 */
public final class RespParser {

    /** Larger than any real length, and small enough that sums of them do not overflow. */
    private static final long MAX_SIZE = 1L << 40;
    /** So many digits always fit into a {@code long}. */
    private static final int MAX_SAFE_DIGITS = 18;
    private static final int MAX_SHOWN_BYTES = 60;
    private static final int FIRST_LINE_BYTES = 32;

    /** Null if all input is in {@link #bytes}. Otherwise that array holds only the current line. */
    private final @Nullable InputStream in;
    /** The end of the input in the array, or the longest line of the stream. */
    private final int limit;
    private byte[] bytes;
    private int position;

    private char kind;
    private int lineFrom;
    private int lineTo;
    /** The length or count in the current line; -1 for null, and 0 if the kind has none. */
    private long size;

    /** Parses a range of an array. */
    public RespParser(byte[] bytes, int from, int to) {
        this.in = null;
        this.bytes = bytes;
        this.position = from;
        this.limit = to;
    }

    /** Parses a stream, which should be buffered. The parser never reads ahead, so the stream is at the next reply when one has been read. */
    public RespParser(InputStream in, int maxLineBytes) {
        this.in = in;
        this.bytes = new byte[FIRST_LINE_BYTES];
        this.limit = maxLineBytes;
    }

    /** Reads the first line of the next value, and returns its first byte, which is its kind. */
    public char next() throws IOException {
        kind = (char) readByte();
        boolean hasSize = switch (kind) {
            case '$', '=', '!', '*', '~', '>', '%', '|' -> true;
            case '+', '-', ':', '_', ',', '#', '(' -> false;
            default -> throw new MalformedReplyException("a reply begins with the byte " + (int) kind);
        };
        readLine();
        size = hasSize ? number() : 0;
        if (size < (kind == '$' || kind == '*' ? -1 : 0) || size > MAX_SIZE) {
            throw new MalformedReplyException("a reply has the length " + size);
        }
        return kind;
    }

    /** Whether the value is null, in either version of the protocol. */
    public boolean isNull() {
        return size < 0 || kind == '_';
    }

    /** The length of a string that follows the line; -1 if none follows. */
    public long bulkBytes() {
        return kind == '$' || kind == '=' || kind == '!' ? size : -1;
    }

    /** How many of the following values belong to this one. A map has two for each entry. Attributes have one more: the value that they describe. */
    public long itemCount() {
        return switch (kind) {
            case '*', '~', '>' -> Math.max(0, size);
            case '%' -> 2 * size;
            case '|' -> 2 * size + 1;
            default -> 0;
        };
    }

    /** The line as an integer. */
    public long number() {
        long number = 0;
        boolean isPlain = lineTo > lineFrom && lineTo - lineFrom <= MAX_SAFE_DIGITS;
        for (int i = lineFrom; isPlain && i < lineTo; i++) {
            isPlain = bytes[i] >= '0' && bytes[i] <= '9';
            number = 10 * number + bytes[i] - '0';
        }
        return isPlain ? number : parseNumber(bytes, lineFrom, lineTo);
    }

    static long parseNumber(byte[] bytes, int from, int to) {
        try {
            return Long.parseLong(new String(bytes, from, to - from, StandardCharsets.US_ASCII));
        } catch (NumberFormatException e) {
            throw new MalformedReplyException("a server has answered '" + new String(bytes, from, Math.min(to - from, MAX_SHOWN_BYTES), StandardCharsets.UTF_8)
                    + "' in place of a number");
        }
    }

    /** Reads the string that follows the line, or else returns the line. With a stream from another process, check {@link #bulkBytes} first. */
    public byte[] content() throws IOException {
        if (bulkBytes() < 0) {
            return Arrays.copyOfRange(bytes, lineFrom, lineTo);
        }
        byte[] content;
        if (in == null) {
            int from = advance(size);
            content = Arrays.copyOfRange(bytes, from, position);
        } else {
            content = new byte[Math.toIntExact(size)];
            in.readNBytes(content, 0, content.length);
        }
        readEndOfBulk();
        return content;
    }

    /** {@link #content} as UTF-8. */
    public String text() throws IOException {
        return new String(content(), StandardCharsets.UTF_8);
    }

    /** Discards the string that follows the line, if there is one. */
    public void skipContent() throws IOException {
        if (bulkBytes() < 0) {
            return;
        }
        if (in == null) {
            advance(size);
        } else {
            in.skipNBytes(size);
        }
        readEndOfBulk();
    }

    /** Discards the next value, with all values in it. */
    public void skipNext() throws IOException {
        for (long left = 1; left > 0; left += itemCount() - 1) {
            next();
            skipContent();
        }
    }

    /** The index of the next byte in the array. */
    public int position() {
        return position;
    }

    /** Whether the array holds a complete line, so that {@link #next} does not reach its end. */
    public boolean hasLine() {
        return endOfLine() < limit;
    }

    private int endOfLine() {
        int at = position;
        while (at < limit && bytes[at] != '\n') {
            at++;
        }
        return at;
    }

    private void readLine() throws IOException {
        int end;
        if (in == null) {
            end = endOfLine();
            lineFrom = advance(end + 1L - position);
        } else {
            end = 0;
            for (int next = readByte(); next != '\n'; next = readByte()) {
                if (end > limit) {
                    throw new MalformedReplyException("a line has more than " + limit + " bytes");
                }
                bytes = end < bytes.length ? bytes : Arrays.copyOf(bytes, 2 * end);
                bytes[end++] = (byte) next;
            }
        }
        lineTo = end - 1;
        if (lineTo < lineFrom || bytes[lineTo] != '\r') {
            throw new MalformedReplyException("a line ends without a carriage return");
        }
    }

    private void readEndOfBulk() throws IOException {
        if (readByte() != '\r' || readByte() != '\n') {
            throw new MalformedReplyException("a string has another length than " + size);
        }
    }

    private int readByte() throws IOException {
        int next = in == null ? bytes[advance(1)] & 0xff : in.read();
        if (next < 0) {
            throw new EOFException("the server has closed the connection");
        }
        return next;
    }

    /** Moves on in the array, and returns the position before. */
    private int advance(long count) throws EOFException {
        if (count > limit - position) {
            throw new EOFException("the reply is incomplete");
        }
        int before = position;
        position += (int) count;
        return before;
    }
}
