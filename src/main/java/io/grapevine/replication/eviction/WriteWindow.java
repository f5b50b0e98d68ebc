package io.grapevine.replication.eviction;

import io.grapevine.base.Now;
import io.grapevine.base.WriteTimeline;
import io.grapevine.crdt.Entry;

/**
 * The latest writes, which are not evicted, so that a client finds the key that it has just written. It is the admission window of W-TinyLFU without a list:
 * two generations of writes, separated by their timestamps. A generation ends when it has reached its size or its age.
 */
final class WriteWindow {

    /** Longer than an answer waits for peers, so an entry is still in the window when its client gets the answer. */
    static final long GENERATION_NANOS = 2 * WriteTimeline.MAX_HELD_NANOS;

    private long generationBytes;
    /** Entries with a higher timestamp are in the window. */
    private long afterTimestamp = Long.MAX_VALUE;
    /** The same for the current generation alone. */
    private long generationAfterTimestamp;
    private long highestTimestamp;
    private long addedBytes;
    private long generationSinceNanos;
    private long lastAddedNanos;

    WriteWindow(long generationBytes) {
        this.generationBytes = generationBytes;
    }

    void resize(long bytes) {
        generationBytes = bytes;
    }

    /** An entry was written here, or has arrived. */
    void add(Now now, long timestamp, long weightBytes) {
        if (isEmpty(now)) {
            highestTimestamp = Math.max(highestTimestamp, timestamp - 1);
            generationAfterTimestamp = highestTimestamp;
            beginGeneration(now);
        } else if (addedBytes >= generationBytes || now.nanos() - generationSinceNanos >= GENERATION_NANOS) {
            beginGeneration(now);
        }
        highestTimestamp = Math.max(highestTimestamp, timestamp);
        addedBytes += weightBytes;
        lastAddedNanos = now.nanos();
    }

    boolean contains(Now now, Entry entry) {
        return entry.timestamp() > afterTimestamp && !isEmpty(now);
    }

    private boolean isEmpty(Now now) {
        return afterTimestamp == Long.MAX_VALUE || now.nanos() - lastAddedNanos >= GENERATION_NANOS;
    }

    private void beginGeneration(Now now) {
        afterTimestamp = generationAfterTimestamp;
        generationAfterTimestamp = highestTimestamp;
        generationSinceNanos = now.nanos();
        addedBytes = 0;
    }
}
