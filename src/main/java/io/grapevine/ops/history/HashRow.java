package io.grapevine.ops.history;

import io.grapevine.base.merkle.TreeHasher;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The hashes of one level of tiles, in their files. Not thread-safe. */
final class HashRow implements Closeable {

    private final Path directory;
    /** The last tile, as far as it is filled. */
    private final byte[] tile = new byte[LogFiles.TILE * TreeHasher.BYTES];
    private long count;
    private @Nullable AppendedFile file;

    private HashRow(Path directory, long count) {
        this.directory = directory;
        this.count = count;
    }

    /** @param count how many hashes are known to be there; all others are cut off */
    static HashRow open(Path directory, long count) throws IOException, DamagedLogException {
        HashRow row = new HashRow(directory, count);
        int width = row.width();
        if (width > 0) {
            long first = count - width;
            Path last = LogFiles.numbered(directory, first / LogFiles.PER_FILE);
            byte[] hashes = Files.exists(last) ? LogFiles.read(last, first % LogFiles.PER_FILE * TreeHasher.BYTES, width * TreeHasher.BYTES) : new byte[0];
            if (hashes.length != width * TreeHasher.BYTES) {
                throw new DamagedLogException(last + " is too short");
            }
            System.arraycopy(hashes, 0, row.tile, 0, hashes.length);
        }
        if (count % LogFiles.PER_FILE > 0) {
            row.openFile().close();
            row.file = null;
        }
        deleteFrom(directory, (count + LogFiles.PER_FILE - 1) / LogFiles.PER_FILE);
        return row;
    }

    /** Deletes the files with this number or a higher one. */
    static void deleteFrom(Path directory, long number) throws IOException {
        for (long extra : LogFiles.numbers(directory).tailSet(number)) {
            Files.deleteIfExists(LogFiles.numbered(directory, extra));
        }
    }

    /** How many hashes the last tile has, if it is not full. */
    int width() {
        return (int) (count % LogFiles.TILE);
    }

    /** The hashes of the last tile, one behind the other. */
    byte[] tile() {
        return tile;
    }

    /** Adds a hash. Returns whether that has filled a tile, whose root belongs to the next level. */
    boolean add(byte[] hash) throws IOException, DamagedLogException {
        openFile().write(hash, 0, hash.length);
        System.arraycopy(hash, 0, tile, width() * TreeHasher.BYTES, TreeHasher.BYTES);
        count++;
        if (count % LogFiles.PER_FILE == 0) {
            sync();
            close();
        }
        return width() == 0;
    }

    private AppendedFile openFile() throws IOException, DamagedLogException {
        AppendedFile open = file;
        if (open == null) {
            open = AppendedFile.open(directory, count / LogFiles.PER_FILE, count % LogFiles.PER_FILE * TreeHasher.BYTES);
            file = open;
        }
        return open;
    }

    void sync() throws IOException {
        if (file != null) {
            file.sync();
        }
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
            file = null;
        }
    }
}
