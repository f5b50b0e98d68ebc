package io.grapevine.it;

import static io.grapevine.testkit.Patience.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.testkit.Patience;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.args.ListDirection;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.params.XPendingParams;
import redis.clients.jedis.params.XReadGroupParams;
import redis.clients.jedis.resps.StreamEntry;
import redis.clients.jedis.resps.StreamPendingEntry;

/**
 * Clients on every node that work with a queue, ids, a stream and locks under the prefixes {@code q:} and {@code lock:}, and with merged keys. They note
 * each answer, so that {@link #check} can look for it afterwards.
 */
final class StrongClients implements AutoCloseable {

    static final int NO_NODE = -1;

    private static final long PAUSE_NANOS = 30_000_000;
    private static final List<String> LOCK_PREFIXES = List.of("q:lock:", "lock:");

    private record Grant(String lock, String holder) {}

    private record Progress(int node, AtomicInteger rounds) {}

    private final List<Integer> ports;
    private final List<Thread> threads = new ArrayList<>();
    private final List<Progress> progress = new ArrayList<>();
    private final Queue<String> pushed = new ConcurrentLinkedQueue<>();
    private final Queue<String> moved = new ConcurrentLinkedQueue<>();
    private final Queue<Long> ids = new ConcurrentLinkedQueue<>();
    private final Queue<StreamEntryID> added = new ConcurrentLinkedQueue<>();
    private final Queue<StreamEntryID> delivered = new ConcurrentLinkedQueue<>();
    private final Queue<Grant> grants = new ConcurrentLinkedQueue<>();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final AtomicInteger names = new AtomicInteger();
    private volatile int restarting = NO_NODE;
    private volatile boolean isStopping;

    StrongClients(List<Integer> ports) {
        this.ports = ports;
        try (Jedis redis = connect(0)) {
            redis.xgroupCreate("q:stream", "workers", new StreamEntryID(), true);
        }
        for (int node = 0; node < ports.size(); node++) {
            repeat(node, true, this::useStrongKeys);
            repeat(node, false, this::useMergedKeys);
        }
    }

    /** Names the node that may refuse connections and commands from now on. */
    void setRestarting(int node) {
        restarting = node;
    }

    /** Waits until each client has completed a new round, except for those of the node that is restarting. */
    void awaitProgress() {
        for (Progress client : progress) {
            int before = client.rounds.get();
            soon().alias("progress on node-" + (client.node + 1)).until(() -> client.node == restarting || client.rounds.get() >= before + 2 || !failures.isEmpty());
        }
        assertThat(failures).isEmpty();
    }

    private Jedis connect(int node) {
        return new Jedis("127.0.0.1", ports.get(node), Patience.MILLIS);
    }

    private void repeat(int node, boolean mayBeRefused, Consumer<Jedis> round) {
        AtomicInteger rounds = new AtomicInteger();
        progress.add(new Progress(node, rounds));
        Thread thread = new Thread(() -> {
            while (!isStopping) {
                boolean wasRestarting = restarting == node;
                try (Jedis redis = connect(node)) {
                    while (!isStopping) {
                        wasRestarting = restarting == node;
                        round.accept(redis);
                        rounds.incrementAndGet();
                        LockSupport.parkNanos(PAUSE_NANOS);
                    }
                } catch (RuntimeException | AssertionError e) {
                    String error = String.valueOf(e.getMessage());
                    boolean isRefusal = e instanceof JedisDataException && (error.startsWith("TRYAGAIN") || error.startsWith("UNKNOWN"));
                    boolean isAway = (wasRestarting || restarting == node) && (e instanceof JedisConnectionException || error.startsWith("LOADING"));
                    if (!isAway && !(isRefusal && mayBeRefused)) {
                        failures.add("node-" + (node + 1) + ": " + e);
                    }
                    LockSupport.parkNanos(5 * PAUSE_NANOS);
                }
            }
        });
        threads.add(thread);
        thread.start();
    }

    private void useMergedKeys(Jedis redis) {
        String key = "merged:" + names.incrementAndGet();
        redis.set(key, "value");
        assertThat(redis.get(key)).isEqualTo("value");
    }

    private void useStrongKeys(Jedis redis) {
        String name = "name-" + names.incrementAndGet();
        for (String prefix : LOCK_PREFIXES) {
            // All clients ask for the same lock for a while, and nobody releases it.
            for (String lock : List.of(prefix + "first", prefix + ids.size() / 4)) {
                if (redis.set(lock, name, SetParams.setParams().nx().ex(3_600)) != null) {
                    grants.add(new Grant(lock, name));
                }
            }
        }
        ids.add(redis.incr("q:id"));
        redis.rpush("q:waiting", name + "a", name + "b");
        pushed.addAll(List.of(name + "a", name + "b"));
        moved.add(redis.lmove("q:waiting", "q:active", ListDirection.LEFT, ListDirection.RIGHT));
        added.add(redis.xadd("q:stream", StreamEntryID.NEW_ENTRY, Map.of("job", name)));
        var read = redis.xreadGroup("workers", "worker", XReadGroupParams.xReadGroupParams().count(1),
                Map.of("q:stream", StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY));
        read.get(0).getValue().forEach(entry -> delivered.add(entry.getID()));
    }

    /** Stops the clients, and checks on each node that all they were told still holds. */
    void check() {
        close();
        assertThat(failures).isEmpty();
        assertThat(ids).doesNotHaveDuplicates();
        assertThat(moved).doesNotHaveDuplicates();
        assertThat(delivered).doesNotHaveDuplicates();
        assertThat(grants).map(Grant::lock).doesNotHaveDuplicates().contains("q:lock:first", "lock:first");
        for (int node = 0; node < ports.size(); node++) {
            try (Jedis redis = connect(node)) {
                List<String> active = redis.lrange("q:active", 0, -1);
                assertThat(active).containsAll(moved);
                assertThat(Stream.concat(active.stream(), redis.lrange("q:waiting", 0, -1).stream())).doesNotHaveDuplicates().containsAll(pushed);
                assertThat(redis.incr("q:id")).isGreaterThan(ids.stream().mapToLong(Long::longValue).max().orElseThrow());
                assertThat(redis.xrange("q:stream", "-", "+")).map(StreamEntry::getID).containsAll(added);
                assertThat(redis.xpending("q:stream", "workers", XPendingParams.xPendingParams("-", "+", Integer.MAX_VALUE)))
                        .map(StreamPendingEntry::getID).containsAll(delivered);
                assertThat(redis.mget(grants.stream().map(Grant::lock).toArray(String[]::new))).isEqualTo(grants.stream().map(Grant::holder).toList());
            }
        }
    }

    @Override
    public void close() {
        isStopping = true;
        soon().until(() -> threads.stream().noneMatch(Thread::isAlive));
    }
}
