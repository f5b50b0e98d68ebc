package io.grapevine.crdt;

import io.grapevine.base.KeyedHash;
import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.base.SingleWriterCounter;
import io.grapevine.store.EntrySlots;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The states of all origins in a replica, and their digest: the sum of the origins' digests.
 *
 * <p>An origin is listed only while at least one of its numbers is seen, so that replicas in equal states list the same
 * origins. Reading the digest is thread-safe.
 */
final class OriginStates {

    private final KeyedHash hash;
    private final EntrySlots<Entry> slots;
    private final OriginState empty;
    private final TreeMap<Origin, OriginState> originStates = new TreeMap<>();
    /** The one that was changed last, mostly that of this node's own writes. */
    private @Nullable OriginState latest;
    private final SingleWriterCounter digest = new SingleWriterCounter();
    private final SingleWriterCounter seenCount = new SingleWriterCounter();
    private final LapsedDots lapsed = new LapsedDots(this);
    private final ChangeTracker changes = new ChangeTracker();

    OriginStates(KeyedHash hash, EntrySlots<Entry> slots) {
        this.hash = hash;
        this.slots = slots;
        empty = new OriginState(new Origin(0, 0), hash, slots);
    }

    LapsedDots lapsed() {
        return lapsed;
    }

    ChangeTracker changes() {
        return changes;
    }

    long digest() {
        return digest.get();
    }

    /** The number of dots seen, modulo 2^63: the sum may overflow, because a peer can report any number of dead dots. Thread-safe. */
    long seenCount() {
        // Nodes compare this count to estimate lag, so it should not dip between the lapse of a dot and its death.
        return (seenCount.get() + lapsed.unheldCount()) & Long.MAX_VALUE;
    }

    TreeMap<Origin, OriginState> all() {
        return originStates;
    }

    @Nullable OriginState originState(Origin origin) {
        OriginState last = latest;
        return last != null && last.origin().equals(origin) ? last : originStates.get(origin);
    }

    /** The state of an origin, only to be read: all unknown origins share an empty one. */
    OriginState orEmpty(Origin origin) {
        return Objects.requireNonNullElse(originState(origin), empty);
    }

    Map.@Nullable Entry<Origin, OriginState> atOrAfter(Origin origin) {
        return originStates.ceilingEntry(origin);
    }

    @Nullable Entry entry(Dot dot) {
        return orEmpty(dot.origin()).entry(dot.number());
    }

    OrMap.State state(Dot dot) {
        return orEmpty(dot.origin()).state(dot.number());
    }

    long highest(Origin origin) {
        OriginState originState = originState(origin);
        return originState == null ? 0 : originState.seen().highest();
    }

    OriginState markSeen(Dot dot) {
        return markSeen(dot.origin(), dot.number(), dot.number());
    }

    /** Marks numbers as seen: unknown ones become dead. */
    OriginState markSeen(Origin origin, long first, long last) {
        lapsed.onSeen(origin, first, last);
        changes.onSeen(origin, first, last);
        OriginState originState = originStateOf(origin);
        long before = originState.digest();
        seenCount.add(originState.markSeen(first, last));
        digest.add(originState.digest() - before);
        return originState;
    }

    /** Like {@link #markSeen(Origin, long, long)}, for a set of numbers. Returns how many were unknown. */
    long markSeen(Origin origin, LongRangeSet numbers) {
        numbers.forEachRange((first, last) -> lapsed.onSeen(origin, first, last));
        OriginState originState = originStateOf(origin);
        long before = originState.digest();
        long news = originState.markSeen(numbers);
        if (news > 0) {
            numbers.forEachRange((first, last) -> changes.onSeen(origin, first, last));
        }
        seenCount.add(news);
        digest.add(originState.digest() - before);
        return news;
    }

    private OriginState originStateOf(Origin origin) {
        OriginState originState = originState(origin);
        if (originState == null) {
            originState = new OriginState(origin, hash, slots);
            originStates.put(origin, originState);
        }
        latest = originState;
        return originState;
    }

    /** Makes a seen number live. */
    void markLive(Entry entry) {
        OriginState originState = entry.originState();
        long before = originState.digest();
        originState.markLive(entry);
        changes.onLive(entry);
        digest.add(originState.digest() - before);
    }

    /** Makes a live number dead. */
    void markDead(Entry entry) {
        OriginState originState = entry.originState();
        long before = originState.digest();
        originState.markDead(entry);
        changes.onDead(entry);
        digest.add(originState.digest() - before);
    }

    /** Makes a live number unknown. */
    void markUnknown(Entry entry) {
        changes.onTtlChanged(entry.dot());
        markUnknown(entry.originState(), originState -> originState.markUnknown(entry));
    }

    /** Makes a dead dot unknown. */
    void markUnknown(Dot dot) {
        changes.interrupt();
        markUnknown(originStateOf(dot.origin()), originState -> originState.markUnseen(dot.number()));
    }

    private void markUnknown(OriginState originState, Consumer<OriginState> change) {
        long before = originState.digest();
        change.accept(originState);
        seenCount.add(-1);
        digest.add(originState.digest() - before);
        if (originState.seen().isEmpty()) {
            originStates.remove(originState.origin());
            latest = null;
        }
    }
}
