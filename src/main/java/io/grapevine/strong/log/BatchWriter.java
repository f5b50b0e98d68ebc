package io.grapevine.strong.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * Writes a file as a sequence of batches, which {@link BatchReader} gives back whole or not at all. Not thread-safe; blocks.
 *
 * <p>A batch fills whole sectors of 512 bytes. Each has a checksum (4 bytes), the number of its batch (4), a length whose highest bit marks the last sector of
 * the batch (2), and the content, padded with zeros. The checksum is the CRC-32C of the other 508 bytes, XORed with the number of the sector in the file.
 *
 * <p>A disk writes a sector whole or not at all. So a power cut leaves sectors that are missing or all zero, whereas decay leaves one with a wrong checksum.
 * With one checksum for a whole record, the two would look the same at the end of the file, and a voter would silently drop a record that it has acknowledged.
 */
final class BatchWriter {

    static final int SECTOR_BYTES = 512;
    static final int HEADER_BYTES = 10;
    static final int CONTENT_BYTES = SECTOR_BYTES - HEADER_BYTES;
    static final int LAST_SECTOR = 0x8000;

    private static final int BUFFER_BYTES = 256 * SECTOR_BYTES;
    private static final byte[] PADDING = new byte[CONTENT_BYTES];

    private final LogDisk.Appender file;
    private final ByteBuffer buffer = ByteBuffer.allocate(BUFFER_BYTES);
    private int batchCount;
    private int sectorCount;

    BatchWriter(LogDisk.Appender file) {
        this.file = file;
    }

    /** How many bytes of a file a batch takes. */
    static long fileBytes(int contentBytes) {
        return Math.max(1, ((long) contentBytes + CONTENT_BYTES - 1) / CONTENT_BYTES) * SECTOR_BYTES;
    }

    static int checksum(byte[] bytes, int sectorStart, int sectorNumber) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, sectorStart + Integer.BYTES, SECTOR_BYTES - Integer.BYTES);
        return (int) checksum.getValue() ^ sectorNumber;
    }

    void write(ByteBuffer content) throws IOException {
        write(List.of(content));
    }

    /** Writes the parts as one batch. */
    void write(List<ByteBuffer> parts) throws IOException {
        int left = parts.stream().mapToInt(ByteBuffer::remaining).sum();
        int partIndex = 0;
        do {
            int start = buffer.position();
            int length = Math.min(CONTENT_BYTES, left);
            left -= length;
            buffer.putInt(0).putInt(batchCount).putShort((short) (left == 0 ? length | LAST_SECTOR : length));
            for (int copied = 0; copied < length; ) {
                ByteBuffer part = parts.get(partIndex);
                int count = Math.min(length - copied, part.remaining());
                part.get(buffer.array(), buffer.position() + copied, count);
                copied += count;
                partIndex += part.hasRemaining() ? 0 : 1;
            }
            buffer.position(buffer.position() + length).put(PADDING, 0, CONTENT_BYTES - length);
            buffer.putInt(start, checksum(buffer.array(), start, sectorCount++));
            if (!buffer.hasRemaining() || left == 0) {
                file.append(buffer.flip());
                buffer.clear();
            }
        } while (left > 0);
        batchCount++;
    }

    void sync() throws IOException {
        file.sync();
    }

    void close() {
        file.close();
    }
}
