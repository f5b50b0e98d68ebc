package io.grapevine.disk;

import io.grapevine.driver.NodeDriver;
import io.grapevine.protocol.SnapshotBlock;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/** Writes a snapshot to a stream, and reads such a stream for a client. */
public final class SnapshotStream {

    /**
     * What a complete snapshot file says about itself.
     *
     * @param wallMillis when the node began to write it, in Unix time
     * @param trailingBytes the length of a text that follows the snapshot, and is ignored
     */
    public record Summary(String cluster, long wallMillis, int trailingBytes) {}

    /** Takes the blocks of a snapshot, in their order. */
    @FunctionalInterface
    public interface BlockVisitor {
        void visit(SnapshotBlock block) throws IOException;
    }

    private SnapshotStream() {}

    /**
     * Writes the bytes of a snapshot file, and closes the stream. Blocks.
     *
     * @param isCurrent whether the node is known to have the cluster's keys of all kinds. The file says either that it
     *     is complete, or stale
     * @return how many bytes; -1 if the strong keys are being replaced. A part of the file may have been written then
     */
    public static long write(NodeDriver driver, SnapshotSection section, String cluster, boolean isCurrent, OutputStream out) throws IOException {
        SnapshotWriter.Totals totals = new SnapshotWriter(driver, section, cluster).writeOnce(Channels.newChannel(out), isCurrent, driver::hasEnded);
        return totals == null ? -1 : totals.bytes();
    }

    /** As {@link #check(InputStream)}. */
    public static Summary check(Path file) throws IOException {
        return check(Files.newInputStream(file));
    }

    /**
     * Reads a stream to its end, verifies all checksums, and closes it.
     *
     * @throws IOException also if the snapshot is incomplete or damaged
     */
    public static Summary check(InputStream in) throws IOException {
        try {
            SnapshotReader.Outline outline =
                    Objects.requireNonNull(SnapshotReader.verify(new SnapshotReader(in), null, () -> false));
            return new Summary(outline.head().cluster(), outline.head().wallMillis(), outline.trailingBytes());
        } catch (InvalidSnapshotException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Passes on the blocks of a snapshot that was {@linkplain #check(InputStream) checked}, and closes the stream. */
    public static void read(InputStream in, BlockVisitor visitor) throws IOException {
        try (SnapshotReader reader = new SnapshotReader(in)) {
            for (SnapshotBlock block = reader.next(); block != null; block = reader.next()) {
                visitor.visit(block);
            }
        } catch (InvalidSnapshotException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
