package io.grapevine.disk;

import io.grapevine.base.Now;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.increments.IncrementWriter;
import io.grapevine.node.increments.IncrementWriter.Outcome;
import io.grapevine.node.increments.SnapshotReplay;
import io.grapevine.protocol.SnapshotBlock;
import io.grapevine.protocol.SnapshotBlock.Increment;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Appends increments to {@code NAME.N.changes}, the file that continues {@code NAME.N.snapshot}. Each increment has the
 * layout of a snapshot file, and names the checksum of its predecessor. After a failure, changes are missing, so the
 * caller has to close this and begin again with a snapshot. Not thread-safe; blocks.
 */
final class ChangeFile {

    /** A sync writes at least a page. */
    private static final int PAGE_BYTES = 4 << 10;
    /** An increment without changes is shorter than this, and brings no snapshot nearer than its length does. */
    private static final int EMPTY_BYTES = 72;
    /** A node without changes writes an increment this often, so that a start can tell when it crashed. */
    private static final long IDLE_NANOS = TimeUnit.MINUTES.toNanos(1);
    /** It also writes one if the wall clock was set by more than this, because a start measures from the last one. */
    private static final long CLOCK_STEP_MILLIS = 100;
    /** A longer file may take at most 1.5 times as much as the data. */
    private static final long ALWAYS_ALLOWED_BYTES = 64 << 20;

    private final NodeDriver driver;
    private final IncrementWriter writer;
    private final Path snapshot;
    private final long snapshotBytes;
    /** The moment of the snapshot, on this run's monotonic clock. */
    private final long snapshotNanos;

    private int checksum;
    private long bytes;
    private long surchargeBytes;
    /** When this run began its last increment; null before the first one. */
    private @Nullable Now latest;

    /**
     * @param writer has collected the changes since the snapshot was begun or loaded
     * @param checksum that of the snapshot
     */
    ChangeFile(
            NodeDriver driver,
            IncrementWriter writer,
            Path snapshot,
            long snapshotBytes,
            long snapshotNanos,
            int checksum) {
        this.driver = driver;
        this.writer = writer;
        this.snapshot = snapshot;
        this.snapshotBytes = snapshotBytes;
        this.snapshotNanos = snapshotNanos;
        this.checksum = checksum;
    }

    /** Goes on after the whole increments of an earlier run. */
    ChangeFile after(ChangeFileReader earlier) {
        checksum = earlier.checksum();
        bytes = earlier.validBytes();
        surchargeBytes = earlier.surchargeBytes();
        return this;
    }

    /** What an increment counts beyond its length: the surcharges of its blocks, and the rest of its page. */
    static long surchargeBytes(long incrementBytes, long ofBlocks) {
        return incrementBytes <= EMPTY_BYTES ? 0 : Math.max(ofBlocks, PAGE_BYTES - incrementBytes);
    }

    /** Whether the file lacks changes, or the present time. */
    boolean isBehind() {
        Now last = latest;
        return last == null
                || driver.<Boolean>call((node, now) -> {
                    long passedNanos = now.nanos() - last.nanos();
                    long stepMillis = now.wallMillis() - last.wallMillis() - TimeUnit.NANOSECONDS.toMillis(passedNanos);
                    return writer.hasChanges(node)
                            || passedNanos >= IDLE_NANOS
                            || Math.abs(stepMillis) > CLOCK_STEP_MILLIS;
                });
    }

    /**
     * Appends an increment, and syncs it if it is complete.
     *
     * @param limit hears the size of the snapshot and this file together
     * @param betweenSlices as for {@link IncrementWriter#write}
     */
    Outcome append(boolean endsRun, SnapshotRoom.Limit limit, Runnable betweenSlices) throws IOException {
        Now begun = driver.now();
        long[] surcharge = {0};
        try (SnapshotFileWriter out = new SnapshotFileWriter(open())) {
            out.limitedBy(more -> {
                requireRoom(bytes + more);
                limit.check(snapshotBytes + bytes + more);
            });
            out.write(new Increment(checksum, Math.max(0, begun.wallMillis()), begun.nanos() - snapshotNanos, endsRun));
            IncrementWriter.Sink<IOException> sink = (SnapshotBlock block) -> {
                surcharge[0] += SnapshotReplay.surchargeBytes(block);
                out.write(block);
            };
            Outcome outcome = writer.write(begun, sink, betweenSlices);
            if (outcome != Outcome.COMPLETE) {
                return outcome;
            }
            out.finish(
                    writer.entryCount(),
                    driver.call((node, now) -> node.map().hlc().last()));
            checksum = out.endChecksum();
            bytes += out.bytes();
            surchargeBytes += surchargeBytes(out.bytes(), surcharge[0]);
        }
        if (latest == null) {
            // Snapshots report a file system that cannot do this.
            Directories.trySync(snapshot.toAbsolutePath().resolveSibling("."));
        }
        latest = begun;
        return Outcome.COMPLETE;
    }

    /** Clients may write faster than a snapshot is written, and must not fill the disk meanwhile. */
    private void requireRoom(long fileBytes) throws IOException {
        long dataBytes = Math.max(snapshotBytes, driver.map().counts().liveBytes());
        if (fileBytes > Math.max(ALWAYS_ALLOWED_BYTES, dataBytes + dataBytes / 2)) {
            throw new IOException("they grow faster than a snapshot can replace them");
        }
    }

    /** Opens the file for each increment, to notice if somebody has removed or replaced it. */
    private FileChannel open() throws IOException {
        Path file = SnapshotFiles.changesOf(snapshot);
        FileChannel channel = Directories.openPrivate(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        try {
            if (latest == null) {
                channel.truncate(bytes);
            }
            if (channel.size() != bytes) {
                throw new IOException(file + " has " + channel.size() + " bytes instead of " + bytes);
            }
            return channel.position(bytes);
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Frees the room of an increment that has failed, which a full disk needs for the next snapshot. */
    void discardTail() {
        try (FileChannel channel = FileChannel.open(SnapshotFiles.changesOf(snapshot), StandardOpenOption.WRITE)) {
            channel.truncate(bytes);
        } catch (IOException e) {
            // A start skips it.
        }
    }

    /** Whether the snapshot and this file are still there. People, or whatever tidies up, may have removed them. */
    boolean exists() {
        return Files.exists(snapshot) && (bytes == 0 || Files.exists(SnapshotFiles.changesOf(snapshot)));
    }

    long snapshotBytes() {
        return snapshotBytes;
    }

    long bytes() {
        return bytes;
    }

    /** The length, and what else the increments have cost the disk or will cost a start. */
    long costBytes() {
        return bytes + surchargeBytes;
    }

    void close() {
        driver.run((node, now) -> writer.close());
    }
}
