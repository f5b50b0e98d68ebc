package io.grapevine.tools.sim;

import io.grapevine.base.Now;
import io.grapevine.crdt.Dot;
import io.grapevine.crdt.Entry;
import io.grapevine.crdt.OrMap;
import io.grapevine.crdt.VersionedEntry;
import io.grapevine.node.Node;
import io.grapevine.node.TypedCopies;
import io.grapevine.store.block.Key;
import io.grapevine.types.CounterValue;
import io.grapevine.types.DocumentNode;
import io.grapevine.types.DocumentValue;
import io.grapevine.types.HashValue;
import io.grapevine.types.InvalidJsonException;
import io.grapevine.types.Json;
import io.grapevine.types.TypedValue;
import io.grapevine.types.Write;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Clients that increment counters on all nodes, and the check that no increment is lost or counted twice.
 *
 * <p>The n-th increment of a counter adds 2^n. So the binary digits of its value tell which increments are in it, and a node has to show exactly those
 * behind its live entries.
 */
final class CounterClients {

    /** How many counters are in use at a time. */
    private static final int COUNTERS = 3;
    /** After so many increments, another counter takes the place of a full one, so that numbers stay short. */
    private static final int INCREMENTS = 96;

    /** So many fields that the map holds a hash or a document as a {@link io.grapevine.base.LargeValue}. */
    private static final int OTHER_FIELDS = 150;
    /** What a copy of such a value weighs, at most. */
    private static final long COPY_BYTES = 16 << 10;
    private static final byte[] FIELD = {'n'};

    /** The other members of a document. */
    private static final Json OTHERS = others();

