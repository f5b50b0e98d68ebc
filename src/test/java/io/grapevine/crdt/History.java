package io.grapevine.crdt;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs a random history of two to five replicas, and checks that it keeps the laws of the map (the package crdt, "The
 * map"). The maps are real, and other actions happen between the messages of an exchange.
 *
 * <p>Deltas are lost, repeated, delayed and reordered. Exchanges and streams are aborted. Processes restart with or
 * without a disk, or are copied while they run. Entries are removed and shed, and expire by each replica's own clock.
 * Their dots lapse, and die in rounds of exchanges unless a replica is absent.
 */
final class History {

    /** Thrown when a law is broken; the message names it. */
    static final class Broken extends RuntimeException {
        private static final long serialVersionUID = 1;

        Broken(String law) {
            super(law);
        }
    }

    /** The message that one write sends to another replica. */
    private record Delta(int to, int from, @Nullable VersionedEntry version, List<Dot> kills, RemovalCause cause, long clock) {}

    /** What the history remembers of a write. */
    private record Put(String key, Dot dot, long timestamp, long ends, Set<Dot> heard) {
        boolean outranks(Put other) {
            return timestamp != other.timestamp ? timestamp > other.timestamp : dot.compareTo(other.dot) > 0;
        }
    }

    private static final int LOOK_EVERY = 8;
    private static final int MAX_TTL_SECONDS = 30;

    private final Set<LeftOut> leftOut;
    private final RandomGenerator random;
    private final int stepCount;
    private final List<Replica> replicas = new ArrayList<>();
    private final List<String> keys = new ArrayList<>();
    private final List<Delta> net = new ArrayList<>();
    private final List<Talk> talks = new ArrayList<>();
    private final Set<Long> cut = new LinkedHashSet<>();
    private final boolean ttls;
    private final boolean crashes;
    private final boolean removes;
    private final boolean sheds;
    private final boolean clones;
    private long second;

    private final Map<Dot, Put> puts = new TreeMap<>();
    private final Set<Dot> given = new TreeSet<>();
    private final Set<Dot> ended = new TreeSet<>();
    private final Set<Dot> forgotten = new TreeSet<>();
    private final Set<Dot> shed = new TreeSet<>();
    private final Set<String> blinkable;
    private final Map<String, Boolean> shown = new LinkedHashMap<>();

    History(long seed, int stepCount, Set<LeftOut> leftOut) {
        this.leftOut = leftOut;
        this.stepCount = stepCount;
        random = new SplittableRandom(seed);
        int count = 2 + random.nextInt(4);
        for (int i = 0; i < count; i++) {
            replicas.add(new Replica(i, leftOut, random, new long[] {0, 0, 50, -50}[random.nextInt(4)]));
        }
        for (int i = 0, n = 1 + random.nextInt(3); i < n; i++) {
            keys.add("k" + i);
        }
        blinkable = new LinkedHashSet<>(keys);
        ttls = random.nextDouble() < .4;
        crashes = random.nextDouble() < .5;
        removes = random.nextDouble() < .8;
        sheds = random.nextDouble() < .3;
        clones = random.nextDouble() < .05 || leftOut.contains(LeftOut.CONTENT) && random.nextBoolean();
    }

    /** Runs a history. Returns the law that it breaks; null if there is none. */
    static @Nullable String run(long seed, int steps, Set<LeftOut> leftOut) {
        try {
            new History(seed, steps, leftOut).run();
            return null;
        } catch (Broken broken) {
            return broken.getMessage();
        }
    }

    private void run() {
        for (int step = 0; step < stepCount; step++) {
            if (random.nextDouble() < .3) {
                second++;
                replicas.forEach(replica -> replica.second = second);
            }
            step(step);
            rememberWhoForgot();
            checkShown();
            if (step % LOOK_EVERY == 0) {
                look();
            }
        }
        settle();
        look();
        checkShown();
        if (!clones) {
            replicas.forEach(replica -> keys.forEach(key -> checkNothingLost(key, replica.shown(key))));
        }
        if (ttls) {
            drain();
            look();
        }
        checkEqual();
    }

    // ---- actions

    private void step(int step) {
        Replica replica = replicas.get(random.nextInt(replicas.size()));
        Replica other = replicas.get(random.nextInt(replicas.size()));
        String key = keys.get(random.nextInt(keys.size()));
        double dice = random.nextDouble();
        if (dice < .22) {
            put(replica, key, step);
        } else if (dice < .30 && removes) {
            remove(replica, key);
        } else if (dice < .52 && !net.isEmpty()) {
            deliver();
        } else if (dice < .60 && replica != other) {
            talks.add(random.nextInt(6) == 0 ? new Bootstrap(replica, other) : new Exchange(replica, other, random));
        } else if (dice < .76 && !talks.isEmpty()) {
            talk();
        } else if (dice < .80) {
            replica.expire();
        } else if (dice < .81 && ttls) {
            confirmExpiry(replica);
        } else if (dice < .84) {
            cutOrHeal(replica, other);
        } else if (dice < .88 && crashes) {
            crash(replica);
        } else if (dice < .92 && sheds) {
            forget(replica, key);
        } else if (dice < .93 && clones && replica != other) {
            replica.cloneOf(other);
        }
    }

    private void put(Replica replica, String key, int step) {
        Set<Dot> heard = new TreeSet<>();
        for (Dot dot : puts.keySet()) {
            if (replica.stateOf(dot) != OrMap.State.UNKNOWN) {
                heard.add(dot);
            }
        }
        int ttl = ttls ? new int[] {0, 2, 5, MAX_TTL_SECONDS}[random.nextInt(4)] : 0;
        long left = ttl == 0 ? VersionedEntry.FOREVER : ttl * Replica.SECOND_NANOS;
        byte[] value = ("v" + step).getBytes(StandardCharsets.UTF_8);
        MapChange change = step % 2 == 0
                ? replica.map.put(replica.now(), replica.key(key), "text/plain", value, left)
                : replica.putPacked(key, value, left);
        Entry entry = change.entry();
        if (entry == null || !entry.equals(replica.shown(key))) {
            throw new Broken("a write on " + key + " is not shown where it was made");
        }
        if (!given.add(entry.dot()) && !clones) {
            throw new Broken(entry.dot() + " was issued twice");
        }
        puts.put(entry.dot(),
                new Put(key, entry.dot(), entry.timestamp(), ttl == 0 ? Long.MAX_VALUE : second + ttl, heard));
        for (Dot killed : change.kills()) {
            Put before = puts.get(killed);
            if (before != null && before.timestamp >= entry.timestamp() && !clones) {
                throw new Broken(entry.dot() + " ranks no higher than what it replaced");
            }
        }
        replica.tellWatchers(entry.version(replica.now()));
        ended.addAll(change.kills());
        if (ttl != 0) {
            blinkable.remove(key);
        }
        spread(replica, entry.version(replica.now()), change.kills(), change.cause());
    }

    private void remove(Replica replica, String key) {
        MapChange change = random.nextInt(8) == 0
                ? evict(replica, key)
                : replica.map.remove(replica.now(), replica.key(key));
        if (change != null) {
            ended.addAll(change.kills());
            given.addAll(change.kills());
            blinkable.remove(key);
            spread(replica, null, change.kills(), change.cause());
        }
    }

    private static @Nullable MapChange evict(Replica replica, String key) {
        Entry entry = replica.map.live(replica.key(key));
        return entry == null ? null : replica.map.eviction().evict(replica.now(), entry);
    }

    private void spread(Replica from, @Nullable VersionedEntry version, List<Dot> kills, RemovalCause cause) {
        for (Replica to : replicas) {
            if (to != from && random.nextDouble() < .7) {
                net.add(new Delta(to.index, from.index, version, kills, cause, from.map.hlc().last()));
            }
        }
    }

    private void deliver() {
        int index = random.nextInt(net.size());
        Delta delta = random.nextDouble() < .8 ? net.remove(index) : net.get(index);
        if (!cut.contains(pair(delta.to, delta.from))) {
            deliver(delta);
        }
    }

    private void deliver(Delta delta) {
        Replica to = replicas.get(delta.to);
        to.observe(delta.clock);
        if (delta.version == null) {
            to.mergeDead(delta.kills, delta.cause);
        } else if (to.map.dots().state(delta.version.dot()) == OrMap.State.DEAD && !leftOut.contains(LeftOut.LATE)) {
            deliverLate(to, delta);
            return;
        } else {
            to.merge(delta.version, delta.kills);
            if (to.map.dots().state(delta.version.dot()) == OrMap.State.UNKNOWN) {
                throw new Broken(delta.version.dot() + " was delivered and is unknown");
            }
        }
        for (Dot kill : delta.kills) {
            if (to.map.dots().state(kill) != OrMap.State.DEAD) {
                throw new Broken(kill + " is not dead after a delta that killed it");
            }
        }
    }

    /**
     * The late entry is dead here, but the entry that replaced it may be missing. So an entry that the late one
     * replaced, and that is still shown here, only dies together with the merge of what the sender shows for the key.
     */
    private void deliverLate(Replica to, Delta delta) {
        Replica from = replicas.get(delta.from);
        for (Dot kill : delta.kills) {
            Entry mine = to.map.dots().entry(kill);
            if (mine == null) {
                to.mergeDead(List.of(kill), delta.cause);
            } else if (!cut.contains(pair(delta.to, delta.from)) && from.map.dots().state(kill) == OrMap.State.DEAD) {
                Entry cover = from.map.live(to.map.key(mine.keyBytes()));
                if (cover != null) {
                    to.merge(cover.version(from.now()), List.of(kill));
                } else {
                    to.mergeDead(List.of(kill), delta.cause);
                }
                to.observe(from.map.hlc().last());
            }
        }
    }

    private void talk() {
        Talk talk = talks.get(random.nextInt(talks.size()));
        int messages = random.nextInt(3) == 0 ? 1 + random.nextInt(3) : 1_000;
        for (int message = 0; message < messages; message++) {
            boolean lost = random.nextDouble() < .03 || cut.contains(pair(talk.to().index, talk.from().index));
            if (lost || talk.isBroken() || !talk.step()) {
                talks.remove(talk);
                talk.from().watchers.remove(talk);
                return;
            }
        }
    }

    /** Runs a round of exchanges, as {@code ExpiryRounds} does. A replica that is cut off may have any dot. */
    private void confirmExpiry(Replica replica) {
        replica.map.lapsed().beginRound(true);
        replica.map.expiry().retained().beginRound(true);
        List<Replica> present = replicas.stream()
                .filter(peer -> peer != replica && !cut.contains(pair(peer.index, replica.index))).toList();
        for (Replica peer : present) {
            exchange(replica, peer);
            exchange(peer, replica);
        }
        boolean isAnyAbsent = present.size() < replicas.size() - 1;
        replica.map.lapsed().settle(dot -> isAnyAbsent, dot -> {}, Integer.MAX_VALUE);
        replica.map.expiry().retained().settle(firstWrite -> isAnyAbsent, dot -> {}, Integer.MAX_VALUE);
    }

    private void exchange(Replica to, Replica from) {
        Exchange exchange = new Exchange(to, from, random);
        while (exchange.step()) {
            continue;
        }
    }

    private void cutOrHeal(Replica one, Replica other) {
        if (one != other && random.nextBoolean()) {
            cut.add(pair(one.index, other.index));
        } else {
            cut.clear();
        }
    }

    private void crash(Replica replica) {
        if (random.nextBoolean()) {
            replica.disk = replica.snapshot();
        } else {
            replica.restart(random.nextDouble() < .6 ? replica.disk : null);
        }
    }

    private void forget(Replica replica, String key) {
        Entry entry = replica.map.live(replica.key(key));
        if (entry != null && !entry.isExpired(replica.now().nanos())) {
            shed.add(entry.dot());
            blinkable.remove(key);
            replica.states.remove(entry.dot());
            replica.shed(entry);
        }
    }

    private static long pair(int one, int other) {
        return Math.min(one, other) * 100L + Math.max(one, other);
    }

    private void rememberWhoForgot() {
        for (Dot dot : ended) {
            if (!forgotten.contains(dot) && replicas.stream().noneMatch(r -> r.map.dots().state(dot) == OrMap.State.DEAD)) {
                forgotten.add(dot);
            }
        }
    }

    // ---- the end

    private void settle() {
        cut.clear();
        talks.clear();
        replicas.forEach(replica -> replica.watchers.clear());
        for (int i = net.size() / 2; i > 0; i--) {
            deliver(net.remove(random.nextInt(net.size())));
        }
        replicas.forEach(replica -> {
            replica.pastTheTick = true;
            replica.expire();
        });
        Map<Dot, OrMap.State> join = join();
        for (int round = 0; round < 3; round++) {
            for (Replica to : replicas) {
                for (Replica from : replicas) {
                    if (to != from) {
                        exchange(to, from);
                    }
                }
            }
        }
        replicas.forEach(Replica::expire);
        if (!clones) {
            checkJoin(join);
        }
    }

    /** Lets all ttls pass. After that and a few rounds, nothing of the expired entries may be left. */
    private void drain() {
        for (long seconds : List.of((long) MAX_TTL_SECONDS, ExpiredEntries.KEPT_NANOS / Replica.SECOND_NANOS)) {
            second += seconds;
            for (Replica replica : replicas) {
                replica.second = second;
                replica.expire();
            }
        }
        // One round releases the retained entries, and the next lets their dots die.
        for (int round = 0; round < 2; round++) {
            replicas.forEach(this::confirmExpiry);
        }
        for (Dot dot : puts.keySet()) {
            for (Replica replica : replicas) {
                if (replica.stateOf(dot) == OrMap.State.EXPIRED) {
                    throw new Broken(dot + " has expired long ago and is not dead at " + replica);
                }
            }
        }
    }

    /**
     * The expected final state: each dot has the latest state that it had on any replica, and a live dot is dead if its
     * key has a live dot of higher rank. If that higher dot is already dead on another replica, the order of arrival
     * decides about the lower ones, and they are left out.
     */
    private Map<Dot, OrMap.State> join() {
        Map<Dot, OrMap.State> join = new TreeMap<>();
        List<Put> liveSomewhere = new ArrayList<>();
        for (Put put : puts.values()) {
            OrMap.State latest = OrMap.State.UNKNOWN;
            for (Replica replica : replicas) {
                Entry entry = replica.map.dots().entry(put.dot);
                boolean past = entry != null && entry.isExpired(replica.now().nanos());
                OrMap.State state = past ? OrMap.State.EXPIRED : replica.stateOf(put.dot);
                latest = state.compareTo(latest) > 0 ? state : latest;
                if (state == OrMap.State.LIVE && !liveSomewhere.contains(put)) {
                    liveSomewhere.add(put);
                }
            }
            join.put(put.dot, latest);
        }
        for (Put low : liveSomewhere) {
            Put top = low;
            for (Put other : liveSomewhere) {
                top = other.key.equals(low.key) && other.outranks(top) ? other : top;
            }
            if (join.get(top.dot) != OrMap.State.LIVE) {
                join.remove(low.dot, OrMap.State.LIVE);
            } else if (top != low) {
                join.put(low.dot, OrMap.State.DEAD);
            }
        }
        return join;
    }

    private void checkJoin(Map<Dot, OrMap.State> join) {
        join.forEach((dot, state) -> {
            for (Replica replica : replicas) {
                // A replica that got an entry late shows it for longer. So only drain() judges expired dots.
                if (state != OrMap.State.EXPIRED && replica.stateOf(dot) != state) {
                    throw new Broken(dot + " should have become " + state
                            + " and is " + replica.stateOf(dot) + " at " + replica);
                }
            }
        });
    }

    // ---- the laws

    private void checkShown() {
        for (Replica replica : replicas) {
            for (String key : keys) {
                Entry entry = replica.shown(key);
                String where = replica + " " + key;
                if (entry == null && shown.getOrDefault(where, false) && blinkable.contains(key) && !clones) {
                    throw new Broken(key + " was shown at " + replica + " and is briefly missing, though it was not removed");
                }
                shown.put(where, entry != null);
                if (entry != null && !clones && replica.passed.contains(entry.dot())) {
                    throw new Broken(entry.dot() + " had passed its deadline at " + replica + " and is shown again");
                }
                Entry live = replica.map.live(replica.key(key));
                if (live != null && live.isExpired(replica.now().nanos())) {
                    replica.passed.add(live.dot());
                }
            }
        }
    }

    /** Checks that are too slow for every step. */
    private void look() {
        for (Replica replica : replicas) {
            DigestOracle.check(replica.map);
            puts.forEach((dot, put) -> checkState(replica, put));
        }
        for (Replica one : replicas) {
            for (Replica other : replicas) {
                if (one.state().equals(other.state()) != (one.map.digest() == other.map.digest())) {
                    throw new Broken("digests do not match the states at " + one + " and " + other);
                }
            }
        }
    }

    private void checkState(Replica replica, Put put) {
        OrMap.State state = replica.stateOf(put.dot);
        OrMap.State before = replica.states.put(put.dot, state);
        // A clone may have given the dot to another write, which then takes the place of the expired one.
        boolean isOtherWrite = clones && before == OrMap.State.EXPIRED && state == OrMap.State.LIVE;
        if (before != null && state.compareTo(before) < 0 && !isOtherWrite) {
            throw new Broken(put.dot + " went from " + before + " to " + state + " at " + replica);
        }
        boolean news = state == OrMap.State.DEAD && before != OrMap.State.DEAD;
        if (news && !clones && second < put.ends && !ended.contains(put.dot)
                && puts.values().stream().noneMatch(other -> other.key.equals(put.key) && other.outranks(put))) {
            throw new Broken(put.dot + " on " + put.key + " died without a cause at " + replica);
        }
    }

    private void checkEqual() {
        Replica first = replicas.get(0);
        for (Replica replica : replicas) {
            if (!replica.state().equals(first.state())) {
                throw new Broken("diverged: " + first + " has\n" + first.state()
                        + replica + " has\n" + replica.state());
            }
        }
        for (String key : keys) {
            Entry entry = first.shown(key);
            for (Replica replica : replicas) {
                Entry there = replica.shown(key);
                if ((there == null) != (entry == null)
                        || there != null && entry != null && !there.dot().equals(entry.dot())) {
                    throw new Broken("diverged on " + key + ": " + entry + " and " + there);
                }
            }
        }
    }

    private void checkNothingLost(String key, @Nullable Entry shownEntry) {
        Dot got = shownEntry == null ? null : shownEntry.dot();
        if (got != null && ended.contains(got) && !forgotten.contains(got)) {
            throw new Broken(got + " on " + key + " had ended, a replica remembered that, and it is back");
        }
        if (crashes || !shed.isEmpty()) {
            return;
        }
        List<Put> mine = puts.values().stream().filter(put -> put.key.equals(key)).toList();
        for (Put put : mine) {
            boolean wanted = put.ends > second && !ended.contains(put.dot) && !put.dot.equals(got);
            if (wanted && mine.stream().noneMatch(other -> other.outranks(put))) {
                throw new Broken("the newest write " + put.dot + " on " + key + " was lost, " + got + " is shown");
            }
            if (wanted && mine.stream().allMatch(other -> other == put || put.heard.contains(other.dot))) {
                throw new Broken(put.dot + " on " + key + " came after all others and was lost, " + got + " is shown");
            }
        }
    }
}
