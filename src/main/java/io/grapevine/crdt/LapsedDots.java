package io.grapevine.crdt;

import io.grapevine.base.Origin;
import java.util.List;
import java.util.function.Predicate;

/**
 * The dots whose entries have expired on this replica and were freed, but may have been renewed on another
 * (docs/CONCEPTS.md, "Expiry").
 *
 * <p>A lapsed dot is unknown, not dead: it ends nothing on other replicas, and anti-entropy repair fetches the entry from
 * any that still has it. A dot leaves this set when it is seen again, live or dead. If it stays in the set for a whole
 * round of exchanges with all other replicas, none has the entry, and the dot dies. That closes its gap in the seen
 * numbers. For the writing thread.
 */
public final class LapsedDots {

    /** Lapsed since the current round began. */
    private static final int WAITING = 0;
    /** Lapsed before the current round began. */
    private static final int CHECKED = 1;
    /** A replica outside the rounds may have these. */
    private static final int HELD = 2;
    /** Held before the current round, and to be judged again. */
    private static final int RECHECKED = 3;

    private final OriginStates origins;
    private final DotRanges[] stages = {new DotRanges(), new DotRanges(), new DotRanges(), new DotRanges()};
    private final LapseRecords records = new LapseRecords();
    private final SingleWriterCounter unheldCount = new SingleWriterCounter();
    private long count;
    private boolean isEnabled;

    LapsedDots(OriginStates origins) {
        this.origins = origins;
    }

    /** Sets whether expired dots lapse. Otherwise, and at first, they die, which is right if no other replica exists. */
    public void setEnabled(boolean enabled) {
        isEnabled = enabled;
    }

    /** Sets for how many dots the key and the last touch are remembered. */
    public void limitRecords(long limit) {
        records.setLimit(limit);
    }

    // ---- touches, which have to outlive this process

    /** The last touches of expired entries whose dots are unknown, for a snapshot or a new peer. */
    public List<ExpiredTouch> touches() {
        return records.touches(dot -> !isEnabled || origins.state(dot) != OrMap.State.UNKNOWN);
    }

    /**
     * Takes over one of the {@link #touches} of an earlier run or a peer. The dot does not join the rounds, because this replica
     * does not know who may have renewed it.
     */
    public void adoptTouch(Dot dot, long touch) {
        if (origins.state(dot) == OrMap.State.UNKNOWN) {
            records.onExpiredTouch(dot, touch);
        }
    }

    // ---- rounds

    /** Whether dots have lapsed since the last round began. */
    public boolean awaitsRound() {
        return stages[WAITING].size() > 0;
    }

    /**
     * Begins a round. The previous one must be {@linkplain #settle settled}.
     *
     * @param rechecksHeld whether the round also covers the dots that earlier rounds have held
     */
    public void beginRound(boolean rechecksHeld) {
        swap(WAITING, CHECKED);
        if (rechecksHeld) {
            swap(HELD, RECHECKED);
        }
    }

    /**
     * Marks dots of a completed round dead.
     *
     * @param isHeld selects the dots that stay lapsed, because a replica outside the round may have them
     * @return how many dots were processed; fewer than {@code limit} if none are left
     */
    public int settle(Predicate<Dot> isHeld, int limit) {
        int done = 0;
        for (; done < limit && stages[CHECKED].size() + stages[RECHECKED].size() > 0; done++) {
            int stage = stages[CHECKED].size() > 0 ? CHECKED : RECHECKED;
            Dot dot = stages[stage].last();
            if (isHeld.test(dot)) {
                take(stage, dot);
                stages[HELD].add(dot);
            } else {
                forget(stage, dot);
                origins.markSeen(dot.origin(), dot.number(), dot.number());
            }
        }
        return done;
    }

    // ---- state

    public long count() {
        return count;
    }

    public boolean contains(Dot dot) {
        for (int stage = 0; count > 0 && stage < stages.length; stage++) {
            if (stages[stage].contains(dot)) {
                return true;
            }
        }
        return false;
    }

    /** The given numbers of an origin, without the lapsed ones. */
    public LongRangeSet exclude(Origin origin, LongRangeSet numbers) {
        LongRangeSet rest = numbers;
        for (DotRanges stage : stages) {
            rest = rest.isEmpty() ? rest : rest.minus(stage.within(origin, rest.first(0), rest.highest()));
        }
        return rest;
    }

    /** The highest number of an origin that is seen or lapsed. */
    public long highestEverSeen(Origin origin) {
        long highest = origins.highest(origin);
        for (DotRanges stage : stages) {
            highest = Math.max(highest, stage.highest(origin));
        }
        return highest;
    }

    // ---- for the map

    /** The dots that no round has judged yet. Thread-safe. */
    long unheldCount() {
        return unheldCount.get();
    }

    LapseRecords records() {
        return records;
    }

    /** Takes the dot from an expired entry that is about to be freed. */
    void add(Entry expired) {
        if (!isEnabled) {
            origins.markDead(expired);
            return;
        }
        origins.markUnknown(expired);
        stages[WAITING].add(expired.dot());
        records.add(expired);
        unheldCount.add(1);
        count++;
    }

    /** The numbers from {@code first} to {@code last}, both included, are no longer unknown. */
    void onSeen(Origin origin, long first, long last) {
        for (int i = 0; count > 0 && i < stages.length; i++) {
            int stage = i;
            if (first <= stages[stage].highest(origin)) {
                stages[stage].within(origin, first, last).forEach(number -> forget(stage, new Dot(origin, number)));
            }
        }
    }

    private void forget(int stage, Dot dot) {
        take(stage, dot);
        records.remove(dot);
        count--;
    }

    private void take(int stage, Dot dot) {
        stages[stage].remove(dot);
        unheldCount.add(stage < HELD ? -1 : 0);
    }

    private void swap(int one, int other) {
        DotRanges first = stages[one];
        stages[one] = stages[other];
        stages[other] = first;
    }
}