    private static Json others() {
        StringBuilder text = new StringBuilder("{\"0\":0");
        for (int i = 1; i < OTHER_FIELDS; i++) {
            text.append(",\"").append(i).append("\":").append(i);
        }
        try {
            return Json.read(text.append('}').toString().getBytes(StandardCharsets.UTF_8));
        } catch (InvalidJsonException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The number that some copies have merged to. Their contents are immutable. */
    private record Reading(List<Object> contents, BigInteger number) {

        boolean isOf(List<Object> others) {
            return others.size() == contents.size()
                    && IntStream.range(0, others.size()).allMatch(i -> isSame(others.get(i), contents.get(i)));
        }

        /** Each read of a short block returns a new array. */
        private static boolean isSame(Object one, Object other) {
            return one == other
                    || one instanceof byte[] block && other instanceof byte[] bytes && Arrays.equals(block, bytes);
        }
    }

    private static final class Counter {
        private final byte[] key;
        private final TypedValue empty;
        private final Map<ProcessRun, Reading> readings = new LinkedHashMap<>();
        private int increments;

        /** @param number of three, the first one is a document, the second one a counter, and the third one a field of a hash */
        Counter(int number) {
            this.key = ("counter-" + number).getBytes(StandardCharsets.UTF_8);
            this.empty = switch (number % 3) {
                case 0 -> DocumentValue.EMPTY;
                case 1 -> CounterValue.ZERO;
                default -> HashValue.EMPTY;
            };
        }

        TypedValue add(List<Entry> copies, OrMap map, Now now, String amount) {
            TypedValue before = copies.isEmpty() ? empty : TypedCopies.merge(copies);
            Write write = TypedCopies.beginWrite(map, now, copies, before);
            if (before instanceof CounterValue counter) {
                return counter.add(write, amount);
            } else if (before instanceof DocumentValue document) {
                // Each amount is a member of an object, which two nodes may make at the same time.
                DocumentValue whole = document.size() < OTHER_FIELDS ? document.merge(write, null, OTHERS) : document;
                return whole.merge(write, null, Json.member(FIELD, Json.member(amount.getBytes(StandardCharsets.UTF_8), Json.TRUE)));
            }
            HashValue hash = (HashValue) before;
            for (int i = hash.size(); i < OTHER_FIELDS; i++) {
                hash = hash.put(write, ("field-" + i).getBytes(StandardCharsets.UTF_8), FIELD);
            }
            return hash.add(write, FIELD, amount);
        }

        /** What a process shows. Merges its copies only if they differ from those that it had last time. */
        BigInteger number(ProcessRun run, List<Entry> copies) {
            List<Object> contents = copies.stream().map(Entry::content).toList();
            Reading last = readings.get(run);
            if (last == null || !last.isOf(contents)) {
                last = new Reading(contents, number(copies));
                readings.put(run, last);
            }
            return last.number;
        }

        private BigInteger number(List<Entry> copies) {
            TypedValue value = copies.isEmpty() ? empty : TypedCopies.merge(copies);
            if (value instanceof DocumentValue document) {
                DocumentNode root = document.root();
                DocumentNode amounts = root == null ? null : root.member(FIELD);
                return amounts == null ? BigInteger.ZERO : amounts.children().stream()
                        .map(amount -> new BigInteger(new String(amount.memberName(), StandardCharsets.UTF_8))).reduce(BigInteger.ZERO, BigInteger::add);
            }
            byte[] text = value instanceof HashValue hash ? hash.get(FIELD) : ((CounterValue) value).text();
            return text == null ? BigInteger.ZERO : new BigInteger(new String(text, StandardCharsets.UTF_8));
        }
    }

    private final SimulatedHosts cluster;
    private final WriteHistory history;
    private final SplittableRandom random;
    private final List<Counter> counters = new ArrayList<>();
    /** The increments that each entry contains. */
    private final Map<Dot, BitSet> contents = new LinkedHashMap<>();
    private final Map<ProcessRun, Long> digests = new LinkedHashMap<>();
    /** The increments that each process has shown. While it runs, none of them may get lost. */
    private final Map<ProcessRun, Map<Counter, BitSet>> shown = new LinkedHashMap<>();
    private int nextChecked;

    CounterClients(SimulatedHosts cluster, WriteHistory history, SplittableRandom random) {
        this.cluster = cluster;
        this.history = history;
        this.random = random;
    }

    /** How much memory the counters of a scenario may take on one node, if each node has written a copy of each. */
    static long mostBytes(Scenario scenario) {
        double seconds = scenario.durationNanos() / 1e9;
        double increments = scenario.load().writesPerSecond() * seconds * scenario.mishaps().increments();
        return increments == 0 ? 0 : (COUNTERS + (long) increments / INCREMENTS) * scenario.nodes() * COPY_BYTES;
    }

    /** Increments one of the counters at this node. */
    void increment(ProcessRun run) {
        if (counters.size() < COUNTERS) {
            counters.add(new Counter(counters.size()));
        }
        int place = counters.size() - 1 - random.nextInt(Math.min(COUNTERS, counters.size()));
        Counter counter = counters.get(place);
        if (counter.increments == INCREMENTS) {
            counter = new Counter(counters.size());
            counters.add(counter);
        }
        Counter chosen = counter;
        cluster.request(run, (node, now) -> increment(node, now, chosen));
    }

    private void increment(Node node, Now now, Counter counter) {
        Key key = node.map().key(counter.key);
        List<Entry> copies = node.map().siblings(key, now.nanos());
        TypedValue after = counter.add(copies, node.map(), now, BigInteger.TWO.pow(counter.increments).toString());
        Entry written = after.isLarge()
                ? node.typedWrites().put(now, key, after, VersionedEntry.FOREVER, true)
                : node.typedWrites().put(now, key, after, after.encode(), VersionedEntry.FOREVER, true);
        BitSet content = contentOf(copies);
        content.set(counter.increments++);
        contents.put(written.dot(), content);
        history.skipTo(node.map().self(), written.number());
    }

    private BitSet contentOf(List<Entry> copies) {
        BitSet content = new BitSet();
        copies.forEach(copy -> content.or(contents.getOrDefault(copy.dot(), new BitSet())));
        return content;
    }

    /** Checks one of the counters, if the node has changed. */
    void afterInput(ProcessRun run) {
        if (counters.isEmpty()) {
            return;
        }
        long digest = run.node.map().digest();
        Long before = digests.put(run, digest);
        if (before == null || before != digest) {
            check(run, counters.get(nextChecked++ % counters.size()));
        }
    }

    void onEnded(ProcessRun run) {
        digests.remove(run);
        shown.remove(run);
        counters.forEach(counter -> counter.readings.remove(run));
    }

    /**
     * Checks all counters of all nodes, when these have become equal.
     *
     * @param evicts whether nodes may have evicted counters
     */
    void judgeAtEnd(boolean evicts) {
        counters.forEach(counter -> counter.readings.clear());
        for (ProcessRun run : cluster.running()) {
            for (Counter counter : counters) {
                BitSet last = check(run, counter);
                for (Map<Counter, BitSet> before : shown.values()) {
                    BitSet lost = (BitSet) before.getOrDefault(counter, last).clone();
                    lost.andNot(last);
                    if (!evicts && !lost.isEmpty()) {
                        throw cluster.violated("no increment is lost that a survivor held", run + " lacks " + lost + " of "
                                + new String(counter.key, StandardCharsets.UTF_8));
                    }
                }
            }
        }
    }

    /** Returns which increments the node shows. */
    private BitSet check(ProcessRun run, Counter counter) {
        List<Entry> copies = run.node.map().siblings(run.node.map().key(counter.key), run.host.clock.local(cluster.nanos()));
        BigInteger sum = counter.number(run, copies);
        BitSet expected = contentOf(copies);
        for (int i = 0; i < counter.increments; i++) {
            if (sum.testBit(i) != expected.get(i)) {
                throw cluster.violated("each increment counts once", run + " shows " + new String(counter.key, StandardCharsets.UTF_8)
                        + (expected.get(i) ? " without" : " with") + " increment " + i + ", which its entries " + (expected.get(i) ? "contain" : "do not contain"));
            }
        }
        shown.computeIfAbsent(run, of -> new LinkedHashMap<>()).computeIfAbsent(counter, of -> new BitSet()).or(expected);
        return expected;
    }
}
