package io.grapevine.crdt;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.OpenAddressingIndex;
import io.grapevine.base.Origin;
import io.grapevine.base.SingleWriterCounter;
import io.grapevine.store.EntrySlots;
import io.grapevine.store.block.EntryKind;
import io.grapevine.store.block.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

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
    /** What an entry takes here: a {@link Link}, its place in the index, and its number in a stage. */
    private static final int LINK_BYTES = 96;

    /** One of the entries whose keys have the same hash. */
    private record Link(long keyHash, Dot dot, @Nullable Link next) {

        @Nullable Link without(Dot removed) {
            return dot.equals(removed) ? next : new Link(keyHash, dot, Objects.requireNonNull(next).without(removed));
        }
    }

    private final OriginStates origins;
    private final EntrySlots<Entry> slots;
    private final RoundStages stages = new RoundStages();
    private final OpenAddressingIndex<Long, Link> byKeyHash = new OpenAddressingIndex<>(Link::keyHash);
    private final SingleWriterCounter bytes = new SingleWriterCounter();
    private final ValueOrder values;
    private volatile long maxBytes = Long.MAX_VALUE;
    private boolean evicts;
    private long evictedCount;

    RetainedVersions(OriginStates origins, EntrySlots<Entry> slots, ValueOrder values) {
        this.values = values;
        this.origins = origins;
        this.slots = slots;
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
     * @return how many entries were processed; fewer than {@code limit} if none are left
     */
    public int settle(LongPredicate isHeld, int limit) {
        return stages.settle(dot -> isHeld.test(firstWrite(entry(dot))), this::release, limit);
    }

    // ---- for the map

    /** Whether an entry may have replaced a version and kept its TTL. A value that merges does so with every write, even if it is touched afterwards. */
    static boolean mayHavePredecessor(Version entry, long touch) {
        boolean mayBeEdit = entry.kind() == EntryKind.TYPED || entry.creation() != 0;
        return mayBeEdit ? touch != 0 : Ttl.isInherited(entry.timestamp(), touch);
    }

    /** Takes over an expired entry, or lets it lapse if no replica can need it. */
    void addOrLapse(Entry expired) {
        if (!origins.lapsed().isEnabled() || !mayHavePredecessor(expired, expired.touch())) {
            lapse(expired);
            return;
        }
        stages.add(expired.dot());
        byKeyHash.put(new Link(expired.keyHash(), expired.dot(), byKeyHash.get(expired.keyHash())));
        bytes.add(expired.weightBytes() + LINK_BYTES);
    }

    /** Lets an expired entry lapse, whether or not it is retained yet. */
    void lapseEarly(Entry expired) {
        onEnded(expired);
        lapse(expired);
    }

    /** The dot of an expired entry has died, or is about to be renewed. */
    void onEnded(Entry expired) {
        if (bytes() > 0 && stages.remove(expired.dot())) {
            unlink(expired);
        }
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

    boolean has(long keyHash) {
        return byKeyHash.size() > 0 && byKeyHash.get(keyHash) != null;
    }

    /** The entries of a client's key. */
    List<Entry> of(Key key) {
        List<Entry> found = new ArrayList<>(0);
        for (Link link = byKeyHash.get(key.hash()); link != null; link = link.next) {
            Entry entry = entry(link.dot);
            if (entry.isShownAs(key.bytes())) {
                found.add(entry);
            }
        }
        return found;
    }

    // ---- steps

    /** A put that has kept a TTL counts from when that TTL was set. */
    private long firstWrite(Entry entry) {
        return Math.min(values.idOf(entry).firstCreated(), entry.touch());
    }

    private void release(Dot dot) {
        Entry entry = entry(dot);
        unlink(entry);
        lapse(entry);
    }

    private void lapse(Entry entry) {
        origins.lapsed().add(entry, values);
        slots.free(entry);
    }

    private void unlink(Entry entry) {
        Link rest = Objects.requireNonNull(byKeyHash.remove(entry.keyHash())).without(entry.dot());
        if (rest != null) {
            byKeyHash.put(rest);
        }
        bytes.add(-(entry.weightBytes() + LINK_BYTES));
    }

    private Entry entry(Dot dot) {
        return Objects.requireNonNull(origins.entry(dot), "a retained dot has no entry");
    }
}
