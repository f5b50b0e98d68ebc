package io.grapevine.crdt;

import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Counts removals by cause, and remembers the last one for a few thousand keys, to explain why a key is absent or what
 * it held before.
 *
 * <p>Holds at most {@value #PLACES} removals of about 60 bytes. Of two keys that share a place, it remembers the later
 * removal. One thread writes; reading is thread-safe.
 */
final class RemovalLog {

    /** The most removals that are remembered. */
    static final int PLACES = 4_096;

    private final long[] counts = new long[RemovalCause.values().length];
    private final ReplacedDots replaced = new ReplacedDots();
    private volatile @Nullable AtomicReferenceArray<@Nullable Place> last;

    /** The last removal of the key that is remembered; null if there is none. Thread-safe. */
    @Nullable Removal of(long keyHash) {
        AtomicReferenceArray<@Nullable Place> all = last;
        Place place = all == null ? null : all.getAcquire(placeOf(keyHash));
        return place == null ? null : place.read(keyHash);
    }

    /** Whether the last remembered removal of the key was by expiry. Thread-safe. */
    boolean hasExpired(long keyHash) {
        Removal end = of(keyHash);
        return end != null && end.cause() == RemovalCause.EXPIRED;
    }

    /** Records that an entry died, or was dead on arrival. */
    void died(Now now, long keyHash, @Nullable Dot dot, RemovalCause cause, @Nullable Dot by) {
        counts[cause.ordinal()]++;
        remember(keyHash, dot == null ? null : dot.origin(), dot == null ? 0 : dot.number(), cause, by == null ? null : by.origin(),
                by == null ? 0 : by.number(), now.nanos());
    }

    /** Records that an entry died because another one has taken its place. */
    void died(Now now, Entry entry, RemovalCause cause, Entry by) {
        counts[cause.ordinal()]++;
        remember(entry.keyHash(), entry.origin(), entry.number(), cause, by.origin(), by.number(), now.nanos());
    }

    /** Records that an entry was shed. */
    void forgotten(long nanos, Entry entry) {
        remember(entry.keyHash(), entry.origin(), entry.number(), null, null, 0, nanos);
    }

    /**
     * Reads the places where the ends of entries with these hashes will be noted, so that the processor has them in its cache.
     *
     * @return a number that depends on what was read
     */
    long look(long[] keyHashes) {
        AtomicReferenceArray<@Nullable Place> all = last;
        long read = 0;
        for (int i = 0; all != null && i < keyHashes.length; i++) {
            Place place = all.getPlain(placeOf(keyHashes[i]));
            read += place == null ? 0 : place.changes + place.nanos;
        }
        return read;
    }

    /** As {@link ReplacedDots#keyHashOf}. */
    long keyHashOfReplaced(Dot dot) {
        return replaced.keyHashOf(dot);
    }

    /** The number of entries that died for this cause. */
    long count(RemovalCause cause) {
        return counts[cause.ordinal()];
    }

    private void remember(long keyHash, @Nullable Origin origin, long number, @Nullable RemovalCause cause, @Nullable Origin byOrigin, long byNumber, long nanos) {
        if (origin != null && (cause == RemovalCause.OVERWRITTEN || cause == RemovalCause.OUTRANKED)) {
            replaced.add(origin, number, keyHash);
        }
        AtomicReferenceArray<@Nullable Place> all = last;
        if (all == null) {
            all = new AtomicReferenceArray<>(PLACES);
            last = all;
        }
        Place place = all.getPlain(placeOf(keyHash));
        if (place == null) {
            Place fresh = new Place();
            fresh.write(keyHash, origin, number, cause, byOrigin, byNumber, nanos);
            all.setRelease(placeOf(keyHash), fresh);
        } else {
            place.write(keyHash, origin, number, cause, byOrigin, byNumber, nanos);
        }
    }

    private static int placeOf(long keyHash) {
        return (int) keyHash & PLACES - 1;
    }

    /** The fields of a {@link Removal}. They are overwritten, because each overwriting put ends an entry, and a new object for each would keep the garbage collector busy. */
    private static final class Place {

        private static final VarHandle CHANGES;

        static {
            try {
                CHANGES = MethodHandles.lookup().findVarHandle(Place.class, "changes", int.class);
            } catch (ReflectiveOperationException e) {
                throw new ExceptionInInitializerError(e);
            }
        }

        /** Rises before and after each change, so it is odd during one. */
        private int changes;
        private long keyHash;
        private @Nullable Origin origin;
        private long number;
        private @Nullable RemovalCause cause;
        private @Nullable Origin byOrigin;
        private long byNumber;
        private long nanos;

        void write(long ofKey, @Nullable Origin of, long ofNumber, @Nullable RemovalCause why, @Nullable Origin by, long numberOfBy, long when) {
            int before = changes;
            CHANGES.setOpaque(this, before + 1);
            VarHandle.storeStoreFence();
            keyHash = ofKey;
            // Mostly all are the same as before, and the garbage collector takes note of each reference that is written.
            if (origin != of) {
                origin = of;
            }
            if (cause != why) {
                cause = why;
            }
            if (byOrigin != by) {
                byOrigin = by;
            }
            number = ofNumber;
            byNumber = numberOfBy;
            nanos = when;
            CHANGES.setRelease(this, before + 2);
        }

        /** The removal if it is one of this key. Null also if another one takes its place at this moment. */
        @Nullable Removal read(long wanted) {
            int before = (int) CHANGES.getAcquire(this);
            long ofKey = keyHash;
            Origin of = origin;
            long ofNumber = number;
            RemovalCause why = cause;
            Origin by = byOrigin;
            long numberOfBy = byNumber;
            long when = nanos;
            VarHandle.loadLoadFence();
            boolean isWhole = (before & 1) == 0 && (int) CHANGES.getOpaque(this) == before;
            return isWhole && ofKey == wanted ? new Removal(ofKey, dot(of, ofNumber), why, dot(by, numberOfBy), when) : null;
        }

        private static @Nullable Dot dot(@Nullable Origin origin, long number) {
            return origin == null ? null : new Dot(origin, number);
        }
    }
}
