package io.grapevine.crdt;

import static java.util.Objects.requireNonNull;

import io.grapevine.base.LongRangeSet;
import io.grapevine.base.Now;
import io.grapevine.crdt.SmallScopeOperation.Version;
import io.grapevine.store.block.EntryBlock;
import io.grapevine.store.block.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A real map that performs the actions of one replica of a {@link SmallScope}, and the time on that replica. */
final class SmallScopeMap {

    private static final long WALL_MILLIS = 1_800_000_000_000L;
    private static final long TTL_NANOS = 1_000_000L;
    /** Longer than a tick of the expiry wheel, and so short that no entry lapses by many of these steps. */
    private static final long EXPIRY_STEP_NANOS = 100_000_000L;
    private static final byte[] VALUE = {};

    private final int index;
    private final OrMap map;
    private final List<Key> keys = new ArrayList<>();
    private final Map<Dot, Long> expiredTouches = new HashMap<>();
    private final Map<Dot, Version> arrived = new HashMap<>();
    private long nanos = 1_000_000_000L;
    private int confirmed;

    SmallScopeMap(int index, int keyCount) {
        this.index = index;
        map = new OrMap(SmallScopeReplica.origin(index), Replica.HASH, new SplittableRandom(index));
        for (int i = 0; i < keyCount; i++) {
            keys.add(map.key(("k" + i).getBytes(StandardCharsets.UTF_8)));
        }
    }

    /** Returns null if the key is not in a state in which the operation does anything. */
    @Nullable SmallScopeOperation operate(SmallScope.Kind kind, int keyIndex) {
        Key key = keys.get(keyIndex);
        Entry old = map.peek(key, nanos);
        boolean hasTtl = old != null && old.expires();
        return switch (kind) {
            case PUT -> put(kind, key, VersionedEntry.FOREVER);
            case PUT_WITH_TTL -> put(kind, key, TTL_NANOS);
            case PUT_KEEPING_TTL ->
                hasTtl ? put(kind, key, OrMap.keptTtl(requireNonNull(old).leftNanos(nanos))) : null;
            case TOUCH -> old != null ? touch(kind, old, TTL_NANOS) : null;
            case PERSIST -> hasTtl ? touch(kind, requireNonNull(old), VersionedEntry.FOREVER) : null;
            case REMOVE -> {
                MapChange change = map.remove(now(), key);
                yield change == null ? null : new SmallScopeOperation(kind, keyIndex, new Dot(map.self(), map.own().issued()),
                        null, List.copyOf(change.kills()), map.hlc().last(), false);
            }
        };
    }

    private SmallScopeOperation put(SmallScope.Kind kind, Key key, long leftNanos) {
        MapChange change = map.put(now(), key, "", VALUE, leftNanos);
        Version version = version(requireNonNull(change.entry()));
        return new SmallScopeOperation(kind, version.key(), version.dot(), version, List.copyOf(change.kills()),
                map.hlc().last(), false);
    }

    private SmallScopeOperation touch(SmallScope.Kind kind, Entry old, long leftNanos) {
        Version version = version(map.touch(now(), old, leftNanos).get(0));
        boolean isLate = expiredTouches.keySet().stream().anyMatch(dot -> arrived.containsKey(dot)
                && arrived.get(dot).key() == version.key() && arrived.get(dot).ranksAbove(version));
        return new SmallScopeOperation(kind, version.key(), version.dot(), version, List.of(), map.hlc().last(), isLate);
    }

    void deliver(SmallScopeOperation operation) {
        map.hlc().observe(operation.clock());
        Version version = operation.version();
        if (version == null) {
            map.mergeDead(now(), operation.kills(), RemovalCause.REMOVED);
        } else if (operation.kind().isPut() || map.dots().entry(operation.dot()) != null) {
            // A touch has no entry in it. A node that lacks the entry fetches it, which is an action of its own.
            merge(version, operation.kills());
        }
    }

    void observe(long clock) {
        map.hlc().observe(clock);
    }

    void merge(Version version, List<Dot> kills) {
        arrived.put(version.dot(), version);
        byte[] block = EntryBlock.pack(keys.get(version.key()), "", VALUE);
        map.merge(now(),
                VersionedEntry.of(version.dot(), version.timestamp(), version.touch(), version.leftNanos(), block),
                kills);
        noteExpired();
    }

    void mergeDead(int bits) {
        map.mergeDead(now(), dots(bits), RemovalCause.UNKNOWN);
    }

    /** Lets all TTLs run out. */
    void expire() {
        nanos += EXPIRY_STEP_NANOS;
        map.expiry().advance(now(), Integer.MAX_VALUE);
        noteExpired();
    }

    /** Lets all TTLs run out, and the time for which expired entries are kept. */
    void lapse() {
        expire();
        nanos += ExpiredEntries.KEPT_NANOS;
        map.expiry().advance(now(), Integer.MAX_VALUE);
    }

