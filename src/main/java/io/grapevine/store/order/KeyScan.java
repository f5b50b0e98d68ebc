package io.grapevine.store.order;

import io.grapevine.store.StoredEntry;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Scans the entries that this node shows, in the order of their keys' hashes, slice by slice.
 *
 * <p>The map may change between slices. A key that is shown throughout is visited, and no key is visited twice. Entries
 * are expired or not as of the map's last change. For the writing thread.
 */
public final class KeyScan<E extends StoredEntry> {

    /** The bits of a hash that a cursor leaves out. It then has 53 bits, which programs in JavaScript can hold as a number, too. */
    private static final int CURSOR_SHIFT = 11;

    private static final long BELOW_CURSOR = (1L << CURSOR_SHIFT) - 1;

    /** The highest cursor. */
    public static final long MAX_CURSOR = -1L >>> CURSOR_SHIFT;

    /** In the place of a database: entries of all of them. */
    public static final int ALL_DATABASES = -1;

    private final Listing<E> shown;
    private final @Nullable Candidates candidates;
    private long position;
    private boolean done;

    /**
     * @param candidates null to look at all entries
     * @param cursor 0, or what {@link #cursor} returned to an earlier scan, also on another node of the cluster
     */
    public KeyScan(Listing<E> shown, @Nullable Candidates candidates, long cursor) {
        this.shown = shown;
        this.candidates = candidates;
        this.position = cursor << CURSOR_SHIFT;
    }

    /**
     * Does a part of the work that saves this scan from looking at all entries. Who does not call this finds the same entries, if later.
     *
     * @return whether nothing is left to prepare
     */
    public boolean prepare(int maxEntries) {
        return candidates == null || candidates.prepare(maxEntries);
    }

    /**
     * Visits the next entries.
     *
     * @param maxEntries the most entries to look at, with or without the prefix
     * @return false when the scan is complete
     */
    public boolean next(int maxEntries, Consumer<E> visitor) {
        if (done) {
            return false;
        }
        long from = position;
        if (candidates == null || !candidates.isUsable()) {
            shown.lookAhead(position, maxEntries);
        }
        int left = maxEntries;
        while (!done && left > 0) {
            left -= candidates != null && candidates.isUsable() ? visitCandidate(candidates, visitor) : visitFirst(visitor);
        }
        visitRemoved(from, visitor);
        return !done;
    }

    /**
     * Returns the cursor from which another scan can continue; 0 if this one is complete.
     *
     * @param visitor gets the entries that the other scan would miss, because they share a cursor with the last one visited; nearly always none
     */
    public long cursor(Consumer<E> visitor) {
        if (done) {
            return 0;
        }
        long from = position;
        while (!done && (position & BELOW_CURSOR) != 0) {
            long end = position | BELOW_CURSOR;
            OptionalLong first = shown.firstHashAtOrAfter(position);
            if (first.isEmpty()) {
                done = true;
            } else if (Long.compareUnsigned(first.getAsLong(), end) > 0) {
                moveTo(end + 1);
            } else {
                visitFirst(visitor);
            }
        }
        visitRemoved(from, visitor);
        return done ? 0 : position >>> CURSOR_SHIFT;
    }

    /** Whether a scan from one cursor to the next has passed a key's hash. The second cursor is 0 at the end. */
    public static boolean isBetween(long from, long to, long keyHash) {
        long cursor = keyHash >>> CURSOR_SHIFT;
        return cursor >= from && (to == 0 || cursor < to);
    }

    /** Visits the {@linkplain Listing#visitRemoved keys that the index lacks}, from a hash up to the position. */
    private void visitRemoved(long from, Consumer<E> visitor) {
        shown.visitRemoved(entry -> {
            if (Long.compareUnsigned(entry.keyHash(), from) >= 0 && (done || Long.compareUnsigned(entry.keyHash(), position) < 0)) {
                visitor.accept(entry);
            }
        });
    }

    /** Visits the entries with the next hash that any entry has. Returns how many it looked at. */
    private int visitFirst(Consumer<E> visitor) {
        OptionalLong first = shown.firstHashAtOrAfter(position);
        if (first.isEmpty()) {
            done = true;
            return 0;
        }
        long hash = first.getAsLong();
        int looked = shown.visit(hash, visitor);
        moveTo(hash + 1);
        return looked;
    }

    /** Visits the entries with the next hash that is a candidate. Returns how many it looked at, at least 1. */
    private int visitCandidate(Candidates among, Consumer<E> visitor) {
        if (!among.find(position)) {
            done = true;
            return 1;
        }
        long lowest = HashHalves.lowest(among.half());
        int looked = shown.visitHalf(Long.compareUnsigned(lowest, position) < 0 ? position : lowest, visitor);
        moveTo(HashHalves.lowest(among.half() + 1));
        return Math.max(1, looked);
    }

    /** Continues at a hash; there is none behind the highest. */
    private void moveTo(long hash) {
        position = hash;
        done = hash == 0;
    }
}
