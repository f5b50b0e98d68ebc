package io.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.grapevine.base.ClusterKey;
import io.grapevine.base.KeyedHash;
import io.grapevine.base.Now;
import io.grapevine.base.Origin;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.node.Pair.Side;
import io.grapevine.store.block.LargeDifference;
import io.grapevine.types.HashValue;
import io.grapevine.types.ScoredMember;
import io.grapevine.types.SetValue;
import io.grapevine.types.SortedSetValue;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Two nodes with a value of many elements. */
final class LargeValueScenario {

    private static final String KEY = "k";

    private final Pair pair = new Pair(7);

    @Test
    void aChangeOfManyElementsTakesAsFewBytesAsOneOfFew() {
        pair.run(3 * Pair.SECOND);
        Cost few = oneChange(10);
        oneChange(1_000); // loads all classes
        Cost many = oneChange(100_000);
        assertThat(many.sentBytes).as("%s for few", few).isLessThan(200).isLessThan(few.sentBytes + 100);
        // The value has 1.2 million bytes. Memory that was used is a measure of work which does not depend on the machine.
        assertThat(many.allocatedBytes).as("%s for few", few).isLessThan(few.allocatedBytes + 50_000);
    }

    /** With its first write, a node opens the connection by which it notices the end of its peer. */
    private void openConnections() {
        pair.run(3 * Pair.SECOND);
        for (Side side : List.of(pair.first, pair.second)) {
            change(side, "other", SetValue.EMPTY, (set, write) -> set.add(write, bytes("element")));
        }
    }

    private record Cost(int sentBytes, long allocatedBytes) {}

    /** What it takes to change a set of so many elements on both nodes. */
    private Cost oneChange(int elements) {
        change(pair.second, SetValue.EMPTY, (set, write) -> set.addAll(write, elements(0, elements)));
        pair.run(3 * Pair.SECOND);
        assertThat(value(pair.first, SetValue.EMPTY).size()).isEqualTo(elements);
        int[] bytes = new int[1];
        pair.intruder((stream, sent) -> bytes[0] += sent.length);
        long before = allocatedBytes();
        change(pair.second, SetValue.EMPTY, (set, write) -> set.add(write, bytes("another")));
        pair.pump();
        long allocated = allocatedBytes() - before;
        pair.intruder(null);
        assertThat(value(pair.first, SetValue.EMPTY).size()).isEqualTo(elements + 1);
        assertThat(pair.first.node.map().digest()).isEqualTo(pair.second.node.map().digest());
        change(pair.second, SetValue.EMPTY, (set, write) -> set.remove(write, bytes("another")));
        pair.pump();
        assertThat(value(pair.first, SetValue.EMPTY).size()).isEqualTo(elements);
        return new Cost(bytes[0], allocated);
    }

    /** Memory that was used is a measure of work which does not depend on the machine. */
    @Test
    void nobodyWaitsForAValueThatArrivesWhole() {
        OrMap writer = map(1);
        OrMap reader = map(2);
        Now now = pair.now();
        List<ScoredMember> members = IntStream.range(0, 30_000).mapToObj(i -> new ScoredMember(bytes("e" + i), i % 1_000)).toList();
        SortedSetValue set = SortedSetValue.of(members).copy(new Write(writer.self(), writer.hlc().tick(now), false));
        long merging = 0;
        for (String key : List.of("loads all classes", KEY)) {
            VersionedEntry first = arriving(writer, key, set);
            reader.typed().readAhead(now, first);
            long before = allocatedBytes();
            assertThat(reader.merge(now, first, List.of())).isEqualTo(OrMap.Merge.LIVE);
            merging = allocatedBytes() - before;
        }
        assertThat(merging).as("under the lock").isLessThan(20_000);
        SortedSetValue arrived = (SortedSetValue) TypedCopies.merge(reader.siblings(reader.key(bytes(KEY)), now.nanos()));
        assertThat(allocated(() -> assertThat(arrived.rank(bytes("e7"))).isEqualTo(236))).as("the first reader").isLessThan(20_000);

        // Both nodes write at the same time, so each reader merges both copies.
        SortedSetValue mine = arrived.put(new Write(reader.self(), reader.hlc().tick(now), false), bytes("e8"), -1);
        reader.typed().put(now, reader.key(bytes(KEY)), 'z', mine, VersionedEntry.FOREVER, true);
        VersionedEntry second = arriving(writer, KEY, set.put(new Write(writer.self(), writer.hlc().tick(now), true), bytes("e9"), -2));
        reader.typed().readAhead(now, second);
        assertThat(reader.merge(now, second, List.of())).isEqualTo(OrMap.Merge.LIVE);
        List<Entry> copies = reader.siblings(reader.key(bytes(KEY)), now.nanos());
        assertThat(copies).hasSize(2);
        assertThat(allocated(() -> assertThat(((SortedSetValue) TypedCopies.merge(copies)).rank(bytes("e8"))).isEqualTo(1))).as("both copies").isLessThan(100_000);
    }

