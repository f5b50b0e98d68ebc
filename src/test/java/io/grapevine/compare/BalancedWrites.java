package io.grapevine.compare;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.stream.IntStream;

/** Clients that overwrite random strong keys at a steady rate, through all nodes that are in service, as behind a load balancer. No write is retried. */
final class BalancedWrites implements AutoCloseable {

    private static final int CLIENTS = 16;

    /** @param inUse read-locked by each write, and write-locked while the node is out of service */
    private record Backend(int port, ReadWriteLock inUse, ConcurrentLinkedQueue<LineClient> idle) {}

    private final List<Backend> backends;
    private final long keyCount;
    private final String value;
    private final List<CompletableFuture<Void>> clients;
    private final LongAdder writeCount = new LongAdder();
    private final LongAccumulator longestNanos = new LongAccumulator(Math::max, 0);
    private final Map<String, Long> errors = new ConcurrentSkipListMap<>();
    private volatile boolean isStopped;

    /** Starts the clients. One that has had to wait catches up afterwards. */
    BalancedWrites(List<Integer> ports, long keyCount, String value, double writesPerSecond) {
        this.backends = ports.stream().map(port -> new Backend(port, new ReentrantReadWriteLock(true), new ConcurrentLinkedQueue<>())).toList();
        this.keyCount = keyCount;
        this.value = value;
        long intervalNanos = (long) (CLIENTS * 1e9 / writesPerSecond);
        this.clients = IntStream.range(0, CLIENTS)
                .mapToObj(client -> CompletableFuture.runAsync(() -> run(client, intervalNanos), task -> new Thread(task, "writes").start())).toList();
    }

    /** Takes a node out of service for the time of a task, which begins when its writes have ended. */
    void without(int node, Runnable task) throws IOException {
        Backend backend = backends.get(node);
        backend.inUse.writeLock().lock();
        try {
            disconnect(backend);
            task.run();
        } finally {
            backend.inUse.writeLock().unlock();
        }
    }

    /** How many writes have succeeded. */
    long writeCount() {
        return writeCount.sum();
    }

    /** The longest wait for a reply since the last call. */
    double pollLongestMillis() {
        return longestNanos.getThenReset() / 1e6;
    }

    /** How often each error has occurred. */
    Map<String, Long> errors() {
        return errors;
    }

    private void run(int client, long intervalNanos) {
        SplittableRandom random = new SplittableRandom(client);
        for (long dueNanos = System.nanoTime() + client * intervalNanos / CLIENTS; !isStopped; dueNanos += intervalNanos) {
            LockSupport.parkNanos(dueNanos - System.nanoTime());
            Backend backend = acquire(random);
            long beganNanos = System.nanoTime();
            try {
                write(backend, StrongCluster.PREFIX + random.nextLong(keyCount));
            } catch (IOException e) {
                errors.merge(e.toString(), 1L, Long::sum);
            } finally {
                longestNanos.accumulate(System.nanoTime() - beganNanos);
                backend.inUse.readLock().unlock();
            }
        }
    }

    private Backend acquire(SplittableRandom random) {
        try {
            Backend backend;
            do {
                backend = backends.get(random.nextInt(backends.size()));
                // Unlike the method without a timeout, this one does not overtake a thread that waits for the write lock.
            } while (!backend.inUse.readLock().tryLock(0, TimeUnit.SECONDS));
            return backend;
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void write(Backend backend, String key) throws IOException {
        LineClient idle = backend.idle.poll();
        LineClient connection = idle == null ? new LineClient(backend.port) : idle;
        try {
            String reply = connection.call("SET", key, value);
            backend.idle.add(connection);
            if (reply.startsWith("-")) {
                errors.merge(reply.substring(1), 1L, Long::sum);
            } else {
                writeCount.increment();
            }
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    private static void disconnect(Backend backend) throws IOException {
        for (LineClient connection = backend.idle.poll(); connection != null; connection = backend.idle.poll()) {
            connection.close();
        }
    }

    /** Waits for the writes in flight. */
    @Override
    public void close() throws IOException {
        isStopped = true;
        clients.forEach(CompletableFuture::join);
        for (Backend backend : backends) {
            disconnect(backend);
        }
    }
}
