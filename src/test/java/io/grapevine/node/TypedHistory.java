package io.grapevine.node;

import io.grapevine.base.ClusterKey;
import io.grapevine.base.KeyedHash;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.DotScan;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.MapChange;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.RemovalCause;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.store.block.EscapedKey;
import io.grapevine.store.block.Key;
import io.grapevine.types.CounterValue;
import io.grapevine.types.ListValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A random history of counters or lists in the maps of a few nodes: increments, deltas that arrive in any order or not at all, exchanges, ttls, removes,
 * evictions, dropped entries and restarts.
 *
 * <p>The n-th increment adds 2^n, or pushes n to a list, which then stands for the sum of such numbers. So the binary digits of a sum tell which increments are in it. After each step, every counter of every node has to
 * show exactly the increments behind its live entries.
 */
final class TypedHistory {

    private static final KeyedHash HASH = KeyedHash.derive(new ClusterKey("laws"), "typed");
    private static final int REPLICAS = 4;
    private static final int KEYS = 2;
    private static final long MILLI_NANOS = 1_000_000;
    /** Longer than a map keeps an expired entry. */
    private static final long LAPSE_MILLIS = 20_000;

    /** What one write sends. */
    private record Delta(VersionedEntry version, List<Dot> kills, long sentMillis) {}

    private final SplittableRandom random;
    private final boolean trustEachCopy;
    private final TypedValue empty;
    private final OrMap[] maps = new OrMap[REPLICAS];
    private final List<Delta> deltas = new ArrayList<>();
    /** The increments that each entry contains. */
    private final Map<Dot, BitSet> contents = new HashMap<>();
    /** Increments that may end other than by a write that contains them: with a ttl, a remove, an eviction, or the only copy was dropped. */
    private final BitSet mortal = new BitSet();
    private long millis = 1_000;
    private int increments;

    private TypedHistory(long seed, TypedValue empty, boolean trustEachCopy) {
        this.empty = empty;
        random = new SplittableRandom(seed);
        this.trustEachCopy = trustEachCopy;
        Arrays.setAll(maps, i -> newMap());
    }

    /**
     * Runs a history.
     *
     * @param empty what each key begins with: a counter or a list
     * @param trustEachCopy whether nodes take each copy for complete, even one that came back from another node
     * @return what went wrong; null if nothing did
     */
    static @Nullable String run(long seed, int steps, TypedValue empty, boolean trustEachCopy) {
        TypedHistory history = new TypedHistory(seed, empty, trustEachCopy);
        for (int step = 0; step < steps; step++) {
            history.step();
            String wrong = history.check();
            if (wrong != null) {
                return "step " + step + ": " + wrong;
            }
        }
        return history.converge();
    }

    private OrMap newMap() {
        OrMap map = new OrMap(Origin.random(random), HASH, new SplittableRandom(random.nextLong()));
        map.typed().setReader(TypedCopies.READER);
        return map;
    }

    private Now now() {
        return new Now(millis * MILLI_NANOS, 1_800_000_000_000L + millis);
    }

    /** One key that is stored as it is, and one in database 1. */
    private Key key(int number) {
        return maps[0].keyAt(EscapedKey.address(number, ("counter-" + number).getBytes(StandardCharsets.UTF_8)));
    }

    private void step() {
        int at = random.nextInt(REPLICAS);
        OrMap map = maps[at];
        Key key = key(random.nextInt(KEYS));
        int dice = random.nextInt(100);
        if (dice < 45) {
            increment(map, key);
        } else if (dice < 75 && !deltas.isEmpty()) {
            receive(map, deltas.get(Math.max(0, deltas.size() - 1 - random.nextInt(8))));
        } else if (dice < 85) {
            receiveAll(map, maps[random.nextInt(REPLICAS)]);
        } else if (dice < 88) {
            mortal.or(contentOf(map.siblings(key, now().nanos())));
            map.remove(now(), key);
        } else if (dice < 91) {
            Entry shown = map.peek(key, now().nanos());
            if (shown != null) {
                mortal.or(contentOf(map.siblings(key, now().nanos())));
                map.eviction().shed(shown);
            }
        } else if (dice < 92) {
            Entry shown = map.peek(key, now().nanos());
            if (shown != null) {
                mortal.or(contentOf(map.siblings(key, now().nanos())));
                map.eviction().evict(now(), shown);
            }
        } else if (dice < 94) {
            maps[at] = newMap();
        } else {
            millis += random.nextInt(300);
            for (OrMap one : maps) {
                one.expiry().advance(now(), 100);
            }
        }
    }

    private void increment(OrMap map, Key key) {
        List<Entry> copies = map.siblings(key, now().nanos());
        BitSet content = contentOf(copies);
        content.set(increments);
        TypedValue before = copies.isEmpty() ? empty : TypedCopies.merge(copies);
        Write write = TypedCopies.beginWrite(map, now(), copies, before);
        Write used = trustEachCopy ? new Write(write.origin(), write.timestamp(), true) : write;
        int number = increments++;
        TypedValue after = before instanceof ListValue list
                ? list.addLast(used, List.of(Integer.toString(number).getBytes(StandardCharsets.UTF_8)))
                : ((CounterValue) before).add(used, BigInteger.TWO.pow(number).toString());
        long leftNanos = random.nextInt(3) == 0 ? (1 + random.nextInt(1_000)) * MILLI_NANOS : VersionedEntry.FOREVER;
        if (leftNanos != VersionedEntry.FOREVER) {
            mortal.or(content);
        }
        MapChange change = map.typed().put(now(), key, after instanceof ListValue ? 'l' : 'c', after.encode(), leftNanos, true);
        Entry entry = change.entry();
        if (entry != null) {
            contents.put(entry.dot(), content);
            deltas.add(new Delta(entry.version(now()), change.kills(), millis));
        }
    }

