package io.grapevine.base;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A sum that one thread at a time changes and any thread may read.
 *
 * <p>Why is the field not volatile? After a volatile write, the processor waits until all its earlier writes are
 * visible to other cores. A release write keeps their order without waiting.
 */
public final class SingleWriterCounter {

    private final AtomicLong sum = new AtomicLong();

    /** Thread-safe. */
    public long get() {
        return sum.getAcquire();
    }

    /** For the writing thread. */
    public void add(long more) {
        sum.setRelease(sum.getPlain() + more);
    }
}
