package io.grapevine.types;

import java.util.Arrays;

/** Parts of names that are ordered as unsigned bytes, for {@link Packable}. */
final class ByteOrders {

    private ByteOrders() {}

    static int sameBeginning(byte[] one, byte[] other) {
        int different = Arrays.mismatch(one, other);
        return different < 0 ? one.length : different;
    }

    /** Eight bytes as a signed number that has their order. What is missing counts as zeros. */
    static long head(byte[] name, int from) {
        if (name.length - from >= Long.BYTES) {
            return (long) GrowingBytes.FIXED_64.get(name, from) ^ Long.MIN_VALUE;
        }
        if (name.length >= Long.BYTES && from < name.length) {
            int missing = from + Long.BYTES - name.length;
            return (long) GrowingBytes.FIXED_64.get(name, name.length - Long.BYTES) << missing * Byte.SIZE ^ Long.MIN_VALUE;
        }
        long head = 0;
        for (int i = from; i < from + Long.BYTES; i++) {
            head = head << Byte.SIZE | (i < name.length ? name[i] & 0xff : 0);
        }
        return head ^ Long.MIN_VALUE;
    }
}
