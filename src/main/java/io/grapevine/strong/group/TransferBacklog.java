package io.grapevine.strong.group;

import io.grapevine.strong.state.RecordRange;
import io.grapevine.strong.wire.LogRecord;

/**
 * Makes a state transfer end at any write rate. The transferred state is as of one index, and its receiver needs all later records. So this class keeps those
 * that leave the buffer of recent records. If any does, the writers are faster than the transfer, and from then on they get half of its speed.
 */
final class TransferBacklog {

    /** Writers do not wait for a receiver that has fetched nothing for so long. */
    private static final long STALLED_NANOS = 2_000_000_000L;

    private final RecordRange records;
    private boolean isThrottling;
    /** How many bytes of records the writers may still add. */
    private long creditBytes;
    private long progressNanos;

    /** @param index that of the transferred state */
    TransferBacklog(long index, long nowNanos) {
        this.records = new RecordRange(index);
        this.progressNanos = nowNanos;
    }

    RecordRange records() {
        return records;
    }

    void onCommitted(LogRecord record) {
        creditBytes -= isThrottling ? record.size() : 0;
    }

    void onEvicted(long index, LogRecord record) {
        isThrottling |= index > records.endIndex();
        records.add(index, record);
    }

    /** The receiver has fetched so many bytes of the state or of records. */
    void onSent(long bytes, long nowNanos) {
        if (isStalled(nowNanos)) {
            creditBytes = Math.max(0, creditBytes);
        }
        creditBytes += isThrottling ? bytes / 2 : 0;
        progressNanos = nowNanos;
    }

    boolean holdsWriters(long nowNanos) {
        return creditBytes < 0 && !isStalled(nowNanos);
    }

    boolean isStalled(long nowNanos) {
        return nowNanos - progressNanos > STALLED_NANOS;
    }
}
