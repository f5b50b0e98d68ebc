package io.grapevine.strong.log;

import java.io.IOException;
import java.util.concurrent.Executor;

/** Measures once a second how much of the disk the log can have. The log's own writes do not change that. Used under the node's lock. */
final class SpaceGauge {

    private static final long INTERVAL_NANOS = 1_000_000_000L;
    /** Sets no limit, but is measured again. */
    private static final LogDisk.Space UNKNOWN = new LogDisk.Space(1L << 59, 1L << 59);

    private final LogDisk disk;
    private final Executor underLock;
    private LogDisk.Space last;
    private LogDisk.Space previous;
    private boolean isMeasuring;
    private long dueNanos;

    SpaceGauge(LogDisk disk, LogDisk.Space first, Executor underLock) {
        this.disk = disk;
        this.underLock = underLock;
        this.last = first;
        this.previous = first;
    }

    /** Blocks. A disk that cannot be measured sets no limit, and reports its trouble at the next write. */
    static LogDisk.Space measure(LogDisk disk) {
        try {
            return disk.space();
        } catch (IOException | RuntimeException e) {
            return UNKNOWN;
        }
    }

    void run(long nowNanos) {
        if (!isMeasuring && nowNanos >= dueNanos && !last.equals(LogDisk.Space.UNLIMITED)) {
            isMeasuring = true;
            dueNanos = nowNanos + INTERVAL_NANOS;
            disk.checkpointThread().execute(() -> {
                LogDisk.Space measured = measure(disk);
                underLock.execute(() -> onMeasured(measured));
            });
        }
    }

    private void onMeasured(LogDisk.Space measured) {
        isMeasuring = false;
        previous = last;
        last = measured;
    }

    long roomBytes() {
        return last.roomBytes();
    }

    /** The higher of two measurements, because the space of a deleted file takes a moment to become free. */
    long capacityBytes() {
        return Math.max(last.capacityBytes(), previous.capacityBytes());
    }
}
