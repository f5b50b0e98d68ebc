package io.grapevine.base;

/** Which slot of a cluster of Redis a key belongs to: the CRC-16 (XMODEM) of the key, or of what stands in its first pair of braces. */
public final class HashSlot {

    public static final int COUNT = 16_384;

    private static final int POLYNOMIAL = 0x1021;

    private HashSlot() {}

    /** The slot of the key from one index to another, which is not included. */
    public static int of(byte[] bytes, int from, int to) {
        int open = indexOf(bytes, '{', from, to);
        int close = open < 0 ? -1 : indexOf(bytes, '}', open + 1, to);
        return close > open + 1 ? checksum(bytes, open + 1, close) : checksum(bytes, from, to);
    }

    private static int indexOf(byte[] bytes, char wanted, int from, int to) {
        for (int i = from; i < to; i++) {
            if (bytes[i] == wanted) {
                return i;
            }
        }
        return -1;
    }

    private static int checksum(byte[] bytes, int from, int to) {
        int sum = 0;
        for (int i = from; i < to; i++) {
            sum ^= (bytes[i] & 0xff) << Byte.SIZE;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                sum = (sum & 0x8000) == 0 ? sum << 1 : sum << 1 ^ POLYNOMIAL;
            }
        }
        return sum & COUNT - 1;
    }
}
