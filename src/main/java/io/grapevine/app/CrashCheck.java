package io.grapevine.app;

import io.grapevine.disk.SnapshotCounters;
import io.grapevine.driver.NodeDriver;
import io.grapevine.ops.admin.Check;
import io.grapevine.ops.admin.Finding;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Tells {@code grapevine doctor} up to when a node had saved its merged keys, if all nodes have crashed. A member that
 * was already running at that time has the later changes, so nothing is reported once one is found. Thread-safe.
 */
final class CrashCheck {

    /** The finding ends by itself, because there is nothing to repair. */
    private static final long REPORTED_NANOS = TimeUnit.HOURS.toNanos(1);

    private final NodeDriver driver;
    private final SnapshotCounters disk;
    private final long startedNanos;
    private volatile boolean hasSurvivor;

    CrashCheck(NodeDriver driver, SnapshotCounters disk) {
        this.driver = driver;
        this.disk = disk;
        this.startedNanos = driver.nanos();
    }

    /** To be called every few seconds, because the survivor may restart too. */
    void lookForSurvivor() {
        long savedMillis = disk.crashSavedMillis();
        if (isOpen()
                && driver.<Boolean>call((node, now) ->
                        node.membership().peers().stream().anyMatch(peer -> peer.startMillis() <= savedMillis))) {
            hasSurvivor = true;
        }
    }

    Optional<Finding> finding() {
        lookForSurvivor();
        if (!isOpen()) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                Check.ALL_CRASHED,
                List.of(driver.name()),
                "The node has crashed, and no member has been running since. It had saved the merged keys up to "
                        + Instant.ofEpochMilli(disk.crashSavedMillis()) + ".",
                "Repeat the writes and removals that clients made after the latest of the nodes' times, such as"
                        + " logouts. This finding ends an hour after the start, or use '--ignore all-crashed'."));
    }

    private boolean isOpen() {
        return disk.crashSavedMillis() != 0 && !hasSurvivor && driver.nanos() - startedNanos < REPORTED_NANOS;
    }
}
