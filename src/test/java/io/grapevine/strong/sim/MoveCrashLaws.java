package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;
import static io.grapevine.strong.sim.Stories.node;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.cache.CacheEntry;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clients of node 1 move values among a few keys until that node is lost. The survivors have every value. */
@Slow
final class MoveCrashLaws {

    /** Values that travel in a datagram, in parts or a frame, and by a fetch. */
    private static final int[] VALUE_BYTES = {10, 700, 5_000, 240_000};

    private enum Kind {
        STRING("SET $to $value", "RENAME $from $to"),
        HASH("HSET $to field $value", "RENAME $from $to"),
        LIST("LPUSH $to $value", "LMOVE $from $to LEFT LEFT"),
        SET("SADD $to $value", "SMOVE $from $to $value"),
        SET_THEN_DEL("SET $to $value", "MULTI;SET $to $value;DEL $from;EXEC"),
        DEL_THEN_HSET("HSET $to field $value", "MULTI;DEL $from;HSET $to field $value;EXEC"),
        SCRIPT("SET $to $value", "EVAL redis.call('SET',KEYS[2],redis.call('GETDEL',KEYS[1])) 2 $from $to");

        final String create;
        final String move;

        Kind(String create, String move) {
            this.create = create;
            this.move = move;
        }
    }

    static LongStream seeds() {
        return IntStream.rangeClosed(1, TestSize.of(4, 12, 1_000)).mapToLong(TestSize::seed);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theSurvivorsHaveEveryValue(long seed) {
        Stories.simulate(seed, 3, true, run -> {
            SplittableRandom random = new SplittableRandom(seed);
            run.cluster.cacheBytes = 64 << 20;
            Stories.start(run);
            List<Mover> movers = new ArrayList<>();
            for (Kind kind : Kind.values()) {
                for (int bytes : VALUE_BYTES) {
                    movers.add(new Mover(run, random, kind, bytes));
                }
            }
            awaitEqualNodes(run);
            run.faults.setRoughness(random.nextBoolean() ? 0 : 0.1);
            node(run, 1).machine().uplink.limit(8_000_000L << random.nextInt(6));

            if (seed % 2 == 0) {
                // Node 1 skips its slow peers. It then sends them its records of removals, and they start exchanges.
                run.faults.pause(node(run, 2), 1_200 * MILLI);
                run.faults.pause(node(run, 3), 1_200 * MILLI);
                movers.forEach(Mover::move);
                run.simulator.run(1_150 * MILLI);
            }
            for (int round = random.nextInt(20, 50); round > 0; round--) {
                movers.forEach(Mover::move);
                runAndCheck(run, movers, run.simulator.duration(MILLI / 4, 80 * MILLI));
            }
            Stories.cutOff(run, 1);
            run.faults.powerOff(node(run, 1));
            run.faults.setRoughness(0);
            run.simulator.run(SECOND);
            awaitEqualNodes(run);

            assertThat(movers.stream().flatMap(Mover::lostValues)).isEmpty();
        });
    }

    /** Node 1 could be lost at any moment, so its peers must always have every value. */
    private static void runAndCheck(Run run, List<Mover> movers, long nanos) {
        long endNanos = run.simulator.nanos() + nanos;
        while (run.simulator.nanos() < endNanos) {
            List<Long> before = peerDigests(run);
            run.simulator.run(MILLI / 4);
            if (!peerDigests(run).equals(before)) {
                assertThat(movers.stream().flatMap(Mover::lostValues)).isEmpty();
            }
        }
    }

    private static List<Long> peerDigests(Run run) {
        return List.of(
                node(run, 2).driver().map().digest(),
                node(run, 3).driver().map().digest());
    }

    private static void awaitEqualNodes(Run run) {
        run.await("the nodes differ", () -> RenameScenario.areEqual(run), run.cluster::describe);
    }

    /** Moves one or two values, each time to a key that has neither. It does not wait for replies. */
    private static final class Mover {
        private final Run run;
        private final SplittableRandom random;
        private final Kind kind;
        private final String padding;
        /** Value {@code i} is in key {@code i}. */
        private final List<String> keys = new ArrayList<>();

        private final int valueCount;
        /** By the versions of a key, because it takes long to read a large value. */
        private final Map<List<Dot>, List<Integer>> knownValues = new HashMap<>();

        Mover(Run run, SplittableRandom random, Kind kind, int bytes) {
            this.run = run;
            this.random = random;
            this.kind = kind;
            padding = "v".repeat(bytes);
            valueCount = random.nextInt(1, 3);
            // A source ends as a tombstone, a small value or a tree.
            int restCount = kind == Kind.LIST || kind == Kind.SET ? new int[] {0, 2, 200}[random.nextInt(3)] : 0;
            String rest =
                    IntStream.range(0, restCount).mapToObj(String::valueOf).collect(joining(" "));
            List<Operation> setup = new ArrayList<>();
            for (int i = 0, keyCount = valueCount + random.nextInt(1, 3); i < keyCount; i++) {
                keys.add(kind + "/" + bytes + "/" + restCount + "/" + i);
                if (restCount > 0) {
                    setup.addAll(commands(kind.create.replace("$value", rest), i, i));
                }
                if (i < valueCount) {
                    setup.addAll(commands(kind.create, i, i));
                }
            }
            assertThat(run.clients.call(node(run, random.nextInt(1, 3)), setup)).noneMatch(Operation::hasErrorReply);
        }

        void move() {
            if (random.nextBoolean() && hasLastMoveRun()) {
                int from = random.nextInt(valueCount);
                int to = random.nextInt(valueCount, keys.size());
                run.clients.send(node(run, 1), commands(kind.move, from, to));
                Collections.swap(keys, from, to);
            }
        }

        private boolean hasLastMoveRun() {
            return IntStream.range(0, valueCount)
                    .allMatch(i ->
                            valuesIn(node(run, 1), keys.get(i).getBytes(UTF_8)).contains(i));
        }

        Stream<String> lostValues() {
            List<Integer> found = new ArrayList<>();
            for (String key : keys) {
                found.addAll(valuesIn(node(run, 2), key.getBytes(UTF_8)));
                found.addAll(valuesIn(node(run, 3), key.getBytes(UTF_8)));
            }
            return IntStream.range(0, valueCount)
                    .filter(i -> !found.contains(i))
                    .mapToObj(keys::get);
        }

        private List<Integer> valuesIn(NodeProcess node, byte[] key) {
            OrMap map = node.driver().map();
            long nanos = node.cache().nanos();
            List<Dot> versions =
                    map.siblings(map.key(key), nanos).stream().map(Entry::dot).toList();
            return knownValues.computeIfAbsent(versions, unknown -> {
                CacheEntry entry = node.cache().peek(key, nanos);
                String text = entry == null ? "" : entry.text();
                return IntStream.range(0, valueCount)
                        .filter(i -> text.contains("#" + i))
                        .boxed()
                        .toList();
            });
        }

        private List<Operation> commands(String template, int from, int to) {
            return Stream.of(template.split(";", -1))
                    .map(command -> Stream.of(command.split(" ", -1)).map(word -> switch (word) {
                        case "$from" -> keys.get(from);
                        case "$to" -> keys.get(to);
                        case "$value" -> "#" + from + padding;
                        default -> word;
                    }))
                    .map(words -> new Operation(Workload.UNCHECKED, words.toArray()))
                    .toList();
        }
    }
}
