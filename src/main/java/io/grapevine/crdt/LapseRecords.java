package io.grapevine.crdt;

import io.grapevine.base.OpenAddressingIndex;
import io.grapevine.base.Origin;
import io.grapevine.base.ValueId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The key hash and the last touch of {@linkplain LapsedDots lapsed dots}. With the key hash, a write or removal ends the
 * dot. With the touch, a replica tells a renewed entry from a stale one. Past the limit, the oldest records are dropped.
 */
final class LapseRecords {

    /** The lowest limit. A record takes about 90 bytes. */
    static final int MIN_LIMIT = 16_384;
    /** The key hash of a record from a snapshot or a peer. */
    private static final long NO_KEY = 0;

    /** The touch timestamp that snapshots and messages report for an entry that expired without any touch. */
    private static final long NEVER_TOUCHED = 1;

    static final class Lapse implements ExpiredTouch {
        final Origin origin;
        final long number;
        final long keyHash;
        final long timestamp;
        final byte typeLetter;
        /** As in the {@link ValueId} of the entry. */
        long began;
        boolean isExclusive;
        long touch;
        @Nullable Lapse older;
        @Nullable Lapse newer;
        @Nullable Lapse olderOfKey;

        Lapse(Dot dot, long keyHash, long timestamp, byte typeLetter, long touch) {
            origin = dot.origin();
            number = dot.number();
            this.keyHash = keyHash;
            this.timestamp = timestamp;
            this.typeLetter = typeLetter;
            this.touch = touch;
        }

        @Override
        public Dot dot() {
            return new Dot(origin, number);
        }

        @Override
        public long touch() {
            return Math.max(NEVER_TOUCHED, touch);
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

    void add(Entry entry, ValueId id) {
        remove(entry.dot());
        Lapse lapse = new Lapse(entry.dot(), entry.keyHash(), entry.timestamp(), entry.typeLetter(), entry.touch());
        lapse.began = id.began();
        lapse.isExclusive = id.isExclusive();
        add(lapse);
    }

    private void add(Lapse lapse) {
        while (oldest != null && byDot.size() >= limit) {
            remove(oldest.dot());
        }
        if (lapse.keyHash != NO_KEY) {
            lapse.olderOfKey = byKeyHash.get(lapse.keyHash);
            byKeyHash.put(lapse);
        }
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

    /** Notes a touch of the dot whose TTL has run out. */
    void onExpiredTouch(Dot dot, long touch) {
        Lapse lapse = byDot.get(dot);
        if (lapse != null) {
            lapse.touch = Math.max(lapse.touch, touch);
        } else if (touch != 0) {
            add(new Lapse(dot, NO_KEY, 0, (byte) 0, touch));
        }
    }

    /** The records, oldest first. Drops those from a snapshot or a peer that are obsolete. */
    List<ExpiredTouch> touches(Predicate<Dot> isObsolete) {
        List<ExpiredTouch> touches = new ArrayList<>();
        for (Lapse lapse = oldest; lapse != null; lapse = lapse.newer) {
            if (lapse.keyHash == NO_KEY && isObsolete.test(lapse.dot())) {
                remove(lapse.dot());
            } else {
                touches.add(lapse);
            }
        }
        return touches;
    }

    /** The last {@linkplain Entry#touch touch} of the dot; -1 without a record. */
    long touch(Dot dot) {
        Lapse lapse = oldest == null ? null : byDot.get(dot);
        return lapse == null ? -1 : lapse.touch;
    }

    boolean has(long keyHash) {
        return byKeyHash.size() > 0 && byKeyHash.get(keyHash) != null;
    }

    List<Lapse> of(long keyHash) {
        List<Lapse> lapses = new ArrayList<>();
        for (Lapse lapse = byKeyHash.get(keyHash); lapse != null; lapse = lapse.olderOfKey) {
            lapses.add(lapse);
        }
        return lapses;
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
