package io.grapevine.k8s;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Patience;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import redis.clients.jedis.Jedis;

/** Redis clients that take ids from a strong counter and queue a job for each, at the endpoints of a Service. No command may fail, so none is repeated. */
final class StrongLoad implements AutoCloseable {

    private static final int PORT = 6379;
    private static final int CLIENTS = 3;
    private static final int JOBS_PER_CONNECTION = 10;
    private static final long PAUSE_NANOS = 10_000_000;

    private final Supplier<List<String>> endpoints;
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<Long> ids = new ConcurrentLinkedQueue<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private volatile boolean isStopping;

    StrongLoad(Supplier<List<String>> endpoints) {
        this.endpoints = endpoints;
        for (int i = 0; i < CLIENTS; i++) {
            int first = i;
            threads.add(new Thread(() -> work(first), "strong-load-" + i));
        }
        threads.forEach(Thread::start);
    }

    private void work(int firstTurn) {
        for (int turn = firstTurn; !isStopping && failures.isEmpty(); turn++) {
            List<String> addresses = endpoints.get();
            try (Jedis redis = new Jedis(addresses.get(turn % addresses.size()), PORT, Patience.MILLIS)) {
                for (int i = 0; i < JOBS_PER_CONNECTION; i++) {
                    long id = redis.incr("q:id");
                    redis.rpush("q:jobs", Long.toString(id));
                    ids.add(id);
                    LockSupport.parkNanos(PAUSE_NANOS);
                }
            } catch (RuntimeException e) {
                failures.add("turn " + turn + " at " + addresses + ": " + e);
            }
        }
    }

    /** Waits until each client has had the time to use some more connections. */
    void awaitProgress() {
        int before = ids.size();
        soon().until(() -> ids.size() > before + 5 * CLIENTS * JOBS_PER_CONNECTION || !failures.isEmpty());
        assertThat(failures).isEmpty();
    }

    /** Stops the clients. The ids have to be without a gap or a duplicate, and each endpoint has to show one job for each. */
    void check() {
        close();
        assertThat(failures).isEmpty();
        List<Long> all = LongStream.rangeClosed(1, ids.size()).boxed().toList();
        assertThat(ids.stream().sorted().toList()).isEqualTo(all);
        for (String address : endpoints.get()) {
            try (Jedis redis = new Jedis(address, PORT, Patience.MILLIS)) {
                assertThat(redis.lrange("q:jobs", 0, -1).stream().map(Long::valueOf).sorted().toList()).isEqualTo(all);
            }
        }
    }

    @Override
    public void close() {
        isStopping = true;
        soon().until(() -> threads.stream().noneMatch(Thread::isAlive));
    }
}
