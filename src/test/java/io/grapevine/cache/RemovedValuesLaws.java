package io.grapevine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grapevine.testkit.InMemoryCluster;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import io.grapevine.types.ListValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What was removed stays away, for all types of values, however long a partition lasts. Three nodes run in an {@link InMemoryCluster}.
 *
 * <p>{@code -Dgrapevine.removed.seeds=5000} runs more random histories.
 */
final class RemovedValuesLaws {

    private static final int SEEDS = Integer.getInteger("grapevine.removed.seeds", TestSize.of(4, 12, 200));
    private static final long MAX_BYTES = 4 << 20;
    private static final CacheSettings SETTINGS = new CacheSettings(1 << 20, WriteOptions.FOREVER);
    /** Longer than an emptied value is kept, and than the node remembers recent removals. */
    private static final Duration LONG = Duration.ofSeconds(200);
    private static final int NEW = 1_000;

    /** The ways in which a client gets rid of all elements of a value. */
    private enum Removal {
        KEY, PREFIX, EACH_ELEMENT, BY_A_STRING, BY_ANOTHER_TYPE, BY_A_STORED_VALUE, THEN_WRITTEN_AGAIN;

        void apply(ByteKeyCache cache, byte[] key, TypedValue.Type type) {
            switch (this) {
                case KEY -> cache.remove(key, Precondition.NONE);
                case PREFIX -> removePrefix(cache, key);
                case EACH_ELEMENT -> Elements.shown(cache, key).stream().forEach(any -> Elements.removeFirst(cache, key, type));
                case BY_A_STRING -> cache.put(key, "text".getBytes(UTF_8), WriteOptions.DEFAULT);
                case BY_ANOTHER_TYPE -> {
                    cache.remove(key, Precondition.NONE);
                    Elements.add(cache, key, type == TypedValue.Type.SET ? TypedValue.Type.HASH : TypedValue.Type.SET, NEW + 1, NEW + 2, 0);
                }
                case BY_A_STORED_VALUE -> cache.values().replace(key, Elements.with(Elements.empty(type), Write.LATER, NEW + 1, 0), WriteOptions.FOREVER);
                case THEN_WRITTEN_AGAIN -> {
                    removePrefix(cache, key);
                    Elements.add(cache, key, type, NEW + 1, NEW + 2, 0);
                }
            }
        }
    }

    static void removePrefix(ByteKeyCache cache, byte[] prefix) {
        PrefixRemoval removal = cache.scans().removeAll(0, prefix);
        while (removal.step()) {
            continue;
        }
    }

    private static InMemoryCluster cluster(long seed) {
        return new InMemoryCluster(seed, 3, MAX_BYTES, SETTINGS);
    }

    private static byte[] key(Object name) {
        return (name + ".").getBytes(UTF_8);
    }

    @ParameterizedTest
    @MethodSource("io.grapevine.cache.Elements#collections")
    void aWriteBehindAPartitionBringsNoRemovedElementBack(TypedValue.Type type) {
        InMemoryCluster cluster = cluster(1);
        int[] sizes = {3, 130};
        for (Removal removal : Removal.values()) {
            for (int size : sizes) {
                Elements.add(cluster.cache(0), key(removal + "-" + size), type, 0, size, 0);
            }
        }
        cluster.awaitEqual();
        cluster.isolate(2);
        for (Removal removal : Removal.values()) {
            for (int size : sizes) {
                removal.apply(cluster.cache(0), key(removal + "-" + size), type);
                cluster.run(Duration.ofMillis(10));
                Elements.add(cluster.cache(2), key(removal + "-" + size), type, NEW, NEW + 1, 0);
            }
        }
        cluster.run(LONG);

        cluster.heal();
        cluster.afterEachEvent(() -> {
            for (Removal removal : Removal.values()) {
                assertThat(Elements.shown(cluster.cache(0), key(removal + "-3")).previousSetBit(NEW - 1)).as("at the node that removed it, %s", removal).isNegative();
            }
        });
        cluster.awaitEqual();

        for (Removal removal : Removal.values()) {
            for (int size : sizes) {
                BitSet shown = Elements.shown(cluster.cache(2), key(removal + "-" + size));
                assertThat(shown.previousSetBit(NEW - 1)).as("removed element of %d, %s", size, removal).isNegative();
                // An element outlives the removal of its collection, but a field goes with its document. Neither
                // displaces a value that was put in their place.
                boolean isReplaced = removal == Removal.BY_A_STRING || removal == Removal.BY_ANOTHER_TYPE
                        || removal == Removal.BY_A_STORED_VALUE;
                assertThat(shown.get(NEW)).as("the new element beside %d, %s", size, removal)
                        .isEqualTo(type != TypedValue.Type.DOCUMENT && !isReplaced || removal == Removal.EACH_ELEMENT);
                assertThat(cluster.cache(2).peek(key(removal + "-" + size), cluster.cache(2).nanos()) != null)
                        .as("a value is left of %d, %s", size, removal)
                        .isEqualTo(isReplaced || shown.get(NEW) || removal == Removal.THEN_WRITTEN_AGAIN);
            }
        }
    }

