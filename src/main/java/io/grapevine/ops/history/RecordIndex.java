package io.grapevine.ops.history;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.function.LongPredicate;

/**
 * Where the records of one file begin, and which of them may belong to a key. One thread adds records. Others may read those of which they have heard.
 *
 * <p>For a complete file it is on the disk: the beginning of each record in four bytes, then eight bytes for each record, in ascending order: 47 bits of the hash
 * of its key, and the record's number in the file.
 */
final class RecordIndex {

    static final int BYTES = LogFiles.PER_FILE * (Integer.BYTES + Long.BYTES);

    private static final int KEYS_FROM = LogFiles.PER_FILE * Integer.BYTES;
    private static final long NUMBER = LogFiles.PER_FILE - 1;
    private static final long HASH = Long.MAX_VALUE & ~NUMBER;
    private static final int DIGIT = 16;
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    private final int[] offsets = new int[LogFiles.PER_FILE];
    private final long[] keys = new long[LogFiles.PER_FILE];

    /** The hash of a key's text, by FNV-1a with 64 bits. */
    static long hash(byte[] utf8, int from, int to) {
        long hash = FNV_OFFSET;
        for (int i = from; i < to; i++) {
            hash = (hash ^ utf8[i] & 0xff) * FNV_PRIME;
        }
        return hash;
    }

    void set(int number, int offset, long keyHash) {
        offsets[number] = offset;
        keys[number] = keyHash & HASH | number;
    }

    int offset(int number) {
        return offsets[number];
    }

    byte[] encode() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES);
        bytes.asIntBuffer().put(offsets);
        bytes.position(KEYS_FROM).asLongBuffer().put(sorted(keys));
        return bytes.array();
    }

    /** Sorts by the hashes, 16 bits at a time, which takes a fifth of the time of a sort that compares. The numbers of the records are in order already. */
    static long[] sorted(long[] keys) {
        long[] from = keys.clone();
        long[] to = new long[keys.length];
        for (int shift = DIGIT; shift < Long.SIZE; shift += DIGIT) {
            int[] ends = new int[1 << DIGIT];
            for (long key : from) {
                ends[digit(key, shift)]++;
            }
            for (int i = 1; i < ends.length; i++) {
                ends[i] += ends[i - 1];
            }
            for (int i = from.length - 1; i >= 0; i--) {
                to[--ends[digit(from[i], shift)]] = from[i];
            }
            long[] next = from;
            from = to;
            to = next;
        }
        return from;
    }

    private static int digit(long key, int shift) {
        return (int) (key >>> shift) & (1 << DIGIT) - 1;
    }

    /**
     * Names the records that may belong to a key, the newest first.
     *
     * @param count how many records to look at
     * @param each gets the number of a record in the file, and returns whether to go on
     */
    boolean find(long keyHash, int count, LongPredicate each) {
        for (int number = count - 1; number >= 0; number--) {
            if ((keys[number] & HASH) == (keyHash & HASH) && !each.test(number)) {
                return false;
            }
        }
        return true;
    }

    /** As {@link #find(long, int, LongPredicate)}, for the index of a complete file. */
    static boolean find(FileChannel index, long keyHash, LongPredicate each) throws IOException {
        long wanted = keyHash & HASH;
        int low = 0;
        int high = LogFiles.PER_FILE;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (key(index, middle) <= (wanted | NUMBER)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        for (int at = low - 1; at >= 0; at--) {
            long key = key(index, at);
            if ((key & HASH) != wanted) {
                return true;
            }
            if (!each.test(key & NUMBER)) {
                return false;
            }
        }
        return true;
    }

    private static long key(FileChannel index, int at) throws IOException {
        return read(index, KEYS_FROM + (long) at * Long.BYTES, Long.BYTES).getLong();
    }

    /** Where a record of a complete file begins. */
    static int offset(FileChannel index, int number) throws IOException {
        return read(index, (long) number * Integer.BYTES, Integer.BYTES).getInt();
    }

    private static ByteBuffer read(FileChannel index, long from, int length) throws IOException {
        byte[] bytes = LogFiles.read(index, from, length);
        if (bytes.length != length) {
            throw new IOException("an index of the log is too short; an audit tells which one");
        }
        return ByteBuffer.wrap(bytes);
    }
}