    /** Thousands of elements that were changed meanwhile come as one difference. */
    @Test
    void nobodyWaitsForManyChangesThatArriveTogether() {
        OrMap writer = map(1);
        OrMap reader = map(2);
        Now now = pair.now();
        SortedSetValue set = SortedSetValue.EMPTY;
        Write write = new Write(writer.self(), writer.hlc().tick(now), false);
        for (int i = 0; i < 5_000; i++) {
            set = set.put(write, bytes("e" + i), i);
        }
        reader.merge(now, arriving(writer, KEY, set), List.of());
        Entry earlier = writer.siblings(writer.key(bytes(KEY)), now.nanos()).get(0);
        Write next = new Write(writer.self(), writer.hlc().tick(now), true);
        for (int i = 0; i < 2_000; i++) {
            set = set.put(next, bytes("e" + i), -i);
        }
        Entry later = Objects.requireNonNull(writer.typed().put(now, writer.key(bytes(KEY)), 'z', set, VersionedEntry.FOREVER, true).entry());
        LargeDifference difference = Objects.requireNonNull(LargeDifference.between(earlier, later, 1 << 20));
        Entry known = Objects.requireNonNull(reader.dots().entry(earlier.dot()));
        difference.applyAhead(known);
        assertThat(allocated(() -> VersionedEntry.of(later.dot(), later.timestamp(), 0, VersionedEntry.FOREVER, difference, known))).as("under the lock").isLessThan(2_000);
        VersionedEntry version = Objects.requireNonNull(VersionedEntry.of(later.dot(), later.timestamp(), 0, VersionedEntry.FOREVER, difference, known));
        assertThat(reader.merge(now, version, List.of(earlier.dot()))).isEqualTo(OrMap.Merge.LIVE);
        SortedSetValue arrived = (SortedSetValue) TypedCopies.merge(reader.siblings(reader.key(bytes(KEY)), now.nanos()));
        assertThat(arrived.encode()).isEqualTo(set.encode());
        assertThat(allocated(() -> assertThat(arrived.rank(bytes("e7"))).isEqualTo(1_992))).as("the first reader").isLessThan(20_000);
    }

    private static OrMap map(int number) {
        OrMap map = new OrMap(new Origin(number, number), KeyedHash.derive(new ClusterKey("test"), "digest"), new SplittableRandom(number));
        map.typed().setReader(TypedCopies.READER);
        return map;
    }

    /** A value as it comes from another node. */
    private VersionedEntry arriving(OrMap writer, String key, SortedSetValue value) {
        Entry entry = Objects.requireNonNull(writer.typed().put(pair.now(), writer.key(bytes(key)), 'z', value, VersionedEntry.FOREVER, true).entry());
        return new VersionedEntry(entry.dot(), entry.timestamp(), VersionedEntry.FOREVER, entry.wholeBlock());
    }

    private static long allocated(Runnable action) {
        action.run(); // loads all classes
        long before = allocatedBytes();
        action.run();
        return allocatedBytes() - before;
    }

    private static long allocatedBytes() {
        return ((ThreadMXBean) ManagementFactory.getThreadMXBean()).getCurrentThreadAllocatedBytes();
    }

    @Test
    void changesAtTheSameTimeMeetWithoutFetchingTheValue() {
        openConnections();
        change(pair.first, SortedSetValue.EMPTY, (set, write) -> {
            SortedSetValue many = set;
            for (int i = 0; i < 500; i++) {
                many = many.put(write, bytes("e" + i), i);
            }
            return many;
        });
        pair.run(3 * Pair.SECOND);
        int[] overStreams = new int[1];
        pair.intruder((stream, sent) -> overStreams[0] += stream == 0 ? 0 : sent.length);
        for (int round = 0; round < 20; round++) {
            int score = round;
            change(pair.first, SortedSetValue.EMPTY, (set, write) -> set.add(write, bytes("e7"), 1).put(write, bytes("first"), score));
            change(pair.second, SortedSetValue.EMPTY, (set, write) -> set.add(write, bytes("e7"), 1).remove(write, bytes("e" + (100 + score))));
            pair.pump();
            assertThat(value(pair.first, SortedSetValue.EMPTY).encode()).isEqualTo(value(pair.second, SortedSetValue.EMPTY).encode());
        }
        SortedSetValue merged = value(pair.first, SortedSetValue.EMPTY);
        assertThat(merged.size()).isEqualTo(481);
        assertThat(merged.score(bytes("e7"))).isEqualTo(47);
        assertThat(merged.rank(bytes("first"))).isEqualTo(19);
        assertThat(pair.first.node.map().digest()).isEqualTo(pair.second.node.map().digest());
        assertThat(overStreams[0]).isZero();
    }