    @Test
    void aRemovalIsRememberedHoweverManyValuesComeAndGoAfterIt() {
        InMemoryCluster cluster = cluster(2);
        Elements.add(cluster.cache(0), key("session"), TypedValue.Type.HASH, 0, 3, 0);
        cluster.awaitEqual();
        cluster.isolate(1);
        cluster.isolate(2);
        Removal.KEY.apply(cluster.cache(0), key("session"), TypedValue.Type.HASH);
        cluster.run(Duration.ofSeconds(30));
        Elements.add(cluster.cache(2), key("session"), TypedValue.Type.HASH, NEW, NEW + 1, 0);
        for (int i = 0; i < 30_000; i++) {
            Elements.add(cluster.cache(0), key(i), TypedValue.Type.HASH, 0, 1, 0);
            Removal.KEY.apply(cluster.cache(0), key(i), TypedValue.Type.HASH);
        }
        cluster.run(LONG);
        cluster.heal();
        cluster.awaitEqual();
        assertThat(Elements.shown(cluster.cache(1), key("session"))).isEqualTo(Elements.range(NEW, NEW + 1));
    }

    @Test
    void anyNodeThatSawTheRemovalKeepsTheElementsAway() {
        InMemoryCluster cluster = cluster(3);
        Elements.add(cluster.cache(0), key("admins"), TypedValue.Type.SET, 0, 3, 0);
        cluster.awaitEqual();
        cluster.isolate(2);
        Removal.PREFIX.apply(cluster.cache(0), key("admins"), TypedValue.Type.SET);
        cluster.run(Duration.ofSeconds(1));
        Elements.add(cluster.cache(2), key("admins"), TypedValue.Type.SET, NEW, NEW + 1, 0);
        cluster.run(LONG);
        cluster.heal();
        cluster.isolate(0);
        cluster.run(LONG);
        assertThat(Elements.shown(cluster.cache(2), key("admins"))).isEqualTo(Elements.range(NEW, NEW + 1));
    }

    @Test
    void aPatchBringsNoFieldOfARemovedPlainValueBack() {
        InMemoryCluster cluster = cluster(4);
        cluster.cache(0).put(key("cart"), "{\"card\":\"<1>\"}".getBytes(UTF_8), WriteOptions.type("application/json"));
        cluster.awaitEqual();
        cluster.isolate(2);
        cluster.cache(0).remove(key("cart"), Precondition.NONE);
        cluster.run(Duration.ofSeconds(1));
        Elements.add(cluster.cache(2), key("cart"), TypedValue.Type.DOCUMENT, NEW, NEW + 1, 0);
        cluster.run(LONG);
        cluster.heal();
        cluster.awaitEqual();
        assertThat(Elements.shown(cluster.cache(2), key("cart")).get(1)).isFalse();
    }

    @Test
    void anElementThatTheRemoverHadNotSeenStays() {
        InMemoryCluster cluster = cluster(5);
        Elements.add(cluster.cache(2), key("queue"), TypedValue.Type.LIST, 0, 1, 0);
        cluster.awaitEqual();
        cluster.isolate(2);
        Elements.add(cluster.cache(2), key("queue"), TypedValue.Type.LIST, 1, 2, 0);
        cluster.run(Duration.ofSeconds(1));
        Elements.add(cluster.cache(0), key("queue"), TypedValue.Type.LIST, 2, 3, 0);
        Removal.EACH_ELEMENT.apply(cluster.cache(0), key("queue"), TypedValue.Type.LIST);
        cluster.run(LONG);
        cluster.heal();
        cluster.awaitEqual();
        assertThat(Elements.shown(cluster.cache(1), key("queue"))).isEqualTo(Elements.range(1, 2));
    }

    @Test
    void aValueThatIsStoredUnderItsFormerKeyKeepsItsElements() {
        InMemoryCluster cluster = cluster(6);
        Elements.add(cluster.cache(0), key("queue"), TypedValue.Type.LIST, 0, 200, 0);
        cluster.awaitEqual();
        TypedValue value = cluster.cache(0).values().get(key("queue"), ListValue.EMPTY);
        Removal.KEY.apply(cluster.cache(0), key("queue"), TypedValue.Type.LIST);
        cluster.awaitEqual();
        cluster.cache(0).values().replace(key("queue"), value, WriteOptions.FOREVER);
        cluster.awaitEqual();
        assertThat(Elements.shown(cluster.cache(1), key("queue"))).isEqualTo(Elements.range(0, 200));
    }

