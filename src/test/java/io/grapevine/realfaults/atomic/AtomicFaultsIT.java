package io.grapevine.realfaults.atomic;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grapevine.base.Bytes;
import io.grapevine.node.atomic.AtomicClient;
import io.grapevine.node.atomic.AtomicEntry;
import io.grapevine.node.atomic.AtomicHistory;
import io.grapevine.node.atomic.AtomicLoad;
import io.grapevine.node.atomic.AtomicLoad.Told;
import io.grapevine.node.atomic.Condition;
import io.grapevine.node.atomic.LeaseCheck;
import io.grapevine.node.atomic.LockEntry;
import io.grapevine.node.atomic.Observed;
import io.grapevine.node.atomic.Operation;
import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Add;
import io.grapevine.node.atomic.Operation.Get;
import io.grapevine.node.atomic.Operation.Put;
import io.grapevine.node.atomic.Outcome;
import io.grapevine.node.atomic.Outcome.Status;
import io.grapevine.testkit.Links;
import io.grapevine.testkit.Namespaces;
import io.grapevine.testkit.Patience;
import io.grapevine.testkit.Required;
import io.grapevine.testkit.SecondStage;
import io.grapevine.testkit.TestSize;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Atomic keys of real processes with real faults: three nodes vote, a fourth one does not. Clients call all of them over HTTP, and {@link
 * AtomicHistory} judges what they saw. {@code -Dgrapevine.atomic.rounds=20} makes it a long run, {@code -Dgrapevine.atomic.seed} repeats
 * its order of faults.
 */
@SecondStage
final class AtomicFaultsIT {

    private static final int NODES = 4;
    private static final int VOTERS = 3;
    private static final int ROUNDS = Integer.getInteger("grapevine.atomic.rounds", 1);
    private static final long SEED = Long.getLong("grapevine.atomic.seed", TestSize.seed(1));
    /** Enough to be in many of the registers. */
    private static final int LASTING_KEYS = 200;

    /** What happens to one voter, which then goes on. */
    private enum FaultKind {
        /** SIGSTOP and SIGCONT. */
        STOP,
        /** The voter and all others do not reach each other. */
        CUT_OFF,
        /** The voter reaches nobody, and hears everybody. */
        ONE_WAY,
        /** A third of all packets between nodes is lost. */
        LOSS
    }

    @TempDir
    private Path directory = Path.of("");

    private final Random random = new Random(SEED);
    /** Never counted down: waiting for it is a pause. */
    private final CountDownLatch never = new CountDownLatch(1);

    @Test
    void isLinearizableWhateverHappensToOneVoter() throws Exception {
        Required.orSkip("atomic keys under faults of the network", "grapevine.faults.required", Namespaces.missing());
        System.err.println("atomic keys under real faults: -Dgrapevine.atomic.seed=" + SEED);
        try (VoterProcesses nodes = new VoterProcesses(directory, NODES, VOTERS, random)) {
            IntStream.range(0, NODES).forEach(nodes::start);
            nodes.awaitReady();
            awaitAnswers(nodes);
            Map<Bytes, AtomicEntry> lasting = writeLastingKeys(nodes);
            List<Observed> history;
            try (AtomicLoad load = new AtomicLoad(NODES, nodes::client, random)) {
                for (int round = 0; round < ROUNDS; round++) {
                    List<FaultKind> kinds = Arrays.asList(FaultKind.values());
                    Collections.shuffle(kinds, random);
                    for (FaultKind kind : kinds) {
                        execute(kind, nodes, load);
                    }
                    restartOneByOne(nodes, load);
                }
                history = load.finish(random);
                report(load.calls());
            }
            judge(history);
            assertThat(read(nodes, lasting.keySet())).isEqualTo(lasting);
            assertThat(nodes.errors()).isEmpty();
            loseTwoVoters(nodes, lasting, history);
            assertThat(nodes.errors()).singleElement().asString().contains("founds generation 2", "event=strong-generation");
        }
    }

    private void pause(long millis) throws InterruptedException {
        never.await(millis, TimeUnit.MILLISECONDS);
    }

