package io.grapevine.node.increments;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.LongTable;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.protocol.SnapshotBlock.EntryTtl;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What increments have last said about dots after their entries were written: another TTL, or that they are unknown.
 * A later statement replaces an earlier one. Not thread-safe.
 */
final class LastStates {

    /** About what a TTL takes here. */
    static final int TTL_BYTES = 64;

    private static final int FIELDS = 3;
    private static final long MIX = 0x9e3779b97f4a7c15L;

    private static final class OfOrigin {
        /** The position of each number's TTL in {@link #ttls}, plus 1. */
        final LongTable positions = new LongTable();

        final RangeSet<Long> unknown = TreeRangeSet.create();
    }

    private final Map<Origin, OfOrigin> byOrigin = new TreeMap<>();
    /** Touch, creation and deadline of each TTL, side by side. A cache has too many for an object each. */
    private long[] ttls = new long[FIELDS];

    private int length;

    /** The dot has an entry again, which has its own TTL. */
    void onEntry(Dot dot) {
        OfOrigin states = byOrigin.get(dot.origin());
        if (states != null) {
            states.positions.remove(keyOf(dot));
            removeUnknown(states, dot.number(), dot.number());
        }
    }

    /** @param ttl with the time that was left at the moment of the snapshot, as if it had been set then */
    void onTtl(EntryTtl ttl) {
        Dot dot = ttl.dot();
        OfOrigin states = byOrigin.computeIfAbsent(dot.origin(), origin -> new OfOrigin());
        removeUnknown(states, dot.number(), dot.number());
        int at = (int) states.positions.get(keyOf(dot)) - 1;
        if (at < 0) {
            at = length;
            length += FIELDS;
            ttls = length > ttls.length ? Arrays.copyOf(ttls, length + length / 2) : ttls;
            states.positions.put(keyOf(dot), at + 1L);
        }
        ttls[at] = ttl.touch();
        ttls[at + 1] = ttl.creation();
        ttls[at + 2] = ttl.leftNanos();
    }

    void onUnknown(Origin origin, LongRangeSet numbers) {
        RangeSet<Long> unknown = byOrigin.computeIfAbsent(origin, same -> new OfOrigin()).unknown;
        numbers.forEachRange((first, last) -> unknown.add(Range.closedOpen(first, last + 1)));
    }

    /** Frees memory. The map itself knows the dead dots. */
    void onDead(Origin origin, LongRangeSet numbers) {
        OfOrigin states = byOrigin.get(origin);
        if (states != null) {
            numbers.forEachRange((first, last) -> removeUnknown(states, first, last));
        }
    }

    boolean isUnknown(Dot dot) {
        OfOrigin states = byOrigin.get(dot.origin());
        return states != null && !states.unknown.isEmpty() && states.unknown.contains(dot.number());
    }

    /** As it was given to {@link #onTtl}; null if the entry's own TTL holds. */
    @Nullable
    EntryTtl ttlOf(Dot dot) {
        OfOrigin states = byOrigin.get(dot.origin());
        int at = states == null ? -1 : (int) states.positions.get(keyOf(dot)) - 1;
        return at < 0 ? null : new EntryTtl(dot, ttls[at], ttls[at + 1], ttls[at + 2]);
    }

    private static void removeUnknown(OfOrigin states, long first, long last) {
        if (!states.unknown.isEmpty()) {
            states.unknown.remove(Range.closedOpen(first, last + 1));
        }
    }

    private static long keyOf(Dot dot) {
        return Long.reverseBytes(dot.number() * MIX);
    }
}
