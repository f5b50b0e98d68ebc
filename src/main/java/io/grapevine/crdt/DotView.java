package io.grapevine.crdt;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A replica by its dots: which were seen, which are live, and digests over ranges of them. Exchanges compare these with another replica's.
 *
 * <p>{@linkplain OrMap.State#EXPIRED Expired} dots count as live in all sets and digests, until they are dead. For the writing thread. Sets of numbers are copies.
 */
public final class DotView {

    private final OriginStates origins;

    DotView(OriginStates origins) {
        this.origins = origins;
    }

    public OrMap.State state(Dot dot) {
        return origins.state(dot);
    }

    /** The entry of the dot, which may have expired; null if the dot is unknown or dead. */
    public @Nullable Entry entry(Dot dot) {
        return origins.entry(dot);
    }

    /** The entries with the lowest numbers from {@code first} to {@code last}, both included, at most {@code limit}. */
    public List<Entry> entries(Origin origin, long first, long last, int limit) {
        List<Entry> entries = new ArrayList<>();
        origins.orEmpty(origin).visit(first, last, entry -> entries.add(entry) && entries.size() < limit);
        return entries;
    }

    /** See {@link OriginState#prefetch}. */
    long prefetch(Origin origin, long first, long last, int limit) {
        return origins.orEmpty(origin).prefetch(first, last, limit);
    }

    /** The origins of which at least one number was seen, in order. */
    public Collection<Origin> origins() {
        return Collections.unmodifiableSet(origins.all().keySet());
    }

    /** The known origins from {@code first} to {@code last}, both included. */
    public Collection<Origin> origins(Origin first, Origin last) {
        return Collections.unmodifiableSet(origins.all().subMap(first, true, last, true).navigableKeySet());
    }

    /** Whether the origin is known and none of its dots are live. */
    public boolean isArchived(Origin origin) {
        OriginState originState = origins.originState(origin);
        return originState != null && originState.live().count() == 0;
    }

    /** The origin's part of {@link OrMap#digest}, which is the sum of all parts; 0 for an unknown origin. */
    public long digestOf(Origin origin) {
        return origins.orEmpty(origin).digest();
    }

    /** The highest number seen of the origin; 0 for an unknown one. */
    public long highest(Origin origin) {
        return origins.highest(origin);
    }

    /** The digest of the numbers from {@code first} to {@code last}, both included; 0 if none were seen. */
    public long rangeDigest(Origin origin, long first, long last) {
        return origins.orEmpty(origin).digest(first, last);
    }

    /**
     * The digest of a range on a replica that has seen other numbers and lacks some entries, but has the rest as this
     * replica does.
     *
     * @param otherSeen the numbers of the range that it has seen
     * @param leftOut the numbers of the range that are live only here
     */
    public long rangeDigestAs(Origin origin, long first, long last, LongRangeSet otherSeen, LongRangeSet leftOut) {
        return origins.orEmpty(origin).digestAs(first, last, otherSeen, leftOut);
    }

    /**
     * A hash for each number, in order, over the content of its entry, its touch, and whether its deadline has passed.
     * It is 0 only for a number without an entry.
     */
    public long[] fingerprints(Now now, Origin origin, LongRangeSet numbers) {
        return origins.orEmpty(origin).fingerprints(now.nanos(), numbers);
    }

    /** Those of the given numbers that are {@linkplain OrMap.State#EXPIRED expired}. */
    public LongRangeSet expired(Origin origin, LongRangeSet numbers) {
        return origins.orEmpty(origin).expired(numbers);
    }

    /** All numbers seen of the origin. */
    public LongRangeSet seen(Origin origin) {
        return seen(origin, 1, Long.MAX_VALUE);
    }

    public LongRangeSet seen(Origin origin, long first, long last) {
        return origins.orEmpty(origin).seen().within(first, last);
    }

    /** Whether any number from {@code first} to {@code last}, both included, is live. Does not look at each entry. */
    public boolean hasLive(Origin origin, long first, long last) {
        return origins.orEmpty(origin).hasLive(first, last);
    }

    public LongRangeSet live(Origin origin, long first, long last) {
        return origins.orEmpty(origin).live(first, last);
    }

    /** The lowest {@code limit} live numbers from {@code first} to {@code last}, both included; fewer if there are not so many. */
    public LongRangeSet live(Origin origin, long first, long last, int limit) {
        return origins.orEmpty(origin).live(first, last, limit);
    }

    /** Whether all numbers from {@code first} to {@code last}, both included, are dead. Does not look at each number. */
    public boolean areDead(Origin origin, long first, long last) {
        OriginState originState = origins.orEmpty(origin);
        return originState.seen().contains(first, last) && !originState.hasLive(first, last);
    }

    public LongRangeSet dead(Origin origin, long first, long last) {
        return seen(origin, first, last).minus(live(origin, first, last));
    }
}