    private BitSet contentOf(List<Entry> copies) {
        BitSet content = new BitSet();
        copies.forEach(copy -> content.or(contents.get(copy.dot())));
        return content;
    }

    private void receive(OrMap map, Delta delta) {
        VersionedEntry sent = delta.version;
        long leftNanos = sent.leftNanos() == VersionedEntry.FOREVER
                ? VersionedEntry.FOREVER
                : Math.max(0, sent.leftNanos() - (millis - delta.sentMillis) * MILLI_NANOS);
        map.hlc().observe(sent.timestamp());
        map.merge(now(), VersionedEntry.of(sent.dot(), sent.timestamp(), sent.touch(), leftNanos, sent.block()),
                delta.kills);
    }

    /** As in an exchange: first all entries of the other node, then all that is dead there. */
    private void receiveAll(OrMap map, OrMap other) {
        if (map == other) {
            return;
        }
        map.hlc().observe(other.hlc().last());
        DotScan scan = other.scans().byDot();
        List<Entry> entries = new ArrayList<>();
        while (scan.next(100, entries::add)) {
            continue;
        }
        entries.forEach(entry -> map.merge(now(), entry.version(now()), List.of()));
        for (Origin origin : other.dots().origins()) {
            map.mergeDead(now(), origin, other.dots().dead(origin, 1, Long.MAX_VALUE), RemovalCause.UNKNOWN);
        }
    }

    private @Nullable String check() {
        for (OrMap map : maps) {
            long visible = 0;
            long withTtl = 0;
            for (int number = 0; number < KEYS; number++) {
                List<Entry> copies = map.siblings(key(number), now().nanos());
                visible += copies.isEmpty() ? 0 : 1;
                // At the beginning of time nothing has expired.
                withTtl += map.siblings(key(number), 0).stream().anyMatch(copy -> !copy.isEmptied() && copy.expires()) ? 1 : 0;
                BigInteger sum = copies.isEmpty() ? BigInteger.ZERO : sum(TypedCopies.merge(copies));
                BitSet expected = contentOf(copies);
                for (int i = 0; i < increments; i++) {
                    if (sum.testBit(i) != expected.get(i)) {
                        return "increment " + i + (expected.get(i) ? " is lost" : " is added twice, or after its end") + " in counter-" + number;
                    }
                }
            }
            long counted = map.counts().visible() + map.counts().visible(1);
            if (counted < visible) {
                return counted + " entries are counted, but " + visible + " shown";
            }
            long countedWithTtl = map.counts().expiring(0) + map.counts().expiring(1);
            if (countedWithTtl != withTtl) {
                return countedWithTtl + " entries are counted that have a ttl, but there are " + withTtl;
            }
        }
        return null;
    }

    private static BigInteger sum(TypedValue value) {
        if (value instanceof ListValue list) {
            BigInteger sum = BigInteger.ZERO;
            for (byte[] element : list.range(0, list.size())) {
                sum = sum.add(BigInteger.TWO.pow(Integer.parseInt(new String(element, StandardCharsets.UTF_8))));
            }
            return sum;
        }
        return new BigInteger(new String(((CounterValue) value).text(), StandardCharsets.UTF_8));
    }

    /** What nodes hold of a counter, without what may end by itself. */
    private BitSet lasting(int number) {
        BitSet held = new BitSet();
        for (OrMap map : maps) {
            held.or(contentOf(map.siblings(key(number), now().nanos())));
        }
        held.andNot(mortal);
        return held;
    }

    /** A round of exchanges on each node, after which the expired dots die that no other node had. */
    private void confirmExpiry() {
        for (OrMap map : maps) {
            map.lapsed().beginRound(true);
            map.expiry().retained().beginRound(true);
            for (OrMap other : maps) {
                receiveAll(map, other);
                receiveAll(other, map);
            }
            map.lapsed().settle(dot -> false, dot -> {}, Integer.MAX_VALUE);
            map.expiry().retained().settle(firstWrite -> false, dot -> {}, Integer.MAX_VALUE);
        }
    }

    private @Nullable String converge() {
        BitSet[] before = {lasting(0), lasting(1)};
        // A copy that has expired on one node, and was prolonged on another, returns only when its dot has lapsed.
        for (int round = 0; round < 5; round++) {
            confirmExpiry();
            millis += LAPSE_MILLIS;
            for (OrMap map : maps) {
                map.expiry().advance(now(), Integer.MAX_VALUE);
                map.expiry().advance(now(), Integer.MAX_VALUE);
            }
        }
        confirmExpiry();
        for (OrMap map : maps) {
            if (map.digest() != maps[0].digest()) {
                return "digests differ after all nodes have exchanged everything";
            }
            for (int number = 0; number < KEYS; number++) {
                List<Entry> copies = map.siblings(key(number), now().nanos());
                List<Entry> others = maps[0].siblings(key(number), now().nanos());
                if (copies.isEmpty() != others.isEmpty()
                        || !copies.isEmpty() && !Arrays.equals(TypedCopies.merge(copies).encode(), TypedCopies.merge(others).encode())) {
                    return "nodes with equal digests show different values of counter-" + number;
                }
            }
        }
        for (int number = 0; number < KEYS; number++) {
            before[number].andNot(lasting(number));
            if (!before[number].isEmpty()) {
                return "increments " + before[number] + " of counter-" + number + " are lost, which a node had";
            }
        }
        return check();
    }
}
