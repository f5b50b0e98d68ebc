package io.grapevine.disk;

import io.grapevine.driver.NodeDriver;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * Stops the loading of a snapshot shortly before the heap runs out, which would end the process without an explanation.
 *
 * <p>It measures the heap instead of predicting its use, because a snapshot that fits must never be refused: entries
 * may have expired since, and the cache may evict them.
 */
public final class HeapGuard {

    /** The entries of a snapshot do not fit into the heap. Nothing has been written. */
    public static final class ExhaustedException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final long entryBytes;

        private ExhaustedException(Path file, long entryBytes, long heapBytes) {
            super("the entries of " + file + " take about " + (entryBytes >> 20) + " MiB, and do not fit into the heap"
                    + " of " + (heapBytes >> 20) + " MiB");
            this.entryBytes = entryBytes;
        }

        /** About what the entries count towards {@code cache.maxBytes}. */
        public long entryBytes() {
            return entryBytes;
        }
    }

    private final Runtime runtime = Runtime.getRuntime();
    /** A node cannot work with less free heap than this. */
    private final long reserveBytes = runtime.maxMemory() / 16 + (8 << 20);

    private final NodeDriver driver;
    private final Path file;
    private final long entryBytes;
    /** Fewer entries than this are not worth a full garbage collection, or are not what fills the heap. */
    private long nextLiveBytes = runtime.maxMemory() / 4;

    /** @param entryBytes about the size of the entries in the file and its changes */
    HeapGuard(NodeDriver driver, Path file, long entryBytes) {
        this.driver = driver;
        this.file = file;
        this.entryBytes = entryBytes;
    }

    /** Extends the check that follows each block, so that it can throw an {@link ExhaustedException}. */
    BooleanSupplier before(BooleanSupplier givenUp) {
        return () -> {
            check();
            return givenUp.getAsBoolean();
        };
    }

    private void check() {
        if (freeBytes() >= reserveBytes) {
            return;
        }
        long liveBytes = driver.call((node, now) -> node.map().counts().liveBytes());
        if (liveBytes >= nextLiveBytes) {
            runtime.gc();
            long freeBytes = freeBytes();
            if (freeBytes < reserveBytes) {
                throw new ExhaustedException(file, Math.max(entryBytes, liveBytes), runtime.maxMemory());
            }
            nextLiveBytes = liveBytes + freeBytes / 4;
        }
    }

    private long freeBytes() {
        return runtime.maxMemory() - runtime.totalMemory() + runtime.freeMemory();
    }
}
