package io.grapevine.redis.rdb;

/** The checksum at the end of what DUMP returns: 64 bits, reflected, with the polynomial of Jones. */
final class Crc64 {

    private static final long POLYNOMIAL = 0x95ac9329ac4bc9b5L;
    private static final long[] TABLE = new long[256];

    static {
        for (int i = 0; i < TABLE.length; i++) {
            long sum = i;
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                sum = sum >>> 1 ^ ((sum & 1) == 0 ? 0 : POLYNOMIAL);
            }
            TABLE[i] = sum;
        }
    }

    private Crc64() {}

    static long of(byte[] bytes, int length) {
        return update(0, bytes, 0, length);
    }

    /** The checksum of some bytes behind those that have the given one. */
    static long update(long before, byte[] bytes, int from, int to) {
        long sum = before;
        for (int i = from; i < to; i++) {
            sum = TABLE[(int) (sum ^ bytes[i]) & 0xff] ^ sum >>> Byte.SIZE;
        }
        return sum;
    }
}
