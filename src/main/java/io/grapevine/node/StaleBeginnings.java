package io.grapevine.node;

import io.grapevine.base.Now;
import io.grapevine.base.ValueId;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.HybridClock;
import io.grapevine.crdt.OrMap;
import io.grapevine.replication.OutgoingWrites;
import io.grapevine.store.block.Key;
import java.util.List;

/**
 * Backdates the values that changes create on a stale node. Such a node may find a key missing only because it lacks a
 * put. The later beginning wins, so the new value has to begin before every put that the node can lack, but after the
 * values of the key that it has seen end, and after those that a removal will end when they arrive. Nodes of all
 * releases then rank it alike.
 *
 * <p>A fresh node must not backdate: it may have missed a put and a removal that were coalesced, and its value would
 * end with them.
 */
final class StaleBeginnings {

    /** Covers the time from the timestamp of a put to its acknowledgement, and until peers hear of this clock. */
    private static final long MARGIN_NANOS = 3_000_000_000L;
    /** Below the timestamps of all writes, and above those that the encoding of values reserves. */
    private static final long BEFORE_ALL_WRITES = 1L << 32;

    private record Reading(long timestamp, long nanos) {}

    private final OrMap map;
    private final OutgoingWrites writes;
    private final EndedValues endedValues;
    private final StalenessCheck staleness;

    /** The clock is read once in each margin, because no duration can be subtracted from one that may have jumped. */
    private Reading newer;

    private Reading older;
    /** This node has all acknowledged puts up to this reading. */
    private Reading complete;

    StaleBeginnings(NodeParts parts, StalenessCheck staleness, Now now) {
        this.map = parts.map;
        this.writes = parts.replication.writes();
        this.endedValues = parts.endedValues;
        this.staleness = staleness;
        newer = new Reading(BEFORE_ALL_WRITES, now.nanos());
        older = newer;
        complete = newer;
    }

    void onWakeup(Now now) {
        if (now.nanos() - newer.nanos >= MARGIN_NANOS && !isStale(now)) {
            older = newer;
            newer = new Reading(map.hlc().at(now), now.nanos());
        }
        // An idle node has no lease, and can miss puts without knowing it.
        if (complete.nanos != older.nanos && !staleness.forAnswers(now).isStale()) {
            complete = older;
        }
    }

    void onTtlShortened(Now now, Entry before, Entry entry) {
        if (isStale(now)) {
            ValueId value = map.values().idOf(entry);
            if (value.isExclusive() && value.isSameValue(map.values().idOf(before))) {
                endedValues.onTtlShortened(entry.keyHash(), value);
            }
        }
    }

    boolean isStale(Now now) {
        return staleness.staleForNanos(now) > 0;
    }

    /**
     * When the value begins that a change with this timestamp creates.
     *
     * @param endedUntil as in {@link ValueId}
     */
    long beginning(Now now, Key key, long timestamp, long endedUntil) {
        if (!isStale(now)) {
            return timestamp;
        }
        long ended = Math.max(endedUntil, writes.lastRemoval(key) - 1);
        long latest = ended;
        for (Entry tombstone : map.siblings(key, now.nanos())) {
            latest = Math.max(latest, map.values().idOf(tombstone).began());
        }
        List<ValueId> expired = map.typed().expiredIds(now, key);
        if (!expired.isEmpty() && expired.get(0).began() > latest) {
            if (canPrecede(key, expired.get(0), ended)) {
                return expired.get(0).began() - 1;
            }
            latest = expired.get(0).began();
        }
        return Math.min(timestamp, Math.max(earliest(now), latest + 1));
    }

    /** The same for a put that depends on what the stale node shows. A string is named by its timestamp alone. */
    long rankOfPut(Now now, Key key, long endedUntil) {
        long latest = Math.max(endedUntil, writes.lastRemoval(key));
        List<Entry> live = map.siblings(key, now.nanos());
        List<ValueId> expired = map.typed().expiredIds(now, key);
        if (!expired.isEmpty()) {
            long began = expired.get(0).began();
            // Only one string fits before the put. The edits of its writer rank by their dots.
            boolean isFree = expired.stream().allMatch(id -> id.began() == began)
                    && live.stream()
                            .allMatch(entry -> entry.timestamp() == began - 1
                                    && entry.origin().equals(map.self()));
            if (isFree && canPrecede(key, expired.get(0), latest)) {
                return began - 1;
            }
            latest = Math.max(latest, began);
        }
        for (Entry replaced : live) {
            // A put that keeps a TTL has to rank above that too, and leave a timestamp free for its own successor.
            long began = map.values().idOf(replaced).began();
            latest = Math.max(latest, Math.max(HybridClock.asFirstTtl(began), began + 1));
        }
        long rank = Math.max(earliest(now), latest + 1);
        // The string may become the first write of a counter, so it must not reuse the timestamp of a removed write.
        long removed = endedValues.removedUntil(key.hash(), rank, map.self().low());
        return Math.max(rank, removed + 1);
    }

    /**
     * A put has expired only here if another node has renewed it. Its successor then has to lose. But a peer that has
     * missed a shorter TTL would end the successor too, just before the put expires there.
     */
    private boolean canPrecede(Key key, ValueId expired, long ended) {
        return expired.isExclusive()
                && expired.began() - 1 > ended
                && !endedValues.wasTtlShortened(key.hash(), expired);
    }

    /** One step for each margin puts a value after its predecessors that this node has forgotten. */
    private long earliest(Now now) {
        return complete.timestamp + (now.nanos() - complete.nanos) / MARGIN_NANOS;
    }
}
