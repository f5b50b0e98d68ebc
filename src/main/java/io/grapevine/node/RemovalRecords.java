package io.grapevine.node;

import io.grapevine.base.LongTable;
import io.grapevine.base.Now;

/**
 * A bounded table of timestamps, in which {@link EndedValues} keeps its rows.
 *
 * <p>A row is needed as long as some node may hold the value without knowing of its removal. While all members are connected, that is a matter of seconds, so recent rows are
 * forgotten after a minute or two. A member that is lost may return at any time, but it can hold only values that existed when it was lost. So the rows of those values are kept
 * without a time limit. Their number is bounded by the size of the map at that moment, however many values come and go afterwards.
 */
final class RemovalRecords {

    /** Recent rows are kept at least this long, unless they fill their generation. That is longer than it takes to declare a member dead. */
    private static final long RECENT_NANOS = 60_000_000_000L;
    /** Each of the two generations of recent rows takes at most this part of {@code cache.maxBytes}, and each of the retained ones that part. Past it, the older one is dropped. */
    private static final int RECENT_SHARE = 64;
    private static final int RETAINED_SHARE = 12;
    private static final long LEAST_BYTES = 64 << 10;
    /** Tables are rehashed in one step, which has to stay short. */
    private static final long MOST_RECENT_BYTES = 4 << 20;
    private static final long MOST_RETAINED_BYTES = 32 << 20;

    private final Generations recent;
    private final Generations retained;
    private long rotatedNanos;
    /** Whether the retained rows have aged ever since then. */
    private boolean wasAging;

    /** @param maxBytes of which the tables take their shares */
    RemovalRecords(long maxBytes, Now now) {
        recent = new Generations(Math.min(MOST_RECENT_BYTES, maxBytes / RECENT_SHARE));
        retained = new Generations(Math.min(MOST_RETAINED_BYTES, maxBytes / RETAINED_SHARE));
        rotatedNanos = now.nanos();
    }

    /** Raises the timestamp of a row. */
    void put(long id, long timestamp, boolean isRetained) {
        if (timestamp > 0) {
            (isRetained ? retained : recent).put(id, timestamp);
        }
    }

    void retainRecent() {
        recent.moveTo(retained);
    }

    /**
     * Forgets the recent rows that are old enough.
     *
     * @param agesRetained whether the retained rows age too
     */
    void forget(Now now, boolean agesRetained) {
        if (now.nanos() - rotatedNanos >= RECENT_NANOS) {
            rotatedNanos = now.nanos();
            recent.rotate();
            if (agesRetained && wasAging) {
                retained.rotate();
            }
            wasAging = true;
        }
        wasAging &= agesRetained;
    }

    boolean isEmpty() {
        return recent.isEmpty() && retained.isEmpty();
    }

    /** The timestamp of a row; 0 if there is none. */
    long get(long id) {
        return Math.max(recent.get(id), retained.get(id));
    }

    /** Two tables, of which the older one is dropped as a whole. */
    private static final class Generations {

        private final int maxRows;
        private LongTable current = new LongTable();
        private LongTable previous = new LongTable();

        Generations(long bytesOfEach) {
            maxRows = LongTable.rowsIn(Math.max(LEAST_BYTES, bytesOfEach));
        }

        boolean isEmpty() {
            return current.size() == 0 && previous.size() == 0;
        }

        long get(long id) {
            return Math.max(current.get(id), previous.get(id));
        }

        void put(long id, long last) {
            long known = current.get(id);
            if (known == LongTable.ABSENT && current.size() == maxRows) {
                rotate();
            }
            current.put(id, Math.max(known, last));
        }

        void rotate() {
            previous = current;
            current = new LongTable();
        }

        void moveTo(Generations other) {
            for (int generation = 0; generation < 2; generation++) {
                // An odd stride visits all slots. In the order of slots, the rows would pile up in one part of a table that is still small.
                int mask = previous.slotCount() - 1;
                for (int i = 0; i <= mask; i++) {
                    int slot = i * 0x9e3779b9 & mask;
                    if (previous.valueAt(slot) != LongTable.ABSENT) {
                        other.put(previous.keyAt(slot), previous.valueAt(slot));
                    }
                }
                rotate();
            }
        }
    }
}
