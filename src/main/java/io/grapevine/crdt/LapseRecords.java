package io.grapevine.crdt;

import io.grapevine.base.OpenAddressingIndex;
import io.grapevine.base.Origin;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The key hash and the last touch of {@linkplain LapsedDots lapsed dots}. With the key hash, a write or removal ends the
 * dot. With the touch, a replica tells a renewed entry from a stale one. Past the limit, the oldest records are dropped.
 */
final class LapseRecords {

    /** The lowest limit. A record takes about 70 bytes. */
    static final int MIN_LIMIT = 16_384;

    private static final class Lapse {
        final Origin origin;
        final long number;
        final long keyHash;
        long touch;
        @Nullable Lapse older;
        @Nullable Lapse newer;
        @Nullable Lapse olderOfKey;

        Lapse(Entry entry) {
            origin = entry.origin();
            number = entry.number();
            keyHash = entry.keyHash();
            touch = entry.touch();
        }

        Dot dot() {
            return new Dot(origin, number);
        }
    }

    private final OpenAddressingIndex<Dot, Lapse> byDot = new OpenAddressingIndex<>(Lapse::dot);
    /** The newest record of each key. */
    private final OpenAddressingIndex<Long, Lapse> byKeyHash = new OpenAddressingIndex<>(lapse -> lapse.keyHash);
    private @Nullable Lapse oldest;
    private @Nullable Lapse newest;
    private long limit = MIN_LIMIT;

    void setLimit(long count) {
        limit = Math.max(MIN_LIMIT, count);
    }

    void add(Entry entry) {
        while (oldest != null && byDot.size() >= limit) {
            remove(oldest.dot());
        }
        Lapse lapse = new Lapse(entry);
        lapse.olderOfKey = byKeyHash.get(lapse.keyHash);
        byKeyHash.put(lapse);
        byDot.put(lapse);
        link(newest, lapse);
        link(lapse, null);
    }

    void remove(Dot dot) {
        Lapse lapse = byDot.remove(dot);
        if (lapse == null) {
            return;
        }
        link(lapse.older, lapse.newer);
        Lapse other = byKeyHash.get(lapse.keyHash);
        if (other != lapse) {
            for (; other != null; other = other.olderOfKey) {
                if (other.olderOfKey == lapse) {
                    other.olderOfKey = lapse.olderOfKey;
                    return;
                }
            }
        } else if (lapse.olderOfKey == null) {
            byKeyHash.removeValue(lapse);
        } else {
            byKeyHash.put(lapse.olderOfKey);
        }
    }

    /** Notes another touch of the dot whose TTL has run out. */
    void onExpiredTouch(Dot dot, long touch) {
        Lapse lapse = byDot.get(dot);
        if (lapse != null) {
            lapse.touch = Math.max(lapse.touch, touch);
        }
    }

    /** The last {@linkplain Entry#touch touch} of the dot; -1 without a record. */
    long touch(Dot dot) {
        Lapse lapse = byDot.get(dot);
        return lapse == null ? -1 : lapse.touch;
    }

    boolean has(long keyHash) {
        return byKeyHash.size() > 0 && byKeyHash.get(keyHash) != null;
    }

    List<Dot> of(long keyHash) {
        List<Dot> dots = new ArrayList<>();
        for (Lapse lapse = byKeyHash.get(keyHash); lapse != null; lapse = lapse.olderOfKey) {
            dots.add(lapse.dot());
        }
        return dots;
    }

    private void link(@Nullable Lapse older, @Nullable Lapse newer) {
        if (older == null) {
            oldest = newer;
        } else {
            older.newer = newer;
        }
        if (newer == null) {
            newest = older;
        } else {
            newer.older = older;
        }
    }
}
