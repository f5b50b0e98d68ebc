package io.grapevine.cache;

import io.grapevine.base.Now;
import io.grapevine.driver.NodeDriver;
import io.grapevine.node.Node;

/**
 * Reads many entries, or all, in slices of about half a millisecond, so that other reads and writes go on meanwhile. For one thread at a
 * time.
 */
public abstract class Scan {

    /** The usual wait between two slices. */
    public static final long PAUSE_NANOS = 1_000_000;

    private static final long SLICE_NANOS = 500_000;
    private static final int ENTRIES_BETWEEN_CLOCK_READS = 64;

    private final NodeDriver driver;
    private boolean hasKeptWaiting;

    Scan(NodeDriver driver) {
        this.driver = driver;
    }

    /** Does one slice. Returns false when the scan is complete. */
    public final boolean step() {
        return driver.call((node, now) -> {
            // By the node's clock, so that a simulation does not depend on the speed of its machine.
            long startNanos = driver.nanos();
            boolean more = true;
            for (int read = 0; more && !isWaiting() && (read < minSliceEntries() || driver.nanos() - startNanos < SLICE_NANOS);
                    read += ENTRIES_BETWEEN_CLOCK_READS) {
                more = step(node, now, ENTRIES_BETWEEN_CLOCK_READS);
            }
            hasKeptWaiting = driver.isLockWanted();
            return more;
        });
    }

    /** How long to wait before the next slice. */
    public long pauseNanos() {
        return PAUSE_NANOS;
    }

    /** How many entries a slice reads even if its time is up, as after a pause of the thread. */
    int minSliceEntries() {
        return 1;
    }

    /** Whether another thread has waited for the end of the last slice. */
    final boolean hasKeptWaiting() {
        return hasKeptWaiting;
    }

    /** Whether it cannot go on before other nodes have answered. Asked under the node's lock. */
    boolean isWaiting() {
        return false;
    }

    /** Reads at most {@code maxEntries} entries. Returns false when there are no more. */
    abstract boolean step(Node node, Now now, int maxEntries);
}
