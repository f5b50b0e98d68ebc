package io.grapevine.disk;

import com.google.common.hash.Hashing;
import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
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
import java.util.ArrayList;
import java.util.List;

/**
 * The content of {@code NAME.roster}. Its methods block.
 *
 * <pre>
 * "GVRO"  format:u16  cluster:text  node:text  count:u16  snapshot:u32*  roster  crc32c:u32
 * </pre>
 *
 * A text has its length in two bytes. Later formats must keep the first two fields and the checksum, which covers all
 * bytes before it.
 */
final class RosterFile {

    static final String SUFFIX = ".roster";

    private static final int MAGIC = 0x4756524f;
    private static final int FORMAT = 1;
    /** Far more than the largest roster. A longer file counts as damaged. */
    private static final int MAX_BYTES = 4 << 20;

    final String cluster;
    final String node;
    /** The {@linkplain SnapshotReader#fingerprint fingerprints} of the snapshots that this file belongs to. */
    final List<Integer> snapshots;

    final byte[] roster;

    RosterFile(String cluster, String node, List<Integer> snapshots, byte[] roster) {
        this.cluster = cluster;
        this.node = node;
        this.snapshots = snapshots;
        this.roster = roster;
    }

    /** @throws IOException also if the file is damaged */
    static RosterFile read(Path file) throws IOException {
        DataInputStream in = verified(file);
        int format = in.readUnsignedShort();
        if (format != FORMAT) {
            throw new IOException(describe(format));
        }
        String cluster = in.readUTF();
        String node = in.readUTF();
        List<Integer> snapshots = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            snapshots.add(in.readInt());
        }
        return new RosterFile(cluster, node, snapshots, in.readAllBytes());
    }

    /** @throws IOException also if the file is damaged */
    static FileIdentity identify(Path file) throws IOException {
        int format = verified(file).readUnsignedShort();
        if (format > FORMAT) {
            return FileIdentity.ofLaterRelease(file, describe(format));
        }
        RosterFile content = read(file);
        return FileIdentity.of(file, content.cluster, content.node);
    }

    /** Replaces the file atomically with synced content. The caller syncs the directory. */
    void write(Path file) throws IOException {
        Path unfinished = file.resolveSibling(file.getFileName() + ".tmp");
        Files.deleteIfExists(unfinished);
        try (FileChannel channel = Directories.createPrivate(unfinished)) {
            ByteBuffer bytes = ByteBuffer.wrap(encode());
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        }
        Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private byte[] encode() {
        ByteArrayDataOutput out = ByteStreams.newDataOutput();
        out.writeInt(MAGIC);
        out.writeShort(FORMAT);
        out.writeUTF(cluster);
        out.writeUTF(node);
        out.writeShort(snapshots.size());
        snapshots.forEach(out::writeInt);
        out.write(roster);
        out.writeInt(Hashing.crc32c().hashBytes(out.toByteArray()).asInt());
        return out.toByteArray();
    }

    /** Returns the bytes between the magic number and the checksum. */
    private static DataInputStream verified(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_BYTES);
        }
        int end = bytes.length - Integer.BYTES;
        if (end < Integer.BYTES || Ints.fromByteArray(bytes) != MAGIC) {
            throw new IOException("it is not a roster file");
        }
        if (ByteBuffer.wrap(bytes).getInt(end)
                != Hashing.crc32c().hashBytes(bytes, 0, end).asInt()) {
            throw new IOException("its checksum is wrong");
        }
        return new DataInputStream(new ByteArrayInputStream(bytes, Integer.BYTES, end - Integer.BYTES));
    }

    private static String describe(int format) {
        return "it has format " + format + ", not " + FORMAT;
    }
}
