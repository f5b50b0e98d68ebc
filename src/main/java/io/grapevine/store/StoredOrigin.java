package io.grapevine.store;

import io.grapevine.base.Origin;
import io.grapevine.store.block.EntryBlock;

/** One writer of entries as the store knows it: its name, and its live entries by number. The user of the store extends this class, and says how entries are hashed. */
public abstract class StoredOrigin {

    private final Origin origin;
    private final DigestTree live;
    private final boolean isStrong;
    /** These two belong to the {@link OriginTable}. */
    int tableNumber;
    int slotCount;

    /** @param isStrong whether it holds the entries of strong keys, which are in no digest */
    protected StoredOrigin(Origin origin, EntrySlots<?> slots, boolean isStrong) {
        this.origin = origin;
        this.live = new DigestTree(slots);
        this.isStrong = isStrong;
    }

    public final Origin origin() {
        return origin;
    }

    public final DigestTree live() {
        return live;
    }

    final boolean isStrong() {
        return isStrong;
    }

    /** The hash over dot, timestamp, key, content type and value. */
    protected abstract long contentHash(long number, long timestamp, EntryBlock content);
}
