package io.grapevine.disk;

import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.SnapshotMerge;
import io.grapevine.protocol.SnapshotBlock.Strong;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The last section of a snapshot, which holds the strong keys. {@code disk.strong} implements it. The defaults are
 * those of a node without that part: it writes no such section, and refuses a file that has one.
 */
public interface SnapshotSection {

    SnapshotSection NONE = new SnapshotSection() {};

    /** The state at one moment, while it is written to one file. Its methods take the node's lock. */
    interface Scan extends AutoCloseable {

        /** Whether there is no state to write. */
        default boolean isBlank() {
            return true;
        }

        /** Whether another state has replaced this one. */
        default boolean isAborted() {
            return false;
        }

        /** Returns false if it was given up or aborted. */
        default boolean write(SnapshotFileWriter out, BooleanSupplier givenUp) throws IOException {
            return true;
        }

        @Override
        default void close() {}
    }

    /** Loads the section of one file. */
    interface Loader {

        /** The default fails the start. Skipping the file or the block would lose the keys with the next snapshots. */
        default void add(Strong block) throws InvalidSnapshotException {
            throw new IllegalStateException("it has strong keys, but the class path lacks that part");
        }

        /** Called after the last block. Returns the number of loaded keys. */
        default long finish() throws InvalidSnapshotException {
            return 0;
        }
    }

    /** The section's own files beside the snapshots. The lock of the snapshots protects them too. */
    interface Log {

        /** Called after the snapshot is loaded. Blocks. */
        default void open() throws IOException {}

        /** Writes the last records, while the last snapshot is written. */
        default CompletionStage<Void> finish() {
            return CompletableFuture.completedFuture(null);
        }

        /** Stops changing files. Does not block. */
        default void close() {}
    }

    /** A number that changes with the state. */
    default long version() {
        return 0;
    }

    /** Whether a restart would find the state in the {@link Log}, so that a snapshot may wait or leave it out. */
    default boolean isInLog() {
        return false;
    }

    /** How many of the map's live bytes belong to this section. */
    default long bytes() {
        return 0;
    }

    /** About the size of a snapshot without this section. Thread-safe. */
    default long mergedBytes(OrMap map) {
        return Math.max(0, map.counts().liveBytes() - bytes());
    }

    /** Returns null while the state is only half loaded. */
    default @Nullable Scan scan() {
        return new Scan() {};
    }

    /** @param merged has loaded the file's merged entries, which give way if the cache is too small for both kinds */
    default Loader loader(SnapshotMerge merged) {
        return new Loader() {};
    }

    /** @param loaded the snapshot that the start has loaded; null if there is none */
    default void onLoaded(SnapshotFiles files, @Nullable Path loaded) {}

    default Log log(SnapshotSettings settings) {
        return new Log() {};
    }

    /** Measures the disk. Blocks. */
    default SnapshotRoom room(SnapshotSettings settings) {
        return SnapshotRoom.UNLIMITED;
    }
}
