package io.grapevine.blobs.erasure;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Copies bytes into the packed form that {@link ErasureCode} works on, and back. The first byte is the lowest one of the first {@code long}. */
public final class PackedBytes {

    private PackedBytes() {}

    /** How many {@code long}s hold this number of bytes. */
    public static int words(int bytes) {
        return bytes + Long.BYTES - 1 >>> 3;
    }

    /** Copies bytes to the start of the target, and fills its rest with zeros. */
    public static void pack(byte[] source, int offset, int length, long[] target) {
        int whole = length >>> 3;
        ByteBuffer.wrap(source, offset, length).slice().order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().get(target, 0, whole);
        Arrays.fill(target, whole, target.length, 0);
        for (int i = whole << 3; i < length; i++) {
            target[whole] |= (source[offset + i] & 0xffL) << (i << 3);
        }
    }

    /** Copies the first bytes of the source. */
    public static void unpack(long[] source, byte[] target, int offset, int length) {
        int whole = length >>> 3;
        ByteBuffer.wrap(target, offset, length).slice().order(ByteOrder.LITTLE_ENDIAN).asLongBuffer().put(source, 0, whole);
        for (int i = whole << 3; i < length; i++) {
            target[offset + i] = (byte) (source[whole] >>> (i << 3));
        }
    }
}