    // ---- one voter at a time

    private void execute(FaultKind kind, VoterProcesses nodes, AtomicLoad load) throws InterruptedException {
        int voter = random.nextInt(VOTERS);
        long began = System.nanoTime();
        switch (kind) {
            case STOP -> {
                nodes.signal(voter, "STOP");
                pause(1_100 + random.nextInt(1_500));
                awaitAnswers(load, nodes.others(voter), began);
                nodes.signal(voter, "CONT");
            }
            case CUT_OFF -> {
                nodes.cutOff(voter);
                long cutNanos = System.nanoTime();
                await("the voter refuses calls").atMost(Patience.TIME).until(() -> load.ended(List.of(voter), cutNanos) > 0);
                awaitAnswers(load, nodes.others(voter), began);
                assertThat(load.answered(List.of(voter), cutNanos)).as("answered by a minority").isZero();
            }
            case ONE_WAY -> {
                nodes.lose(voter, nodes.others(voter), Links.ALL);
                pause(1_500 + random.nextInt(1_000));
            }
            case LOSS -> {
                for (int node = 0; node < NODES; node++) {
                    nodes.lose(node, nodes.others(node), 0.3);
                }
                pause(2_000 + random.nextInt(1_000));
            }
        }
        awaitAnswers(load, nodes.others(voter), began);
        nodes.heal();
        nodes.awaitReady();
    }

    /** Clients of the other nodes go on as long as a majority is up. */
    private static void awaitAnswers(AtomicLoad load, List<Integer> nodes, long sinceNanos) {
        await("a majority answers").atMost(Patience.TIME).until(() -> load.answered(nodes, sinceNanos) > 0);
    }

    /**
     * A rolling restart, as a StatefulSet does it: the next voter ends when the one before is ready. One of them is killed instead, and is away
     * for a while.
     */
    private void restartOneByOne(VoterProcesses nodes, AtomicLoad load) throws InterruptedException {
        int killed = random.nextInt(VOTERS);
        for (int voter = 0; voter < VOTERS; voter++) {
            long began = System.nanoTime();
            if (voter == killed) {
                nodes.kill(voter);
                pause(random.nextInt(1_500));
            } else {
                nodes.leave(voter);
            }
            awaitAnswers(load, nodes.others(voter), began);
            nodes.start(voter);
            nodes.awaitReady();
        }
    }

    /** Waits until the voters answer at all nodes. */
    private static void awaitAnswers(VoterProcesses nodes) {
        for (int node = 0; node < NODES; node++) {
            AtomicClient client = new AtomicClient(nodes.client(node));
            await().atMost(Patience.TIME).until(() -> AtomicLoad.isAnswered(client.run(new Get(Bytes.of("any")))));
        }
    }

    private static Map<Bytes, AtomicEntry> writeLastingKeys(VoterProcesses nodes) {
        Map<Bytes, AtomicEntry> written = new TreeMap<>();
        for (int i = 0; i < LASTING_KEYS; i++) {
            Bytes key = Bytes.of("lasting-" + i);
            AtomicClient client = new AtomicClient(nodes.client(i % NODES));
            Put put = new Put(key, Bytes.of("value of " + key), Condition.ANY);
            // On a busy machine, no majority may answer in time.
            AtomicEntry entry = await().atMost(Patience.TIME).until(() -> client.run(put).outcome().entry(), Objects::nonNull);
            written.put(key, requireNonNull(entry));
        }
        return written;
    }

    private Map<Bytes, AtomicEntry> read(VoterProcesses nodes, Iterable<Bytes> keys) {
        Map<Bytes, AtomicEntry> found = new TreeMap<>();
        for (Bytes key : keys) {
            Observed read = new AtomicClient(nodes.client(random.nextInt(NODES))).run(new Get(key));
            AtomicEntry entry = read.outcome().entry();
            if (entry != null) {
                found.put(key, entry);
            }
        }
        return found;
    }

    // ---- the judge

