package io.grapevine.crdt;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.base.SingleWriterCounter;
import io.grapevine.store.block.EntryKind;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Expired entries that stay hidden in their slots, because they took their TTL from a version that another replica may have renewed
 * ("Expiry" in package-info.java).
 *
 * <p>The dot of that version is dead here, and would end it there. But no replica applies a dead dot before it has the entries that
 * replaced it, so the successor arrives first and gets the renewed TTL. It is needed whole: nothing else knows which elements its write
 * has removed. An entry {@linkplain LapsedDots lapses} once every replica that may have a predecessor has had it.
 *
 * <p>For the writing thread, except where noted.
 */
public final class RetainedVersions {

    /** These entries may take this part of {@code cache.maxBytes} in addition to what the live ones leave free. */
    private static final int RESERVED_SHARE = 8;
    /** What an entry takes here: its number in a stage. */
    private static final int STAGE_BYTES = 32;

    private final OriginStates origins;
    private final RoundStages stages = new RoundStages();
    private final Consumer<Entry> lapse;
    private final SingleWriterCounter bytes = new SingleWriterCounter();
    private final ValueOrder values;
    private volatile long maxBytes = Long.MAX_VALUE;
    private boolean evicts;
    private long evictedCount;

    /** @param lapse frees an entry, and lets its dot lapse */
    RetainedVersions(OriginStates origins, ValueOrder values, Consumer<Entry> lapse) {
        this.values = values;
        this.origins = origins;
        this.lapse = lapse;
    }

    /**
     * @param cacheBytes {@code cache.maxBytes}
     * @param mayEvict whether entries are evicted when the live ones need their memory; otherwise the caller has to refuse writes
     */
    public void setLimit(long cacheBytes, boolean mayEvict) {
        maxBytes = cacheBytes;
        evicts = mayEvict;
    }

    /** The memory that the entries take. Thread-safe. */
    public long bytes() {
        return bytes.get();
    }

    /** The part of {@link #bytes} that counts towards {@code cache.maxBytes}. Thread-safe. */
    public long chargedBytes() {
        return Math.max(0, bytes() - maxBytes / RESERVED_SHARE);
    }

    /** How many entries were evicted. */
    public long evictedCount() {
        return evictedCount;
    }

    // ---- rounds

    /** As {@link RoundStages#awaitsRound}. */
    public boolean awaitsRound() {
        return stages.awaitsRound();
    }

    /** As {@link RoundStages#beginRound}. */
    public void beginRound(boolean rechecksHeld) {
        stages.beginRound(rechecksHeld);
    }

    /** A peer does not have these dots yet, so the current round does not release them. */
    public void onMissingAtPeer(Origin origin, LongRangeSet numbers) {
        if (bytes() > 0) {
            stages.postpone(origin, numbers);
        }
    }

    /**
     * Releases the entries of a completed round.
     *
     * @param isHeld tells by the timestamp of a value's first write whether a replica outside the round may have a version of it
     * @param released gets the dots that have lapsed
     * @return how many entries were processed; fewer than {@code limit} if none are left
     */
    public int settle(LongPredicate isHeld, Consumer<Dot> released, int limit) {
        Consumer<Dot> release = this::release;
        return stages.settle(dot -> isHeld.test(firstWrite(entry(dot))), release.andThen(released), limit);
    }

    // ---- for the map

    /** Whether an entry may have replaced a version and kept its TTL. A value that merges does so with every write, even if it is touched afterwards. */
    static boolean mayHavePredecessor(Version entry, long touch) {
        boolean mayBeEdit = entry.kind() == EntryKind.TYPED || entry.creation() != 0;
        return mayBeEdit ? touch != 0 : Ttl.isInherited(entry.timestamp(), touch);
    }

    void add(Entry expired) {
        stages.add(expired.dot());
        bytes.add(expired.weightBytes() + STAGE_BYTES);
    }

    /** The dot of an expired entry has died, or is about to be renewed or to lapse. */
    void remove(Entry expired) {
        if (bytes() > 0 && stages.remove(expired.dot())) {
            bytes.add(-(expired.weightBytes() + STAGE_BYTES));
        }
    }

    boolean contains(Dot dot) {
        return stages.contains(dot);
    }

    boolean mustEvict(long liveBytes) {
        return evicts && chargedBytes() > Math.max(0, maxBytes - liveBytes);
    }

    /** Evicts up to {@code limit} entries whose memory the live ones need. */
    void evict(long liveBytes, int limit) {
        for (int i = 0; i < limit && mustEvict(liveBytes); i++) {
            Dot dot = stages.oldest();
            stages.remove(dot);
            release(dot);
            evictedCount++;
        }
    }

    /** A put that has kept a TTL counts from when that TTL was set. */
    long firstWrite(Entry entry) {
        return Math.min(values.idOf(entry).firstCreated(), entry.touch());
    }

    // ---- steps

    /** @param dot one that has just left its stage */
    private void release(Dot dot) {
        Entry entry = entry(dot);
        bytes.add(-(entry.weightBytes() + STAGE_BYTES));
        lapse.accept(entry);
    }

    private Entry entry(Dot dot) {
        return Objects.requireNonNull(origins.entry(dot), "a retained dot has no entry");
    }
}
