package io.grapevine.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Origin;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.testkit.InMemoryCluster;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import io.grapevine.types.CounterValue;
import io.grapevine.types.DocumentNode;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.HashValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Values that thousands of runs have written accept changes, replicate them in few bytes, and stay exact. */
final class OldValuesLaws {

    private static final byte[] KEY = "old".getBytes(UTF_8);

    /** A history takes quadratic time to write, so a longer one is merged from concurrent branches. */
    private static final int BRANCH_RUNS = TestSize.of(1_000, 10_000);

    /** A value with numbers that clients add to, and with other elements. */
    enum Shape {
        COUNTER(TypedValue.Type.COUNTER, 1, 0),
        HASH(TypedValue.Type.HASH, 1, 1),
        HASH_OF_MANY_NUMBERS(TypedValue.Type.HASH, 15, 1),
        LARGE_HASH(TypedValue.Type.HASH, 2, 200),
        LARGE_SORTED_SET(TypedValue.Type.SORTED_SET, 1, 200),
        DOCUMENT(TypedValue.Type.DOCUMENT, 1, 1),
        LARGE_DOCUMENT(TypedValue.Type.DOCUMENT, 1, 200);

        final TypedValue.Type type;
        final int numbers;
        final int others;

        Shape(TypedValue.Type type, int numbers, int others) {
            this.type = type;
            this.numbers = numbers;
            this.others = others;
        }

        TypedValue addToAll(TypedValue value, Write write) {
            TypedValue next = value;
            for (int i = 0; value.isEmpty() && i < others; i++) {
                next = Elements.with(next, write, i, 0);
            }
            if (value.isEmpty() && type == TypedValue.Type.DOCUMENT) {
                next = Elements.patch(next, write, "{\"n0\":0}");
            }
            for (int i = 0; i < numbers; i++) {
                next = add(next, write, i);
            }
            return next;
        }

        TypedValue add(TypedValue value, Write write, int number) {
            return switch (type) {
                case COUNTER -> ((CounterValue) value).add(write, 1);
                case HASH -> ((HashValue) value).add(write, name(number), 1);
                case SORTED_SET -> ((SortedSetValue) value).add(write, name(number), 1);
                default -> ((DocumentValue) value).add(write, member(value, number), BigDecimal.ONE);
            };
        }

        long total(TypedValue value) {
            long total = 0;
            for (int i = 0; i < numbers; i++) {
                total += switch (type) {
                    case COUNTER -> parse(((CounterValue) value).text());
                    case HASH -> parse(requireNonNull(((HashValue) value).get(name(i))));
                    case SORTED_SET ->
                        requireNonNull(((SortedSetValue) value).score(name(i))).longValue();
                    default -> parse(member(value, i).json());
                };
            }
            return total;
        }

        private DocumentNode member(TypedValue document, int number) {
            return requireNonNull(
                    requireNonNull(((DocumentValue) document).root()).member(name(number)));
        }

        private byte[] name(int number) {
            return ("n" + number % numbers).getBytes(UTF_8);
        }

        private static long parse(byte[] text) {
            return Long.parseLong(new String(text, UTF_8));
        }
    }

    private InMemoryCluster cluster = newCluster(1);

    @Slow
    @ParameterizedTest
    @MethodSource("io.grapevine.cache.Elements#allTypes")
    void acceptsChangesAndARemovalAfterTenThousandRestarts(TypedValue.Type type) {
        // A Bloom filter ignores an element that it has.
        int[] next = {1_000};
        age(
                KEY,
                type,
                10_000,
                (value, write) -> Elements.with(value, write, type == TypedValue.Type.BLOOM ? next[0]++ : 0, 0));
        for (int node = 0; node < cluster.size(); node++) {
            Elements.add(cluster.cache(node), KEY, type, 20 + node, 21 + node, 0);
        }
        cluster.awaitEqual();
        assertThat(Elements.shown(cluster.cache(0), KEY).stream()).contains(20, 21, 22);
        cluster.cache(0).remove(KEY, Precondition.NONE);
        cluster.awaitEqual();
        cluster.restart(1);
        cluster.awaitEqual();
        Elements.add(cluster.cache(1), KEY, type, 30, 31, 0);
        cluster.awaitEqual();
        assertThat(Elements.shown(cluster.cache(2), KEY).stream()).containsExactly(30);
    }

    @ParameterizedTest
    @EnumSource
    void anAdditionAfterAThousandRestartsSendsAtMostTwiceTheBytes(Shape shape) {
        byte[] young = "new".getBytes(UTF_8);
        age(young, shape.type, 1, shape::addToAll);
        age(KEY, shape.type, 1_000, shape::addToAll);
        for (int concurrent : List.of(1, 3)) {
            long whenNew = bytesOfAddition(young, shape, concurrent);
            long whenOld = bytesOfAddition(KEY, shape, concurrent);
            System.out.printf("%s, %d at once: %d bytes when new, %d when old%n", shape, concurrent, whenNew, whenOld);
            assertThat(whenOld).as("%d at once", concurrent).isLessThan(2 * whenNew);
        }
    }

    @Test
    void aDocumentKeepsNoAnchorsOfOverwrittenMembers() {
        age(KEY, TypedValue.Type.DOCUMENT, 200, (value, write) -> Elements.with(value, write, 0, 0));
        assertThat(read(0, Shape.DOCUMENT).partCount()).isLessThan(8);
    }

