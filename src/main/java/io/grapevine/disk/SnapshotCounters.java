package io.grapevine.disk;

import io.grapevine.base.Watchdog;
import java.util.concurrent.atomic.LongAdder;

/** Counts a node's snapshots, and describes the last one. Thread-safe. Everything is 0 if the node has none. */
public final class SnapshotCounters {

    final LongAdder written = new LongAdder();
    final LongAdder failed = new LongAdder();
    final LongAdder skipped = new LongAdder();
    final LongAdder loaded = new LongAdder();
    final Watchdog watchdog = new Watchdog();
    private volatile long bytes;
    private volatile long tookNanos;
    private volatile boolean any;
    private volatile long currentNanos;
    private volatile long crashSavedMillis;

    /** Files that were written completely. */
    public long written() {
        return written.sum();
    }

    /** Files that could not be written. */
    public long failed() {
        return failed.sum();
    }

    /** Whether the thread that writes the snapshots is stuck on the disk. */
    public boolean isOverdue() {
        return watchdog.isStalled();
    }

    /** Files that were skipped at the start, because they are damaged or foreign. */
    public long skipped() {
        return skipped.sum();
    }

    /** Entries that the start has loaded from a file. */
    public long loaded() {
        return loaded.sum();
    }

    /** The length of the last file written. */
    public long bytes() {
        return bytes;
    }

    /** How long it took to write the last file. */
    public double writeSeconds() {
        return tookNanos / 1e9;
    }

    /**
     * How old the state on the disk is: the time since the newest snapshot or increment was begun, or since the map was
     * last found unchanged. 0 without a file.
     */
    public double ageSeconds() {
        return any ? (System.nanoTime() - currentNanos) / 1e9 : 0;
    }

    /** Up to when the previous run had saved the merged keys, in Unix time, if it has crashed; otherwise 0. */
    public long crashSavedMillis() {
        return crashSavedMillis;
    }

    void onCrashFound(long savedMillis) {
        crashSavedMillis = savedMillis;
    }

    /** Whether there is a complete file on the disk, as far as this run knows. */
    boolean any() {
        return any;
    }

    void onWritten(long begunNanos, long length) {
        bytes = length;
        tookNanos = System.nanoTime() - begunNanos;
        written.increment();
        onCurrent(begunNanos);
    }

    /** Increments may have saved a later state while a snapshot was being written. */
    void onCurrent(long nanos) {
        currentNanos = any && currentNanos - nanos > 0 ? currentNanos : nanos;
        any = true;
    }
}
