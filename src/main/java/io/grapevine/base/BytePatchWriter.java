package io.grapevine.base;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Computes a {@link BytePatch}. */
final class BytePatchWriter {

    /** Equal parts are found if they contain a whole block of the old array. */
    private static final int BLOCK_BYTES = 16;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private final byte[] from;
    private final byte[] to;
    private final byte[] patch;
    private int length;
    /** Where the last copy ended in the old array. */
    private int copied;

    private BytePatchWriter(byte[] from, byte[] to, int maxBytes) {
        this.from = from;
        this.to = to;
        this.patch = new byte[maxBytes];
    }

    /** See {@link BytePatch#between} and {@link BytePatch#withRepeats}. */
    static byte @Nullable [] write(byte[] from, byte[] to, int maxBytes, boolean findsRepeats) {
        BytePatchWriter writer = new BytePatchWriter(from, to, maxBytes);
        return writer.compute(findsRepeats) ? Arrays.copyOf(writer.patch, writer.length) : null;
    }

    private boolean compute(boolean findsRepeats) {
        int shorter = Math.min(from.length, to.length);
        int head = Arrays.mismatch(from, 0, shorter, to, 0, shorter);
        if (head < 0) {
            head = shorter;
        }
        int tail = 0;
        while (tail < shorter - head && from[from.length - 1 - tail] == to[to.length - 1 - tail]) {
            tail++;
        }
        int @Nullable [] blocks = null;
        int copyFrom = 0;
        int copyTo = head;
        int at = head;
        int end = to.length - tail;
        int fresh = head;
        while (at < end) {
            if (at - fresh > patch.length) {
                return false;
            }
            if (blocks == null) {
                blocks = findsRepeats ? blocks(0, from.length) : blocks(head, from.length - tail);
            }
            int match = at + BLOCK_BYTES <= end ? find(blocks, at) : -1;
            if (match < 0) {
                at++;
                continue;
            }
            int same = BLOCK_BYTES;
            while (at + same < end && match + same < from.length && from[match + same] == to[at + same]) {
                same++;
            }
            while (at > fresh && match > 0 && from[match - 1] == to[at - 1]) {
                at--;
                match--;
                same++;
            }
            if (!add(copyFrom, copyTo - copyFrom, fresh, at)) {
                return false;
            }
            copyFrom = match;
            copyTo = match + same;
            at += same;
            fresh = at;
        }
        return add(copyFrom, copyTo - copyFrom, fresh, end) && (tail == 0 || add(from.length - tail, tail, 0, 0));
    }

    /** The positions of whole blocks of the old array, by hash. Of equal blocks the first one stays. */
    private int[] blocks(int first, int last) {
        int[] places = new int[Integer.highestOneBit(Math.max(8, (last - first) / BLOCK_BYTES)) * 4];
        for (int block = last - BLOCK_BYTES; block >= first; block -= BLOCK_BYTES) {
            places[place(from, block, places.length)] = block + 1;
        }
        return places;
    }

    private int find(int[] blocks, int at) {
        int block = blocks[place(to, at, blocks.length)] - 1;
        return block >= 0 && Arrays.equals(from, block, block + BLOCK_BYTES, to, at, at + BLOCK_BYTES) ? block : -1;
    }

    private static int place(byte[] bytes, int at, int places) {
        long hash = (long) LONGS.get(bytes, at) * 0x9e3779b97f4a7c15L + (long) LONGS.get(bytes, at + Long.BYTES);
        return (int) (hash * 0xc2b2ae3d27d4eb4fL >>> Long.SIZE - Integer.numberOfTrailingZeros(places));
    }

    private boolean add(int copyFrom, int copyBytes, int freshFrom, int freshTo) {
        int fresh = freshTo - freshFrom;
        if (length + 3 * BytePatch.MAX_NUMBER_BYTES + fresh > patch.length) {
            return false;
        }
        int distance = copyFrom - copied;
        number(distance << 1 ^ distance >> Integer.SIZE - 1);
        number(copyBytes);
        number(fresh);
        System.arraycopy(to, freshFrom, patch, length, fresh);
        length += fresh;
        copied = copyFrom + copyBytes;
        return true;
    }

    private void number(int value) {
        int rest = value;
        while ((rest & ~0x7f) != 0) {
            patch[length++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        patch[length++] = (byte) rest;
    }
}