    @Slow
    @ParameterizedTest
    @EnumSource
    void staysExactThroughPartitionsAndOldSnapshots(Shape shape) {
        for (int seed : TestSize.seeds(0, TestSize.of(2, 100))) {
            cluster = newCluster(seed);
            SplittableRandom random = new SplittableRandom(seed);
            age(KEY, shape.type, shape == Shape.COUNTER ? 300 : 60, shape::addToAll);
            List<List<VersionedEntry>> snapshots = new ArrayList<>(List.of(snapshot(0)));
            long total = shape.total(read(0, shape));
            if (shape.others > 0) {
                Elements.removeFirst(cluster.cache(0), KEY, shape.type);
            }
            for (int step = 0; step < 60; step++) {
                int node = random.nextInt(cluster.size());
                switch (random.nextInt(12)) {
                    case 0 -> cluster.isolate(node);
                    case 1 -> cluster.heal();
                    case 2 -> snapshots.add(snapshot(node));
                    case 3 -> restart(node, snapshots.get(random.nextInt(snapshots.size())));
                    case 4 -> skipDays(random.nextInt(10));
                    default -> {
                        add(node, KEY, shape, random.nextInt(shape.numbers));
                        total++;
                    }
                }
                cluster.run(Duration.ofMillis(random.nextInt(3)));
            }
            cluster.heal();
            cluster.awaitEqual();
            assertThat(shape.total(read(0, shape))).as("seed %d", seed).isEqualTo(total);
            if (shape.others > 0) {
                assertThat(Elements.shown(cluster.cache(0), KEY).get(0))
                        .as("seed %d", seed)
                        .isFalse();
            }
        }
    }

    @Test
    void aCounterIsCompactedOnlyAfterALongPartitionHasHealed() {
        age(KEY, TypedValue.Type.COUNTER, 300, Shape.COUNTER::addToAll);
        cluster.isolate(2);
        add(0, KEY, Shape.COUNTER, 0);
        add(2, KEY, Shape.COUNTER, 0);
        skipDays(10);
        add(0, KEY, Shape.COUNTER, 0);
        add(2, KEY, Shape.COUNTER, 0);
        long[] total = {304};
        // This write comes between the return of the member and the first exchange with it.
        cluster.afterEachEvent(() -> {
            if (total[0] == 304
                    && cluster.driver(0)
                            .call((node, now) -> !node.roster().isAnyAbsent()
                                    && node.roster().isCurrent())) {
                add(0, KEY, Shape.COUNTER, 0);
                total[0]++;
            }
        });
        cluster.heal();
        cluster.awaitEqual();
        cluster.run(Duration.ofSeconds(5));
        add(0, KEY, Shape.COUNTER, 0);
        cluster.awaitEqual();
        assertThat(Shape.COUNTER.total(read(2, Shape.COUNTER))).isEqualTo(306);
        assertThat(read(2, Shape.COUNTER).encode().length).isLessThan(500);
    }

    /** The history of an old counter is far longer than {@code cache.maxValueBytes} here. */
    private static InMemoryCluster newCluster(int seed) {
        return new InMemoryCluster(seed, 3, 64 << 20, new CacheSettings(1_024, 8 << 20, WriteOptions.FOREVER, false));
    }

    /** Stores a value that so many runs have changed once each, too recently for any compaction. */
    private void age(byte[] key, TypedValue.Type type, int runs, BiFunction<TypedValue, Write, TypedValue> change) {
        SplittableRandom random = new SplittableRandom(runs);
        cluster.driver(0).run((node, now) -> {
            TypedValue value = Elements.empty(type);
            TypedValue first = value;
            TypedValue branch = value;
            for (int left = runs; left > 0; left--) {
                long timestamp = (now.wallMillis() - left * 30_000L << 16) + random.nextInt(1 << 28);
                branch = change.apply(branch, new Write(Origin.random(random), timestamp, false));
                first = left == runs ? branch : first;
                if (left % BRANCH_RUNS == 1) {
                    value = value.join(branch);
                    branch = first;
                }
            }
            if (value.isLarge()) {
                node.typedWrites().put(now, node.map().key(key), value, VersionedEntry.FOREVER, true);
            } else {
                node.typedWrites().put(now, node.map().key(key), value, value.encode(), VersionedEntry.FOREVER, true);
            }
        });
        cluster.awaitEqual();
    }

    /** The traffic of the whole cluster for each addition, while the nodes take turns or add concurrently. */
    private long bytesOfAddition(byte[] key, Shape shape, int concurrent) {
        int count = 18;
        cluster.run(Duration.ofSeconds(2));
        long before = cluster.sentBytes();
        for (int i = 0; i < count; i++) {
            add(i % cluster.size(), key, shape, i / 2);
            if ((i + 1) % concurrent == 0) {
                cluster.run(Duration.ofMillis(2));
                cluster.awaitEqual();
            }
        }
        return (cluster.sentBytes() - before) / count;
    }

    private void add(int node, byte[] key, Shape shape, int number) {
        cluster.cache(node)
                .values()
                .change(key, Elements.empty(shape.type), (value, write) -> shape.add(value, write, number));
    }

    private TypedValue read(int node, Shape shape) {
        return cluster.cache(node).values().get(KEY, Elements.empty(shape.type));
    }

    /** The nodes first get the time to notice who is gone, or back. */
    private void skipDays(int days) {
        cluster.run(Duration.ofSeconds(20));
        cluster.skip(Duration.ofDays(days));
        cluster.run(Duration.ofSeconds(1));
    }

    private List<VersionedEntry> snapshot(int index) {
        return cluster.driver(index)
                .call((node, now) -> node.map().siblings(node.map().key(KEY), now.nanos()).stream()
                        .map(entry -> entry.version(now))
                        .toList());
    }

    /** Replicates the node's writes first, because a crash would lose them. */
    private void restart(int index, List<VersionedEntry> snapshot) {
        cluster.heal();
        cluster.awaitEqual();
        cluster.restart(index);
        cluster.driver(index)
                .run((node, now) -> snapshot.forEach(version -> node.map().merge(now, version, List.of())));
    }
}
