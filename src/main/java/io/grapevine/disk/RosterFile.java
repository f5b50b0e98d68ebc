package io.grapevine.disk;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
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
        ByteArrayDataOutput out = ByteStreams.newDataOutput();
        out.writeShort(FORMAT);
        out.writeUTF(cluster);
        out.writeUTF(node);
        out.writeShort(snapshots.size());
        snapshots.forEach(out::writeInt);
        out.write(roster);
        ChecksummedFile.write(file, MAGIC, out.toByteArray());
    }

    /** Returns the bytes between the magic number and the checksum. */
    private static DataInputStream verified(Path file) throws IOException {
        return ChecksummedFile.read(file, MAGIC, "a roster file");
    }

    private static String describe(int format) {
        return "it has format " + format + ", not " + FORMAT;
    }
}
