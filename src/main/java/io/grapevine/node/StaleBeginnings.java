package io.grapevine.node;

import io.grapevine.base.Now;
import io.grapevine.base.ValueId;
import io.grapevine.base.WriteTimeline;
import io.grapevine.crdt.Beginning;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.HybridClock;
import io.grapevine.crdt.OrMap;
import io.grapevine.replication.OutgoingWrites;
import io.grapevine.store.block.Key;
import java.util.List;

/**
 * Decides the {@link Beginning} of each value that depends on what this node shows: that of a change which finds its
 * key missing, and that of a conditional put.
 *
 * <p>A stale node may show that only because it lacks a put. The later beginning wins, so it backdates the new value to
 * before every put that it can lack, but after the values of the key that it has seen end. Nodes of all releases then
 * rank it alike. The value also records its real creation, so that earlier removals leave it alone.
 */
final class StaleBeginnings {

    /** Below the timestamps of all writes, and above those that the encoding of values reserves. */
    private static final long BEFORE_ALL_WRITES = 1L << 32;

    private record Reading(long timestamp, long nanos, long shedCount) {}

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
        // The first reading is due as soon as the node is fresh.
        newer = new Reading(BEFORE_ALL_WRITES, now.nanos() - WriteTimeline.BACKDATE_MARGIN_NANOS, 0);
        older = newer;
        complete = newer;
    }

    void onWakeup(Now now) {
        if (now.nanos() - newer.nanos >= WriteTimeline.BACKDATE_MARGIN_NANOS && !isStale(now)) {
            older = newer;
            newer = new Reading(map.hlc().at(now), now.nanos(), map.counts().shed());
        }
        // An idle node has no lease, and can miss puts without knowing it.
        if (complete.nanos != older.nanos && !staleness.forAnswers(now).isStale()) {
            complete = older;
            if (complete.shedCount == map.counts().shed()) {
                map.eviction().onShedValuesFetched();
            }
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
     * For the value that a change with this timestamp creates.
     *
     * @param endedUntil as in {@link ValueId}
     */
    Beginning ofChange(Now now, Key key, long timestamp, long endedUntil) {
        long rank = isStale(now) ? Math.min(timestamp, rank(now, key, lastEnd(key, endedUntil), false)) : timestamp;
        return new Beginning(rank, timestamp);
    }

    /**
     * For a conditional put at a stale node. If it has found a value, it is an edit, and takes over that creation.
     *
     * @param isDocument whether it replaces the root of a document, whose versions also rank by their real timestamps
     */
    Beginning ofPut(Now now, Key key, boolean hasFoundValue, boolean isDocument) {
        List<Entry> shown = hasFoundValue ? map.values().current(map.siblings(key, now.nanos())) : List.of();
        List<ValueId> found = shown.stream().map(map.values()::idOf).toList();
        long lastEnd = lastEnd(key, endedValues.endedUntil(key.hash()));
        // While a node catches up, the record of a removal can arrive before the end of the value that it has removed.
        boolean isRemoved = !found.isEmpty()
                && found.stream().allMatch(value -> value.isExclusive() && value.existsSince() < lastEnd);
        long rank = rank(now, key, isRemoved ? 0 : lastEnd, !(isDocument && hasFoundValue));
        map.hlc().observe(rank);
        long creation = shown.stream()
                .mapToLong(entry -> creationOf(entry, lastEnd))
                .max()
                .orElseGet(() -> map.hlc().tick(now));
        return new Beginning(rank, creation);
    }

    /** Elements can outlive the removal of their collection, so a put that replaces them dates from after it. */
    private long creationOf(Entry found, long lastEnd) {
        long created = map.values().idOf(found).created();
        boolean isCollection = TypedCopies.typeOf(found).isCollection();
        return isCollection ? Math.max(Math.max(created, found.timestamp()), lastEnd + 1) : created;
    }

    private long lastEnd(Key key, long endedUntil) {
        return Math.max(endedUntil, writes.lastRemoval(key));
    }

    private long rank(Now now, Key key, long lastEnd, boolean needsOwnRank) {
        long latest = lastEnd;
        List<Entry> live = map.siblings(key, now.nanos());
        List<ValueId> expired = map.typed().expiredIds(now, key);
        if (!expired.isEmpty()) {
            if (canPrecede(key, expired.get(0), latest) && hasRoomBefore(expired, live, needsOwnRank)) {
                return expired.get(0).began() - 1;
            }
            latest = Math.max(latest, expired.get(0).began());
        }
        // After a restart, only this record tells of a value that has expired here and still lives on the peers.
        latest = Math.max(latest, endedValues.lastShortened(key.hash()));
        for (Entry replaced : live) {
            // A put that keeps a TTL has to rank above that too, and leave a timestamp free for its own successor.
            long began = map.values().idOf(replaced).began();
            latest = Math.max(latest, Math.max(HybridClock.asFirstTtl(began), began + 1));
        }
        long rank = Math.max(earliest(now), latest + 1);
        // A string may become the first write of a counter, so it must not reuse the timestamp of a removed write.
        long removed = endedValues.removedUntil(key.hash(), rank, map.self().low());
        return needsOwnRank ? Math.max(rank, removed + 1) : rank;
    }

    /** A string is named by its rank, so only one fits before the expired put. Its writer's edits rank by dot. */
    private boolean hasRoomBefore(List<ValueId> expired, List<Entry> live, boolean needsOwnRank) {
        long began = expired.get(0).began();
        if (!needsOwnRank) {
            return live.stream().allMatch(entry -> map.values().idOf(entry).began() < began);
        }
        return expired.stream().allMatch(id -> id.began() == began)
                && live.stream()
                        .allMatch(entry ->
                                entry.timestamp() == began - 1 && entry.origin().equals(map.self()));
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
        long beforeMissed = complete.timestamp + (now.nanos() - complete.nanos) / WriteTimeline.BACKDATE_MARGIN_NANOS;
        // A shed value may itself be backdated to before all writes.
        long beforeShed = Math.max(BEFORE_ALL_WRITES / 2, map.eviction().lowestShedRank() - 2);
        return Math.min(beforeMissed, beforeShed);
    }
}
