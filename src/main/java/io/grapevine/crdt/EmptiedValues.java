package io.grapevine.crdt;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.store.block.EntryBlock;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the memory of {@linkplain EntryBlock#isEmptied emptied values}, which tell other nodes what was removed. They do not count as live bytes, so they never cause an eviction.
 * Past their own limit, the oldest ones end before their ttl. For the writing thread.
 */
final class EmptiedValues {

    /** In the order of their arrival. Those that have been replaced take memory until they reach the head, and count until then. */
    private final ArrayDeque<Entry> entries = new ArrayDeque<>();
    private long weightBytes;
    private long limitBytes = Long.MAX_VALUE;
    private long addedNanos;

    void setLimit(long bytes) {
        limitBytes = bytes;
    }

    void add(Now now, Entry entry) {
        entries.add(entry);
        weightBytes += entry.weightBytes();
        addedNanos = now.nanos();
    }

    /** Takes out the oldest entry if it has ended or has to end now; otherwise returns null. */
    @Nullable Entry poll() {
        Entry oldest = entries.peek();
        if (oldest == null || !oldest.hasEnded() && weightBytes <= limitBytes) {
            return null;
        }
        weightBytes -= oldest.weightBytes();
        return entries.remove();
    }

    /** When {@link #poll} has to be called to keep the limit. */
    long nextNanos() {
        return weightBytes > limitBytes ? addedNanos : Deadlines.NEVER;
    }
}