    @Test
    void aStoreThatIsRefusedRemovesNothing() {
        InMemoryCluster cluster = new InMemoryCluster(8, 2, MAX_BYTES, new CacheSettings(1_000, 1_000, WriteOptions.FOREVER, true));
        Elements.add(cluster.cache(1), key("k"), TypedValue.Type.LIST, 0, 3, 0);
        cluster.awaitEqual();
        cluster.isolate(1);
        assertThatThrownBy(() -> cluster.cache(0).values().replace(key("k"), ListValue.of(List.of(new byte[2_000])), WriteOptions.FOREVER))
                .hasMessageContaining("cache.maxCollectionBytes");
        cluster.driver(0).run((node, now) -> node.map().eviction().shed(node.map().siblings(node.map().key(key("k")), now.nanos()).get(0)));
        cluster.heal();
        Elements.add(cluster.cache(1), key("k"), TypedValue.Type.LIST, 3, 4, 0);
        cluster.awaitEqual();
        assertThat(Elements.shown(cluster.cache(0), key("k"))).isEqualTo(Elements.range(0, 4));
    }

    @Test
    void aWriteThatTheRepairingNodeHasNotHeardOfStillWins() {
        InMemoryCluster cluster = cluster(7);
        Elements.add(cluster.cache(0), key("k"), TypedValue.Type.HASH, 0, 3, 0);
        cluster.awaitEqual();
        cluster.isolate(1);
        cluster.isolate(2);
        Removal.KEY.apply(cluster.cache(0), key("k"), TypedValue.Type.HASH);
        cluster.run(Duration.ofSeconds(1));
        Elements.add(cluster.cache(1), key("k"), TypedValue.Type.HASH, NEW, NEW + 1, 0);
        cluster.run(Duration.ofSeconds(1));
        cluster.cache(2).put(key("k"), Elements.name(NEW + 1), WriteOptions.DEFAULT);
        cluster.run(LONG);
        cluster.heal();
        cluster.isolate(2);
        cluster.run(LONG);
        cluster.heal();
        cluster.awaitEqual();
        assertThat(Elements.shown(cluster.cache(0), key("k"))).isEqualTo(Elements.range(NEW + 1, NEW + 2));
    }

    @Slow
    @ParameterizedTest
    @MethodSource("io.grapevine.cache.Elements#allTypes")
    void whatWasGoneOnAllNodesNeverShowsAgain(TypedValue.Type type) {
        for (int seed : TestSize.seeds(0, SEEDS)) {
            new History(type, seed).run();
        }
    }

    /** Random writes, removals, partitions and waits on one key. Each element is added once. */
    private static final class History {

        private static final int STEPS = 60;
        private static final byte[] KEY = key("k");

        private final TypedValue.Type type;
        private final long seed;
        private final SplittableRandom random;
        private final InMemoryCluster cluster;
        private final List<String> steps = new ArrayList<>();
        private final BitSet goneEverywhere = new BitSet();
        /** The elements of collections that a client has removed. */
        private final BitSet removed = new BitSet();
        private int added;

        History(TypedValue.Type type, long seed) {
            this.type = type;
            this.seed = seed;
            random = new SplittableRandom(31 * seed + type.ordinal());
            cluster = cluster(seed);
        }

        void run() {
            for (int i = 0; i < STEPS; i++) {
                step(random.nextInt(cluster.size()));
                check();
            }
            cluster.heal();
            cluster.awaitEqual();
            BitSet back = check();
            back.and(removed);
            assertThat(back.stream()).as("removed by a client, and shown in the end; seed %d: %s", seed, steps).isEmpty();
        }

        private void step(int node) {
            ByteKeyCache cache = cluster.cache(node);
            int dice = random.nextInt(100);
            if (dice < 35) {
                steps.add(node + " adds " + added);
                Elements.add(cache, KEY, type, added, ++added, 0);
            } else if (dice < 50) {
                remove(node);
            } else if (dice < 60) {
                steps.add(node + " is cut off");
                cluster.isolate(node);
            } else if (dice < 68) {
                steps.add("healed");
                cluster.heal();
            } else {
                Duration time = dice < 72 ? Duration.ofSeconds(70) : dice < 86 ? Duration.ofSeconds(2) : Duration.ofNanos(random.nextInt(1_000_000));
                steps.add(time.toString());
                cluster.run(time);
            }
        }

        private void remove(int node) {
            ByteKeyCache cache = cluster.cache(node);
            BitSet before = Elements.shown(cache, KEY);
            int way = random.nextInt(Elements.isCollection(type) ? 4 : 2);
            steps.add(node + " removes " + (way == 0 ? "the key" : way == 1 ? "the prefix" : "an element"));
            if (way < 2) {
                (way == 0 ? Removal.KEY : Removal.PREFIX).apply(cache, KEY, type);
            } else {
                Elements.removeFirst(cache, KEY, type);
            }
            before.andNot(Elements.shown(cache, KEY));
            if (Elements.isCollection(type)) {
                removed.or(before);
            }
        }

        /** Returns what any node shows. */
        private BitSet check() {
            BitSet shown = new BitSet();
            for (int node = 0; node < cluster.size(); node++) {
                shown.or(Elements.shown(cluster.cache(node), KEY));
            }
            assertThat(shown.stream().filter(goneEverywhere::get)).as("gone on all nodes, and back; seed %d: %s", seed, steps).isEmpty();
            // An element that is still on its way to a node arrives there before its removal does.
            if (cluster.isQuiet()) {
                goneEverywhere.set(0, added);
                goneEverywhere.andNot(shown);
            }
            return shown;
        }
    }
}
