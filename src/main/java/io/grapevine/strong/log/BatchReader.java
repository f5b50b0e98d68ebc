package io.grapevine.strong.log;

import io.grapevine.strong.wire.Output;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reads what a {@link BatchWriter} has written, and tells a torn end from damage. Not thread-safe; blocks. */
final class BatchReader implements Closeable {

    private static final byte[] ZEROS = new byte[BatchWriter.SECTOR_BYTES];

    private enum Sector { VALID, BLANK, MISSING }

    private final InputStream file;
    private final byte[] sector = new byte[BatchWriter.SECTOR_BYTES];
    private final ByteBuffer fields = ByteBuffer.wrap(sector);
    private int batchCount;
    private long sectorCount;
    private boolean isTorn;

    BatchReader(InputStream file) {
        this.file = new BufferedInputStream(file, 1 << 16);
    }

    /** Moves to the beginning of a batch, before the first call of {@link #next}. */
    void skipTo(long offset, int batchNumber) throws IOException {
        file.skipNBytes(offset);
        sectorCount = offset / sector.length;
        batchCount = batchNumber;
    }

    /** After {@link #next} has returned a batch: where that ends in the file. */
    long offset() {
        return sectorCount * sector.length;
    }

    /**
     * Returns the next batch; null at the end of the file, or before a last batch that was never synced.
     *
     * @throws IOException if the file is damaged from here on
     */
    @Nullable ByteBuffer next() throws IOException {
        Output content = new Output(BatchWriter.CONTENT_BYTES);
        for (Sector read = readSector(); read != Sector.MISSING; read = readSector()) {
            int length = Short.toUnsignedInt(fields.getShort(2 * Integer.BYTES));
            isTorn |= read == Sector.BLANK;
            if (!isTorn) {
                content.raw(sector, BatchWriter.HEADER_BYTES, Math.min(BatchWriter.CONTENT_BYTES, length & ~BatchWriter.LAST_SECTOR));
                if ((length & BatchWriter.LAST_SECTOR) != 0) {
                    batchCount++;
                    return content.toBuffer();
                }
            }
        }
        isTorn |= content.size() > 0;
        return null;
    }

    /** After {@link #next} has returned null: whether the file ends with a part of a batch. */
    boolean isTorn() {
        return isTorn;
    }

    private Sector readSector() throws IOException {
        int length = file.readNBytes(sector, 0, sector.length);
        if (length < sector.length) {
            isTorn |= length > 0;
            return Sector.MISSING;
        }
        long number = sectorCount++;
        if (Arrays.equals(sector, ZEROS)) {
            return Sector.BLANK;
        }
        if (fields.getInt(0) != BatchWriter.checksum(sector, 0, (int) number)) {
            throw new IOException("the sector at byte " + number * sector.length + " has a wrong checksum");
        }
        // A batch is only written when the one before it is synced.
        if (fields.getInt(Integer.BYTES) != batchCount) {
            throw new IOException("sectors before byte " + number * sector.length + " are blank");
        }
        return Sector.VALID;
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