    void onLapsedAtPeer(Dot dot) {
        map.expiry().onLapsedAtPeer(now(), dot);
    }

    void onConfirmedAtPeer(Dot dot) {
        map.expiry().onConfirmedAtPeer(now(), dot);
    }

    /**
     * Frees an expired entry on which all present replicas have agreed.
     *
     * @param isHeld whether an absent replica has the dot
     * @param isValueHeld whether an absent replica has any entry
     */
    void confirm(Dot dot, boolean isStoredEverywhere, boolean isHeld, boolean isValueHeld) {
        MapExpiry.AbsentReplicas absent = new MapExpiry.AbsentReplicas() {
            @Override
            public boolean mayHave(Dot any) {
                return isHeld;
            }

            @Override
            public boolean mayHaveValue(long firstWrite) {
                return isValueHeld;
            }
        };
        if (map.expiry().confirm(now(), dot, isStoredEverywhere, absent) == MapExpiry.Outcome.DEAD) {
            confirmed |= SmallScopeReplica.bit(dot);
        }
    }

    /**
     * Ends a round of exchanges.
     *
     * @param postponed the retained dots that a peer has lacked, and the lapsed ones that an absent replica has
     * @param isValueHeld whether an absent replica has any entry
     */
    void endRound(int postponed, boolean isValueHeld) {
        map.lapsed().beginRound(true);
        map.expiry().retained().beginRound(true);
        for (Dot dot : dots(postponed)) {
            map.expiry().retained().onMissingAtPeer(dot.origin(), LongRangeSet.of(dot.number()));
        }
        int deadBefore = dots().dead();
        map.lapsed().settle(dot -> (postponed & SmallScopeReplica.bit(dot)) != 0, dot -> {}, Integer.MAX_VALUE);
        map.expiry().retained().settle(firstWrite -> isValueHeld, dot -> {}, Integer.MAX_VALUE);
        confirmed |= dots().dead() & ~deadBefore;
    }

    SmallScopeReplica state(List<Integer> operations, boolean isClockless) {
        SmallScopeReplica.Dots dots = dots();
        List<Version> held = dots(dots.live()).stream()
                .map(dot -> version(requireNonNull(map.dots().entry(dot)))).toList();
        List<Integer> shown = keys.stream().map(key -> map.peek(key, nanos))
                .map(entry -> entry == null ? 0 : SmallScopeReplica.bit(entry.dot())).toList();
        List<Long> digestsOf = IntStream.range(0, SmallScopeReplica.COUNT)
                .mapToObj(origin -> map.dots().digestOf(SmallScopeReplica.origin(origin))).toList();
        return new SmallScopeReplica(index, isClockless ? SmallScopeReplica.CLOCKLESS : map.hlc().last(), dots, held,
                Map.copyOf(expiredTouches), operations, shown, map.digest(), digestsOf);
    }

    private SmallScopeReplica.Dots dots() {
        int seen = 0;
        int live = 0;
        int hidden = 0;
        int lapsed = 0;
        for (int bit = 1; bit < 1 << SmallScopeReplica.DOTS; bit <<= 1) {
            Dot dot = SmallScopeReplica.dot(bit);
            OrMap.State state = map.dots().state(dot);
            seen |= state != OrMap.State.UNKNOWN ? bit : 0;
            live |= state == OrMap.State.LIVE || state == OrMap.State.EXPIRED ? bit : 0;
            hidden |= state == OrMap.State.EXPIRED ? bit : 0;
            lapsed |= map.lapsed().contains(dot) ? bit : 0;
        }
        int retained = SmallScopeReplica.bits(dots(hidden).stream().filter(map.expiry().retained()::contains).toList());
        return new SmallScopeReplica.Dots(seen, live, hidden, retained, lapsed, confirmed);
    }

    private void noteExpired() {
        for (int bit = 1; bit < 1 << SmallScopeReplica.DOTS; bit <<= 1) {
            Dot dot = SmallScopeReplica.dot(bit);
            Entry entry = map.dots().entry(dot);
            long touch = entry == null ? map.lapsed().records().touch(dot) : entry.isLive() ? -1 : entry.touch();
            if (touch >= 0) {
                expiredTouches.merge(dot, touch, Math::max);
            }
        }
    }

    private Version version(Entry entry) {
        long leftNanos = !entry.isLive() ? 0 : entry.expires() ? TTL_NANOS : VersionedEntry.FOREVER;
        int key = entry.keyBytes()[1] - '0';
        return new Version(key, entry.dot(), entry.timestamp(), entry.touch(), leftNanos);
    }

    private static List<Dot> dots(int bits) {
        List<Dot> dots = new ArrayList<>();
        for (int rest = bits; rest != 0; rest &= rest - 1) {
            dots.add(SmallScopeReplica.dot(rest));
        }
        return dots;
    }

    private Now now() {
        return new Now(nanos, WALL_MILLIS);
    }
}
