package io.grapevine.crdt;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import io.grapevine.store.EntrySlots;
import io.grapevine.store.ExpiredSlots;
import io.grapevine.store.block.Key;
import java.util.List;

/**
 * The entries whose TTL has run out, and whose dots are not dead yet, because another replica may have renewed them
 * ("Expiry" in package-info.java). Clients do not see them, but the digest counts them as unchanged.
 *
 * <p>They wait in a queue until the other replicas have confirmed their expiry. If that takes too long or too much
 * memory, the oldest ones are {@linkplain RetainedVersions retained}, or their dots {@linkplain LapsedDots lapse}. So
 * neither limit can end a renewed entry. For the writing thread.
 */
final class ExpiredEntries {

    /** How long an expired entry waits in the queue. */
    static final long KEPT_NANOS = 15_000_000_000L;
    /** The queue may always take as much as this. */
    private static final long FREE_BYTES = 256 << 10;
    /** The queue may also take this part of what the live entries weigh. */
    private static final int SHARE = 8;

    private final OriginStates origins;
    private final EntrySlots<Entry> slots;
    private final ValueOrder values;
    private final ExpiredSlots<Entry> stored;
    private final RetainedVersions retained;
    private long queuedBytes;
    private long cacheBytes;

    ExpiredEntries(OriginStates origins, EntrySlots<Entry> slots, ValueOrder values) {
        this.origins = origins;
        this.slots = slots;
        this.values = values;
        stored = new ExpiredSlots<>(slots);
        retained = new RetainedVersions(origins, values, this::lapse);
    }

    /** See {@link MapExpiry#allowUnusedMemory}. */
    void allowUnusedMemory(long maxBytes) {
        cacheBytes = maxBytes;
    }

    /** Whether an entry is to be kept. Clients can touch values only, and none without elements. */
    boolean accepts(Entry entry) {
        return !entry.isLocal() && !entry.isEmptied() && entry.kind().isOfClients();
    }

    void add(Now now, Entry entry) {
        stored.add(entry, now.nanos());
        queuedBytes += entry.weightBytes();
    }

    /** Forgets an entry whose dot is about to die or to be renewed. The caller frees its slot. */
    void remove(Entry entry) {
        if (stored.remove(entry)) {
            queuedBytes -= entry.weightBytes();
        } else {
            retained.remove(entry);
        }
    }

    /** Frees an entry, and lets its dot lapse. */
    void lapse(Entry entry) {
        remove(entry);
        origins.lapsed().add(entry, values);
        slots.free(entry);
    }

    /** Moves an entry from the queue to the retained ones, unless it is there already. */
    void retain(Entry entry) {
        if (stored.dequeue(entry)) {
            queuedBytes -= entry.weightBytes();
            retained.add(entry);
        }
    }

    /** Takes at most {@code limit} entries out of the queue that are past its limits. Returns how many. */
    int trim(Now now, long liveBytes, int limit) {
        int done = 0;
        while (done < limit && (isOverLimit(liveBytes) || Deadlines.isDue(now.nanos(), nextNanos()))) {
            Entry oldest = stored.oldest();
            if (oldest == null) {
                break;
            } else if (origins.lapsed().isEnabled() && oldest.mayHavePredecessor()) {
                retain(oldest);
            } else {
                lapse(oldest);
            }
            done++;
        }
        return done;
    }

    boolean isOverLimit(long liveBytes) {
        long unusedBytes = cacheBytes - liveBytes - retained.bytes();
        return queuedBytes > Math.max(Math.max(FREE_BYTES, liveBytes / SHARE), unusedBytes);
    }

    /** When the oldest entry has waited long enough. */
    long nextNanos() {
        long oldestNanos = stored.oldestNanos();
        return oldestNanos == Deadlines.NEVER ? oldestNanos : oldestNanos + KEPT_NANOS;
    }

    /** Whether there are entries of a key with this hash. */
    boolean has(long keyHash) {
        return stored.has(keyHash);
    }

    /** The entries of a client's key. */
    List<Entry> of(Key key) {
        return stored.findAll(key.hash(), entry -> entry.isShownAs(key.bytes()));
    }

    ExpiredSlots<Entry> stored() {
        return stored;
    }

    RetainedVersions retained() {
        return retained;
    }
}
