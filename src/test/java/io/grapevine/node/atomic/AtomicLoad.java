package io.grapevine.node.atomic;

import io.grapevine.node.atomic.SharedKey.Use;
import io.grapevine.testkit.NodeClient;
import io.grapevine.testkit.Patience;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Clients of all nodes that use the same few keys and locks at the same time, with short pauses. Their calls are recorded. Keys that were
 * used often enough are replaced by new ones, and read once more at the end.
 */
public final class AtomicLoad implements AutoCloseable {

    private static final int CLIENTS_PER_NODE = 2;
    private static final int MAX_REST_MILLIS = 100;
    private static final int KEYS = 9;

    /** A call, and the node that was asked. */
    public record Told(int node, Observed seen) {}

    private final List<AtomicClient> nodes = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<Told> calls = new ArrayList<>();
    private final List<SharedKey> used = new ArrayList<>();
    private final SharedKey[] current = new SharedKey[KEYS];
    private final CountDownLatch end = new CountDownLatch(1);
    private @Nullable Throwable failure;

    public AtomicLoad(int count, IntFunction<NodeClient> clients, Random random) {
        for (int i = 0; i < KEYS; i++) {
            renew(i);
        }
        for (int i = 0; i < count; i++) {
            nodes.add(new AtomicClient(clients.apply(i)));
        }
        for (int i = 0; i < count * CLIENTS_PER_NODE; i++) {
            int node = i % count;
            Random dice = new Random(random.nextLong());
            Thread thread = new Thread(() -> run(node, dice), "atomic-client-" + i);
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
    }

    private SharedKey renew(int place) {
        SharedKey fresh = new SharedKey(Use.values()[place % Use.values().length], used.size());
        used.add(fresh);
        current[place] = fresh;
        return fresh;
    }

    private void run(int node, Random random) {
        try {
            while (!end.await(random.nextInt(MAX_REST_MILLIS), TimeUnit.MILLISECONDS)) {
                step(node, random);
            }
        } catch (InterruptedException | RuntimeException | Error e) {
            synchronized (this) {
                failure = e;
            }
        }
    }

    private void step(int node, Random random) {
        SharedKey key;
        Operation operation;
        synchronized (this) {
            int place = random.nextInt(KEYS);
            key = current[place];
            operation = key.next(random);
            if (operation == null) {
                key = renew(place);
                operation = key.next(random);
            }
        }
        if (operation != null) {
            call(node, key, operation);
        }
    }

    private Observed call(int node, SharedKey key, Operation operation) {
        Observed seen = nodes.get(node).run(operation);
        key.onOutcome(seen.outcome());
        synchronized (this) {
            calls.add(new Told(node, seen));
        }
        return seen;
    }

    /** How many calls that these nodes got after a time have ended. */
    public synchronized long ended(List<Integer> nodes, long fromNanos) {
        return calls.stream().filter(call -> nodes.contains(call.node) && call.seen.beganNanos() >= fromNanos).count();
    }

    /** How many of them have an answer from the voters. */
    public synchronized long answered(List<Integer> nodes, long fromNanos) {
        return calls.stream().filter(call -> nodes.contains(call.node) && call.seen.beganNanos() >= fromNanos && isAnswered(call.seen)).count();
    }

    /** All calls so far. */
    public synchronized List<Told> calls() {
        return List.copyOf(calls);
    }

    /** Whether the voters have decided what the client was told. */
    public static boolean isAnswered(Observed seen) {
        return !seen.isRefused() && !seen.isUnknown();
    }

    /** Ends the clients, and reads each key once more at some node. Returns what is to be judged. */
    public List<Observed> finish(Random random) throws InterruptedException {
        close();
        for (Thread thread : threads) {
            thread.join();
        }
        synchronized (this) {
            if (failure != null) {
                throw new AssertionError("a client failed", failure);
            }
        }
        for (SharedKey key : used) {
            long beganNanos = System.nanoTime();
            while (!isAnswered(call(random.nextInt(nodes.size()), key, key.read()))) {
                if (System.nanoTime() - beganNanos > Patience.TIME.toNanos()) {
                    throw new AssertionError("no node answers a read although all faults have ended");
                }
            }
        }
        // A read without an answer says nothing.
        List<Observed> history = calls().stream().map(Told::seen).filter(seen -> isAnswered(seen) || !isRead(seen.operation())).toList();
        return AtomicHistory.withUndeliveredGrantsReleased(history);
    }

    private static boolean isRead(Operation operation) {
        return operation instanceof Operation.Get || operation instanceof Operation.GetLock;
    }

    @Override
    public void close() {
        end.countDown();
    }
}
