package io.grapevine.rdb;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/** The bytes of a file of Redis. It sums them up, and keeps those since the last {@link #mark}. */
final class RdbInput {

    /** The most that one key or value may have. It also keeps a damaged length from taking all memory. */
    static final int MAX_KEPT_BYTES = (int) Math.min(512 << 20, Runtime.getRuntime().maxMemory() / 8);
    private static final int BUFFER_BYTES = 65_536;

    private final InputStream in;
    /** What was read since the mark begins at {@link #markAt}. */
    private byte[] bytes = new byte[BUFFER_BYTES];
    private int markAt;
    private int at;
    private int limit;
    /** How many bytes of the file come before the buffer, and their sum. */
    private long droppedCount;
    private long checksum;

    RdbInput(InputStream in) {
        this.in = in;
    }

    long position() {
        return droppedCount + at;
    }

    /** Of all that was read. */
    long checksum() {
        return Crc64.update(checksum, bytes, 0, at);
    }

    void mark() {
        markAt = at;
    }

    /** What was read since the mark. */
    byte[] marked() {
        return Arrays.copyOfRange(bytes, markAt, at);
    }

    int u8() throws IOException, RdbFileException {
        skip(1);
        return bytes[at - 1] & 0xff;
    }

    /** @param count 1 to 8 bytes */
    long littleEndian(int count) throws IOException, RdbFileException {
        long number = 0;
        for (int i = 0; i < count; i++) {
            number |= (long) u8() << Byte.SIZE * i;
        }
        return number;
    }

    /** A number of which the two highest bits say how long it is. */
    long count() throws IOException, RdbFileException {
        return count(u8());
    }

    private long count(int first) throws IOException, RdbFileException {
        if (first < 0x80) {
            return first < 0x40 ? first : (first & 63) << Byte.SIZE | u8();
        } else if (first > 0x81) {
            throw damaged();
        }
        return first == 0x80 ? Long.reverseBytes(littleEndian(Integer.BYTES)) >>> Integer.SIZE : Long.reverseBytes(littleEndian(Long.BYTES));
    }

    void skipCounts(int count) throws IOException, RdbFileException {
        for (int i = 0; i < count; i++) {
            count();
        }
    }

    /** Passes a text: plain bytes, a number, or compressed bytes. */
    void skipText() throws IOException, RdbFileException {
        int first = u8();
        switch (first) {
            case 0xc0, 0xc1, 0xc2 -> skip(1L << (first & 3));
            case 0xc3 -> {
                long packedBytes = count();
                count();
                skip(packedBytes);
            }
            default -> skip(count(first));
        }
    }

    void skip(long count) throws IOException, RdbFileException {
        if (count < 0 || count > MAX_KEPT_BYTES - (at - markAt)) {
            throw new RdbFileException("it is damaged near byte " + position() + ", or has a value of more than " + (MAX_KEPT_BYTES >> 20) + " MiB there");
        }
        while (limit - at < count) {
            fill();
        }
        at += (int) count;
    }

    private void fill() throws IOException {
        checksum = Crc64.update(checksum, bytes, 0, markAt);
        droppedCount += markAt;
        byte[] next = limit - markAt > bytes.length / 2 ? new byte[2 * bytes.length] : bytes;
        System.arraycopy(bytes, markAt, next, 0, limit - markAt);
        bytes = next;
        at -= markAt;
        limit -= markAt;
        markAt = 0;
        int count = in.readNBytes(bytes, limit, bytes.length - limit);
        if (count == 0) {
            throw new EOFException();
        }
        limit += count;
    }

    RdbFileException damaged() {
        return new RdbFileException("it is damaged near byte " + position());
    }
}
