package io.grapevine.redis.rdb;

import io.grapevine.base.Reason;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Locale;

/** Writes a {@code dump.rdb}, in the oldest version that has all its types. The file gets its name when it is complete, and only its owner may read it. */
public final class RdbFileWriter implements AutoCloseable {

    private static final int BUFFER_BYTES = 65_536;

    private final Path file;
    private final Path unfinished;
    private final FileChannel channel;
    private final OutputStream out;
    private int version = RdbWriter.VERSION;

    private RdbFileWriter(Path file, Path unfinished) throws IOException {
        this.file = file;
        this.unfinished = unfinished;
        this.channel = FileChannel.open(unfinished, StandardOpenOption.READ, StandardOpenOption.WRITE).position(RdbFileReader.HEADER_BYTES);
        this.out = new BufferedOutputStream(Channels.newOutputStream(channel), BUFFER_BYTES);
    }

    public static RdbFileWriter create(Path file) throws RdbFileException {
        try {
            return new RdbFileWriter(file, Files.createTempFile(file.toAbsolutePath().resolveSibling(""), file.getFileName() + ".", ".tmp"));
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Adds a library of functions. Only Redis 7 and later ones open such a file. */
    public void addLibrary(byte[] source) throws RdbFileException {
        version = Math.max(version, FunctionDump.VERSION);
        write(ByteBuffer.allocate(2 + Integer.BYTES + source.length).put((byte) RdbFileReader.LIBRARY).put((byte) 0x80).putInt(source.length).put(source).array());
    }

    /** The keys that follow are in this database. */
    public void select(int database) throws RdbFileException {
        write(ByteBuffer.allocate(2 + Integer.BYTES).put((byte) RdbFileReader.DATABASE).put((byte) 0x80).putInt(database).array());
    }

    /**
     * @param deadlineMillis by the wall clock; 0 if the key does not expire
     * @param dump what {@code DUMP} of a node has returned
     */
    public void add(byte[] key, long deadlineMillis, byte[] dump) throws RdbFileException {
        int end = dump.length - RdbWriter.END_BYTES;
        version = Math.max(version, ByteBuffer.wrap(dump).order(ByteOrder.LITTLE_ENDIAN).getShort(end));
        if (deadlineMillis != 0) {
            write(ByteBuffer.allocate(1 + Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).put((byte) RdbFileReader.DEADLINE_MILLIS).putLong(deadlineMillis).array());
        }
        write(ByteBuffer.allocate(1 + Integer.BYTES + key.length + end).put(dump[0]).put((byte) 0x80).putInt(key.length).put(key).put(dump, 1, end - 1).array());
    }

    /** Whether only Redis 7.4 and later ones open the file. */
    public boolean needsFieldDeadlines() {
        return version >= RdbWriter.HIGHEST_VERSION;
    }

    private void write(byte[] bytes) throws RdbFileException {
        try {
            out.write(bytes);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** The version stands at the beginning and is known only now, so the checksum takes a second pass. */
    public void finish() throws RdbFileException {
        try {
            out.write(RdbFileReader.END);
            out.flush();
            channel.write(ByteBuffer.wrap(String.format(Locale.ROOT, "REDIS%04d", version).getBytes(StandardCharsets.US_ASCII)), 0);
            long checksum = 0;
            ByteBuffer part = ByteBuffer.allocate(BUFFER_BYTES);
            for (long at = 0; channel.read(part.clear(), at) > 0; at += part.position()) {
                checksum = Crc64.update(checksum, part.array(), 0, part.position());
            }
            out.write(ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN).putLong(checksum).array());
            out.flush();
            channel.force(true);
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Removes the file unless it was finished. */
    @Override
    public void close() throws RdbFileException {
        try {
            channel.close();
            Files.deleteIfExists(unfinished);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private static RdbFileException failure(IOException cause) {
        return new RdbFileException("cannot write it: " + Reason.of(cause));
    }
}