    /** Values of few elements that are longer than a datagram: the copy from which a patch starts was just replaced by the peer, or by a third node's write. */
    @Test
    void changesOfLongTextsAtTheSameTimeMeetAtOnce() {
        openConnections();
        change(pair.first, HashValue.EMPTY, (hash, write) -> {
            HashValue many = hash;
            for (int i = 0; i < 100; i++) {
                many = many.put(write, bytes("field " + i), bytes("a text of some length " + i));
            }
            return many;
        });
        pair.run(3 * Pair.SECOND);
        int[] overStreams = new int[1];
        pair.intruder((stream, sent) -> overStreams[0] += stream == 0 ? 0 : sent.length);
        for (int round = 0; round < 20; round++) {
            byte[] text = bytes("text " + round);
            change(pair.first, HashValue.EMPTY, (hash, write) -> hash.put(write, bytes("first"), text));
            change(pair.second, HashValue.EMPTY, (hash, write) -> hash.put(write, bytes("second"), text));
            pair.pump();
            for (Side side : List.of(pair.first, pair.second)) {
                assertThat(value(side, HashValue.EMPTY).get(bytes("first"))).as("round %d", round).isEqualTo(text);
                assertThat(value(side, HashValue.EMPTY).get(bytes("second"))).as("round %d", round).isEqualTo(text);
            }
        }
        assertThat(overStreams[0]).isZero();
    }

    @Test
    void changesOfManyElementsShareDatagramsAsThoseOfFew() {
        pair.second.syncWrites = false;
        pair.run(3 * Pair.SECOND);
        for (int elements : List.of(10, 1_000)) {
            change(pair.second, SetValue.EMPTY, (set, write) -> set.addAll(write, elements(0, elements)));
            pair.run(3 * Pair.SECOND);
            int datagrams = 0;
            for (int i = 0; i < 20; i++) {
                int number = i;
                change(pair.second, SetValue.EMPTY, (set, write) -> set.add(write, bytes("e" + number % 10)));
                while (pair.second.node.pollDatagram(pair.now()) != null) {
                    datagrams++;
                }
            }
            assertThat(datagrams).as("before the first one is acknowledged, with %d elements", elements).isEqualTo(1);
            pair.run(3 * Pair.SECOND);
            assertThat(pair.first.node.map().digest()).isEqualTo(pair.second.node.map().digest());
        }
    }

    /** The peer has none of the versions in between. */
    @Test
    void manyChangesOfOneElementAreSentAsTheDifferenceFromWhatThePeerHas() {
        pair.run(3 * Pair.SECOND);
        change(pair.second, SortedSetValue.EMPTY, (set, write) -> {
            SortedSetValue many = set;
            for (int i = 0; i < 500; i++) {
                many = many.put(write, bytes("e" + i), i);
            }
            return many;
        });
        pair.run(3 * Pair.SECOND);
        int[] overStreams = new int[1];
        pair.intruder((stream, sent) -> overStreams[0] += stream == 0 ? 0 : sent.length);
        for (int i = 0; i < 600; i++) {
            int score = 1_000 + i;
            change(pair.second, SortedSetValue.EMPTY, (set, write) -> set.put(write, bytes("e7"), score));
        }
        pair.pump();
        assertThat(value(pair.first, SortedSetValue.EMPTY).score(bytes("e7"))).as("without a moment's delay").isEqualTo(1_599);
        assertThat(overStreams[0]).isZero();
    }

    /** Each of them is short, but together they take ten times as much as a datagram has. */
    @Test
    void manyChangesOfDifferentElementsComeInSeveralDatagrams() {
        pair.run(3 * Pair.SECOND);
        change(pair.second, SortedSetValue.EMPTY, (set, write) -> {
            SortedSetValue many = set;
            for (int i = 0; i < 1_000; i++) {
                many = many.put(write, bytes("member " + i), i);
            }
            return many;
        });
        pair.run(3 * Pair.SECOND);
        int[] overStreams = new int[1];
        pair.intruder((stream, sent) -> overStreams[0] += stream == 0 ? 0 : sent.length);
        for (int lost = 0; lost < 3; lost++) {
            for (int i = 0; i < 400; i++) {
                int number = i * 7 % 1_000;
                change(pair.second, SortedSetValue.EMPTY, (set, write) -> set.add(write, bytes("member " + number), 1));
            }
            pair.lose(lost);
            pair.pump();
            pair.run(lost * Pair.SECOND);
            assertThat(value(pair.first, SortedSetValue.EMPTY).encode()).as("%d lost", lost).isEqualTo(value(pair.second, SortedSetValue.EMPTY).encode());
            assertThat(pair.first.node.map().digest()).as("%d lost", lost).isEqualTo(pair.second.node.map().digest());
            assertThat(overStreams[0]).as("%d lost", lost).isLessThanOrEqualTo(lost * 15_000);
        }
    }

