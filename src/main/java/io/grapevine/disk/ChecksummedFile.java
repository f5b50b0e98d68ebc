package io.grapevine.disk;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Ints;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** A small file that is replaced as a whole: a magic number, a body, and the CRC-32C of both. Its methods block. */
final class ChecksummedFile {

    /** Far more than the largest roster. A longer file counts as damaged. */
    private static final int MAX_BYTES = 4 << 20;

    private ChecksummedFile() {}

    /**
     * Returns the body.
     *
     * @param kind what the file should be, such as "a roster file"
     * @throws IOException also if the file is damaged
     */
    static DataInputStream read(Path file, int magic, String kind) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES);
        }
        int end = bytes.length - Integer.BYTES;
        if (end < Integer.BYTES || Ints.fromByteArray(bytes) != magic) {
            throw new IOException("it is not " + kind);
        }
        if (ByteBuffer.wrap(bytes).getInt(end) != checksum(bytes, end)) {
            throw new IOException("its checksum is wrong");
        }
        return new DataInputStream(new ByteArrayInputStream(bytes, Integer.BYTES, end - Integer.BYTES));
    }

    /** Replaces the file atomically with synced content. The caller syncs the directory. */
    static void write(Path file, int magic, byte[] body) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(body.length + 2 * Integer.BYTES)
                .putInt(magic)
                .put(body);
        bytes.putInt(checksum(bytes.array(), bytes.position())).flip();
        Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
        Files.deleteIfExists(unfinished);
        try (FileChannel channel = Directories.createPrivate(unfinished)) {
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static int checksum(byte[] bytes, int length) {
        return Hashing.crc32c().hashBytes(bytes, 0, length).asInt();
    }
}
