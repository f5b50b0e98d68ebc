package io.grapevine.redis.rdb;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The bytes of a file of Redis. It sums them up, and keeps those since the last {@link #mark}. */
final class RdbInput {

    /** More than the dump of any value that a node can hold. Longer values are skipped, so a damaged length cannot take all memory. */
    private static final int MAX_KEPT_BYTES = 72 << 20;
    private static final int BUFFER_BYTES = 65_536;

    private final InputStream in;
    private final byte[] bytes = new byte[BUFFER_BYTES];
    /** The bytes since the mark that have left the buffer. The rest begins at {@link #markAt}. */
    private final List<byte[]> chunks = new ArrayList<>();
    private long markPosition;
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
        markPosition = position();
        chunks.clear();
    }

    /** Whether too many bytes were read since the mark to keep them. */
    boolean hasOverflowed() {
        return position() - markPosition > MAX_KEPT_BYTES;
    }

    /** Returns the bytes since the mark, with free space before and after them, and sets a new mark. */
    byte[] takeMarked(int bytesBefore, int bytesAfter) throws RdbFileException {
        if (hasOverflowed()) {
            throw damaged();
        }
        ByteBuffer all = ByteBuffer.allocate(bytesBefore + (int) (position() - markPosition) + bytesAfter).position(bytesBefore);
        chunks.forEach(all::put);
        all.put(bytes, markAt, at - markAt);
        mark();
        return all.array();
    }

    boolean isAtEnd() throws IOException {
        return at == limit && !fill();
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
        if (count < 0) {
            throw damaged();
        }
        for (long left = count; left > 0; ) {
            if (isAtEnd()) {
                throw new EOFException();
            }
            int step = (int) Math.min(left, limit - at);
            at += step;
            left -= step;
        }
    }

    /** Refills the buffer once all of it has been read. Returns false at the end of the file. */
    private boolean fill() throws IOException {
        if (hasOverflowed()) {
            chunks.clear();
        } else {
            chunks.add(Arrays.copyOfRange(bytes, markAt, limit));
        }
        checksum = checksum();
        droppedCount += limit;
        at = 0;
        markAt = 0;
        limit = in.readNBytes(bytes, 0, bytes.length);
        return limit > 0;
    }

    RdbFileException damaged() {
        return new RdbFileException("it is damaged near byte " + position());
    }
}