    /** However many others were changed since. */
    @Test
    void changesThatDoNotFitIntoADatagramAreFetchedWithoutTheRest() {
        pair.run(3 * Pair.SECOND);
        change(pair.second, SetValue.EMPTY, (set, write) -> set.addAll(write, elements(0, 30_000)));
        pair.run(3 * Pair.SECOND);
        for (int i = 0; i < 40; i++) {
            change(pair.second, "other " + i, SetValue.EMPTY, (set, write) -> set.addAll(write, elements(0, 150)));
        }
        pair.run(3 * Pair.SECOND);
        int[] bytes = new int[1];
        pair.intruder((stream, sent) -> bytes[0] += sent.length);
        for (int from = 30_000; from < 33_000; from += 1_000) {
            int first = from;
            change(pair.second, SetValue.EMPTY, (set, write) -> set.addAll(write, elements(first, first + 1_000)));
        }
        pair.run(Pair.SECOND);
        assertThat(value(pair.first, SetValue.EMPTY).size()).isEqualTo(33_000);
        assertThat(pair.first.node.map().digest()).isEqualTo(pair.second.node.map().digest());
        assertThat(bytes[0]).isLessThan(60_000);
    }

    /** Each version is replaced before the peer can ask for it. */
    @Test
    void aPeerFollowsWhileMoreIsWrittenThanFitsIntoADatagram() {
        pair.run(3 * Pair.SECOND);
        change(pair.second, SetValue.EMPTY, (set, write) -> set.addAll(write, elements(0, 2_000)));
        pair.run(3 * Pair.SECOND);
        int[] rounds = new int[1];
        int[] known = new int[1];
        pair.intruder((stream, sent) -> {
            if (rounds[0] < 60) {
                int from = 2_000 + 200 * rounds[0]++;
                known[0] = value(pair.first, SetValue.EMPTY).size();
                change(pair.second, SetValue.EMPTY, (set, write) -> set.addAll(write, elements(from, from + 200)));
            }
        });
        change(pair.second, SetValue.EMPTY, (set, write) -> set.add(write, bytes("first")));
        pair.run(Pair.SECOND);
        assertThat(known[0]).as("elements before the last round, of 13,801").isGreaterThan(10_000);
        assertThat(value(pair.first, SetValue.EMPTY).size()).isEqualTo(14_001);
    }

    @Test
    void lostChangesAreSentAgainAndLaterOnesWaitForThem() {
        pair.run(3 * Pair.SECOND);
        change(pair.second, SetValue.EMPTY, (set, write) -> set.addAll(write, elements(0, 5_000)));
        pair.run(3 * Pair.SECOND);
        int[] overStreams = new int[1];
        pair.intruder((stream, sent) -> overStreams[0] += stream == 0 ? 0 : sent.length);
        for (int i = 0; i < 30; i++) {
            int number = i;
            change(pair.second, SetValue.EMPTY, (set, write) -> set.add(write, bytes("more" + number)));
            pair.lose(i % 3);
            pair.run(Pair.MILLI);
        }
        pair.run(Pair.SECOND);
        assertThat(value(pair.first, SetValue.EMPTY).size()).isEqualTo(5_030);
        assertThat(overStreams[0]).as("the whole value has 60,000 bytes").isLessThan(5_000);
    }

    private static List<byte[]> elements(int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> bytes("e" + i)).toList();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private <V extends TypedValue> void change(Side side, V empty, BiFunction<V, Write, V> change) {
        change(side, KEY, empty, change);
    }

    private <V extends TypedValue> void change(Side side, String key, V empty, BiFunction<V, Write, V> change) {
        List<Entry> copies = side.node.map().siblings(side.key(key), pair.now().nanos());
        V before = value(copies, empty);
        V after = change.apply(before, TypedCopies.beginWrite(side.node.map(), pair.now(), copies, before));
        if (after.isLarge()) {
            side.write(pair.now(), () -> side.node.typedWrites()
                    .put(pair.now(), side.key(key), after, VersionedEntry.FOREVER, true));
        } else {
            side.write(pair.now(), () -> side.node.typedWrites()
                    .put(pair.now(), side.key(key), after, after.encode(), VersionedEntry.FOREVER, true));
        }
    }

    private <V extends TypedValue> V value(Side side, V empty) {
        return value(side.node.map().siblings(side.key(KEY), pair.now().nanos()), empty);
    }

    @SuppressWarnings("unchecked")
    private static <V extends TypedValue> V value(List<Entry> copies, V empty) {
        return copies.isEmpty() ? empty : (V) TypedCopies.merge(copies);
    }
}