    private static void judge(List<Observed> history) {
        assertThat(AtomicHistory.violation(history)).isNull();
        Map<Bytes, List<Observed>> locks = history.stream().filter(Observed::isOfLock).collect(Collectors.groupingBy(one -> one.operation().key()));
        assertThat(locks.values()).allSatisfy(ofOne -> assertThat(LeaseCheck.violation(ofOne)).isNull());
        // The same history with one mistake in it.
        assertThat(AtomicHistory.violation(withLostUpdate(history))).startsWith("not linearizable");
        assertThat(locks.values().stream().map(AtomicFaultsIT::withSecondHolder).anyMatch(ofOne -> LeaseCheck.violation(ofOne) != null)).isTrue();
    }

    /** Changes the sum of one addition, as if an addition before it had got lost. */
    private static List<Observed> withLostUpdate(List<Observed> history) {
        for (Observed first : history) {
            for (Observed next : history) {
                AtomicEntry sum = next.outcome().entry();
                if (first.operation() instanceof Add lost && first.outcome().status() == Status.DONE && next.operation() instanceof Add && sum != null
                        && lost.key().equals(next.operation().key()) && first.endedNanos() < next.beganNanos()) {
                    List<Observed> edited = new ArrayList<>(history);
                    Bytes less = Bytes.of(String.valueOf(Long.parseLong(sum.value().toString()) - lost.by()));
                    Outcome wrong = new Outcome(Status.DONE, new AtomicEntry(sum.version(), less, sum.contentType()), null, false);
                    edited.set(history.indexOf(next), new Observed(next.operation(), next.beganNanos(), next.endedNanos(), wrong));
                    return edited;
                }
            }
        }
        throw new AssertionError("no two additions to one key");
    }

    /** Adds another client that got the lock at the same time as the first one. */
    private static List<Observed> withSecondHolder(List<Observed> history) {
        List<Observed> edited = new ArrayList<>(history);
        for (Observed one : history) {
            LockEntry lock = one.outcome().lock();
            if (one.operation() instanceof Acquire && one.outcome().status() == Status.DONE && lock != null) {
                LockEntry other = new LockEntry(lock.token() + 1, lock.ttlMillis(), lock.renewal() + 1, lock.holder());
                edited.add(new Observed(one.operation(), one.beganNanos(), one.endedNanos(), new Outcome(Status.DONE, null, other, false)));
                return edited;
            }
        }
        return edited;
    }

    private void report(List<Told> calls) {
        Map<Status, Long> outcomes = calls.stream()
                .collect(Collectors.groupingBy(call -> call.seen().outcome().status(), TreeMap::new, Collectors.counting()));
        System.out.printf("atomic keys under real faults: %s%n", outcomes);
    }

    // ---- a majority of the voters

    /** Two of three voters forget everything at once. The next generation has the keys of the third, and grants locks when those that it may have lost are over. */
    private void loseTwoVoters(VoterProcesses nodes, Map<Bytes, AtomicEntry> lasting, List<Observed> history) {
        long highest = history.stream().mapToLong(AtomicFaultsIT::highest).max().orElseThrow();
        nodes.kill(0);
        nodes.kill(1);
        nodes.start(0);
        nodes.start(1);
        nodes.awaitReady();
        awaitAnswers(nodes);
        assertThat(read(nodes, lasting.keySet())).isEqualTo(lasting);
        AtomicClient client = new AtomicClient(nodes.client(VOTERS));
        Observed created = client.run(new Put(Bytes.of("new"), Bytes.of("new"), Condition.ABSENT));
        Observed taken = Patience.soon().until(() -> client.run(new Acquire(Bytes.of("lock-new"), Operation.MIN_TTL_MILLIS, Bytes.EMPTY)), one -> !one.isRefused());
        assertThat(List.of(created, taken)).allMatch(one -> one.outcome().status() == Status.DONE).allMatch(one -> highest(one) > highest);
    }

    /** The version or token that a client was told. */
    private static long highest(Observed seen) {
        AtomicEntry entry = seen.outcome().entry();
        LockEntry lock = seen.outcome().lock();
        return entry != null ? entry.version() : lock != null ? lock.token() : 0;
    }
}
