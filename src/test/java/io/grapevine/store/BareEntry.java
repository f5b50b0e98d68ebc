package io.grapevine.store;

import org.jspecify.annotations.Nullable;

/** An entry for tests of the store alone, without a map above it. It has no origin. */
public final class BareEntry extends StoredEntry {

    public BareEntry(long number, long deadlineNanos, byte[] block, long keyHash) {
        super(block, null, number, 0, deadlineNanos, keyHash);
    }

    private BareEntry(Object content, @Nullable StoredOrigin origin, long numberWithFlags, long timestamp, long deadlineNanos, long keyHash, long contentHash) {
        super(content, origin, numberWithFlags, timestamp, deadlineNanos, keyHash, contentHash);
    }

    public static EntrySlots<BareEntry> newSlots() {
        return new EntrySlots<>((content, origin, number, timestamp, touch, creation, deadlineNanos, keyHash,
                contentHash) ->
                new BareEntry(content, origin, number, timestamp, deadlineNanos, keyHash, contentHash));
    }
}
