package io.grapevine.ops.history;

import io.grapevine.base.Watchdog;
import java.util.concurrent.atomic.LongAdder;

/** Counts what a node's log of writes does. Thread-safe. Everything is 0 if the node has none. */
public final class LogCounters {

    final LongAdder records = new LongAdder();
    final LongAdder missing = new LongAdder();
    final Watchdog watchdog = new Watchdog();
    volatile boolean failing;

    /** Records that were written and signed. */
    public long records() {
        return records.sum();
    }

    /** Writes that are not in the log, because it could not be written for too long. */
    public long missing() {
        return missing.sum();
    }

    /** Whether the log cannot be written at present, because its disk fails or hangs. */
    public boolean isFailing() {
        return failing || watchdog.isStalled();
    }
}
