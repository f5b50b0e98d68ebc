package io.grapevine.disk;

import io.grapevine.driver.NodeDriver;
import io.grapevine.protocol.SnapshotBlock;
import io.grapevine.strong.StrongService;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.util.Objects;

/** Writes a snapshot to a stream, and checks the file that a client has made of such a stream. */
public final class SnapshotStream {

    /**
     * What a complete snapshot file says about itself.
     *
     * @param wallMillis when the node began to write it, in Unix time
     */
    public record Summary(String cluster, long wallMillis) {}

    private SnapshotStream() {}

    /**
     * Writes the bytes of a snapshot file, and closes the stream. Blocks.
     *
     * @return how many bytes; -1 if the strong keys are being replaced. A part of the file may have been written then
     */
    public static long write(NodeDriver driver, StrongService strong, String cluster, OutputStream out) throws IOException {
        SnapshotWriter.Totals totals = new SnapshotWriter(driver, strong, cluster).writeOnce(Channels.newChannel(out), driver::hasEnded);
        return totals == null ? -1 : totals.bytes();
    }

    /** @throws IOException also if the file is incomplete or damaged */
    public static Summary check(Path file) throws IOException {
        try {
            SnapshotBlock.Head head = Objects.requireNonNull(SnapshotReader.verify(file, null, () -> false)).head();
            return new Summary(head.cluster(), head.wallMillis());
        } catch (InvalidSnapshotException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
