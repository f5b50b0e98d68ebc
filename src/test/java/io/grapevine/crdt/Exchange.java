package io.grapevine.crdt;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Origin;
import io.grapevine.store.block.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * One replica learning from another by an exchange, message by message (docs/CONCEPTS.md, "Anti-entropy repair"): first the
 * origins that differ, then their ranges, each read at one moment, then the entries, and last the dead dots. Both
 * replicas may change between two messages.
 */
final class Exchange implements Talk {

    private record Range(Origin origin, long first, long last) {}

    /** The state of a range on the other replica, at one moment. */
    private record RangeState(Range range, LongRangeSet seen, LongRangeSet live, long digest) {}

    private final Replica to;
    private final Replica from;
    private final int toLife;
    private final int fromLife;
    private final RandomGenerator random;
    private final Deque<Runnable> steps = new ArrayDeque<>();
    private final Set<Dot> claims = new LinkedHashSet<>();
    private final List<VersionedEntry> fresh = new ArrayList<>();

    Exchange(Replica to, Replica from, RandomGenerator random) {
        this.to = to;
        this.from = from;
        this.toLife = to.life;
        this.fromLife = from.life;
        this.random = random;
        from.watchers.add(this);
        steps.add(this::compareOrigins);
        steps.add(this::close);
        steps.add(this::applyClaims);
    }

    @Override
    public Replica to() {
        return to;
    }

    @Override
    public Replica from() {
        return from;
    }

    @Override
    public boolean isBroken() {
        return to.life != toLife || from.life != fromLife;
    }

    @Override
    public void onNewEntry(VersionedEntry version) {
        fresh.add(version);
    }

    @Override
    public boolean step() {
        steps.remove().run();
        return !steps.isEmpty();
    }

    private boolean has(LeftOut rule) {
        return to.leftOut.contains(rule);
    }

    private void compareOrigins() {
        to.observe(from.map.hlc().last());
        Set<Origin> all = new TreeSet<>(to.map.dots().origins());
        all.addAll(from.map.dots().origins());
        List<Runnable> ranges = new ArrayList<>();
        for (Origin origin : all) {
            boolean differs = has(LeftOut.DIGEST)
                    ? !to.map.dots().seen(origin, 1, Long.MAX_VALUE).equals(from.map.dots().seen(origin, 1, Long.MAX_VALUE))
                    : to.map.dots().digestOf(origin) != from.map.dots().digestOf(origin);
            if (differs) {
                int width = 1 + random.nextInt(8);
                long highest = Math.max(to.map.dots().highest(origin), from.map.dots().highest(origin));
                for (long first = 1; first <= highest; first += width) {
                    Range range = new Range(origin, first, first + width - 1);
                    ranges.add(() -> compare(range));
                }
            }
        }
        // In random order: the first answers may be outdated when the last arrives.
        while (!ranges.isEmpty()) {
            steps.addFirst(ranges.remove(random.nextInt(ranges.size())));
        }
    }

    private void compare(Range range) {
        Origin origin = range.origin;
        LongRangeSet seen = from.map.dots().seen(origin, range.first, range.last);
        LongRangeSet live = from.map.dots().live(origin, range.first, range.last);
        if (has(LeftOut.DIGEST) && seen.equals(to.map.dots().seen(origin, range.first, range.last))) {
            return;
        }
        if (has(LeftOut.TORN) && origin.equals(from.map.self()) && !live.isEmpty() && random.nextInt(10) == 0) {
            live.remove(live.highest());
        }
        RangeState state = new RangeState(range, seen, live, from.map.dots().rangeDigest(origin, range.first, range.last));
        steps.addFirst(() -> answer(state));
    }

    private void answer(RangeState state) {
        to.observe(from.map.hlc().last());
        Range range = state.range;
        LongRangeSet seen = to.map.dots().seen(range.origin, range.first, range.last);
        LongRangeSet wanted = state.live.minus(seen);
        LongRangeSet live = to.map.dots().live(range.origin, range.first, range.last);
        if (seen.equals(state.seen) && live.equals(state.live)
                && to.map.dots().rangeDigest(range.origin, range.first, range.last) != state.digest) {
            // The numbers are equal and the content is not: two processes write under one origin.
            wanted = state.live;
        }
        state.seen.minus(state.live).forEach(number -> claims.add(new Dot(range.origin, number)));
        wanted.forEach(number -> steps.addFirst(() -> pull(new Dot(range.origin, number))));
        if (has(LeftOut.DEATHS)) {
            applyDirectly();
        }
    }

    private void pull(Dot dot) {
        to.observe(from.map.hlc().last());
        Entry entry = from.map.dots().entry(dot);
        // Simulates a question to another replica, which does not know the dot.
        boolean unknown = has(LeftOut.UNKNOWN) && random.nextInt(10) == 0;
        if (entry != null && !unknown) {
            to.merge(entry.version(from.now()), List.of());
            if (!entry.isLive() && to.map.lapsed().contains(dot)) {
                from.map.expiry().onLapsedAtPeer(from.now(), dot);
            }
        } else if (from.map.dots().state(dot) == OrMap.State.DEAD || unknown) {
            claims.add(dot);
        }
    }

    /** Fetches all entries that became live on the other replica during the exchange, so that none is missing. */
    private void close() {
        to.observe(from.map.hlc().last());
        from.watchers.remove(this);
        fresh.forEach(version -> to.merge(version, List.of()));
    }

    private void applyDirectly() {
        to.mergeDead(new ArrayList<>(claims), RemovalCause.UNKNOWN);
        claims.clear();
    }

    /**
     * Marks the reported dots dead: unknown ones at once, and live ones together with the merge of the entry that the
     * other replica shows for the key.
     */
    private void applyClaims() {
        to.observe(from.map.hlc().last());
        if (has(LeftOut.COVER)) {
            applyDirectly();
            return;
        }
        for (Dot dot : claims) {
            Entry mine = to.map.dots().entry(dot);
            if (mine != null) {
                Key key = to.map.key(mine.keyBytes());
                steps.addFirst(() -> cover(dot, key));
            } else {
                to.mergeDead(List.of(dot), RemovalCause.UNKNOWN);
            }
        }
    }

    private void cover(Dot dot, Key key) {
        to.observe(from.map.hlc().last());
        if (from.map.dots().state(dot) != OrMap.State.DEAD) {
            return;
        }
        Entry cover = from.map.live(key);
        if (cover != null) {
            to.merge(cover.version(from.now()), List.of(dot));
        } else {
            to.mergeDead(List.of(dot), RemovalCause.UNKNOWN);
        }
    }
}
