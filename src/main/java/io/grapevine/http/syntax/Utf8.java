package io.grapevine.http.syntax;

import io.netty.buffer.ByteBuf;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Checks that bytes are valid UTF-8 (RFC 3629: no overlong forms, no surrogates, nothing past U+10FFFF). */
public final class Utf8 {

    private static final int PIECE_BYTES = 8_192;
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.nativeOrder());
    private static final long HIGH_BITS = 0x8080_8080_8080_8080L;

    private Utf8() {}

    /** Checks the readable bytes piece by piece, and leaves them readable. */
    public static boolean isValid(ByteBuf bytes) {
        byte[] piece = new byte[Math.min(bytes.readableBytes(), PIECE_BYTES)];
        for (int at = bytes.readerIndex(); at < bytes.writerIndex(); ) {
            int count = Math.min(piece.length, bytes.writerIndex() - at);
            bytes.getBytes(at, piece, 0, count);
            // A character that the piece cuts is the first of the next piece.
            int valid = endOfValid(piece, 0, count);
            if (valid == 0) {
                return false;
            }
            at += valid;
        }
        return true;
    }

    public static boolean isValid(byte[] bytes, int from, int to) {
        return endOfValid(bytes, from, to) >= to;
    }

    private static int endOfValid(byte[] bytes, int from, int to) {
        int i = from;
        while (i < to) {
            if (to - i >= Long.BYTES && ((long) WORDS.get(bytes, i) & HIGH_BITS) == 0) {
                // Eight characters of ASCII.
                i += Long.BYTES;
                continue;
            }
            int length = sequenceLength(bytes, i, to);
            if (length == 0) {
                break;
            }
            i += length;
        }
        return i;
    }

    /** Returns the length of the character at {@code i} in bytes, or 0 if it is invalid. */
    private static int sequenceLength(byte[] bytes, int i, int to) {
        int lead = bytes[i];
        if (lead >= 0) {
            return 1;
        }
        lead &= 0xff;
        int length = lead < 0xc2 ? 0 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : lead < 0xf5 ? 4 : 0;
        if (length == 0 || to - i < length) {
            return 0;
        }
        int second = bytes[i + 1] & 0xff;
        int least = lead == 0xe0 ? 0xa0 : lead == 0xf0 ? 0x90 : 0x80;
        int most = lead == 0xed ? 0x9f : lead == 0xf4 ? 0x8f : 0xbf;
        if (second < least || second > most) {
            return 0;
        }
        for (int j = 2; j < length; j++) {
            if ((bytes[i + j] & 0xc0) != 0x80) {
                return 0;
            }
        }
        return length;
    }
}
