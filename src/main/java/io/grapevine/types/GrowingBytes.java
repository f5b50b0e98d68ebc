package io.grapevine.types;

import io.grapevine.base.ChunkedBytes;
import io.grapevine.base.Slice;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;

/** A byte array that grows while numbers and texts are written to it. {@link ByteCursor} reads them. */
sealed class GrowingBytes permits ValueWriter {

    static final VarHandle FIXED_64 = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** An array that one long value has made longer is not kept for the next one. */
    private static final int MAX_KEPT_BYTES = 16_384;

    private byte[] bytes;
    private int length;

    /** @param usualBytes how many bytes will come, if that is known roughly */
    GrowingBytes(int usualBytes) {
        bytes = new byte[usualBytes];
    }

    /** Begins anew, mostly with the same array. */
    final void restart() {
        length = 0;
        if (bytes.length > MAX_KEPT_BYTES) {
            bytes = new byte[MAX_KEPT_BYTES];
        }
    }

    final int length() {
        return length;
    }

    final byte[] bytes() {
        return Arrays.copyOf(bytes, length);
    }

    /** Copies all that was written to another array. */
    final void copyTo(byte[] to, int at) {
        System.arraycopy(bytes, 0, to, at, length);
    }

    /** Passes on what was written, and begins anew with the same array. */
    final void flushTo(ObjIntConsumer<byte[]> pieces) {
        pieces.accept(bytes, length);
        length = 0;
    }

    final void u8(int value) {
        reserve(1);
        bytes[length++] = (byte) value;
    }

    final void fixed64(long value) {
        reserve(Long.BYTES);
        FIXED_64.set(bytes, length, value);
        length += Long.BYTES;
    }

    /** Writes a number in LEB128. */
    final void varint(long value) {
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            u8((int) rest & 0x7f | 0x80);
            rest >>>= 7;
        }
        u8((int) rest);
    }

    final void signed(long value) {
        varint(value << 1 ^ value >> 63);
    }

    final void text(byte[] text) {
        varint(text.length);
        raw(text, 0, text.length);
    }

    /** Writes a {@linkplain ChunkedBytes stored} byte string as a text. */
    final void storedText(Object text) {
        int count = ChunkedBytes.length(text);
        varint(count);
        reserve(count);
        ChunkedBytes.copy(text, 0, bytes, length, count);
        length += count;
    }

    final void text(Slice text) {
        varint(text.length());
        raw(text.array(), text.from(), text.to());
    }

    final void raw(byte[] from, int start, int end) {
        reserve(end - start);
        System.arraycopy(from, start, bytes, length, end - start);
        length += end - start;
    }

    /** Makes room for so many bytes at once. */
    final void reserve(int more) {
        if (bytes.length - length < more) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(length, more), length + (length >> 1)));
        }
    }
}
