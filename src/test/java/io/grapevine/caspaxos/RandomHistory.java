package io.grapevine.caspaxos;

import static io.grapevine.caspaxos.AtomicCluster.MILLI;
import static io.grapevine.caspaxos.AtomicCluster.SECOND;

import io.grapevine.atomic.AtomicEntry;
import io.grapevine.atomic.Bytes;
import io.grapevine.atomic.Condition;
import io.grapevine.atomic.LeaseCheck;
import io.grapevine.atomic.Linearizability;
import io.grapevine.atomic.LockEntry;
import io.grapevine.atomic.Observed;
import io.grapevine.atomic.Operation;
import io.grapevine.atomic.Operation.Acquire;
import io.grapevine.atomic.Operation.Add;
import io.grapevine.atomic.Operation.Get;
import io.grapevine.atomic.Operation.GetLock;
import io.grapevine.atomic.Operation.Put;
import io.grapevine.atomic.Operation.Release;
import io.grapevine.atomic.Operation.Remove;
import io.grapevine.atomic.Operation.Renew;
import io.grapevine.atomic.Outcome;
import io.grapevine.atomic.Outcome.Status;
import io.grapevine.caspaxos.AtomicCluster.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * One random history: clients use a few keys and locks, while the network is bad, nodes pause and restart without a disk. As in a
 * StatefulSet, a voter restarts only when the others are ready, so that a majority always remembers.
 */
public final class RandomHistory {

    private static final int BURSTS = 9;
    private static final long END = 5 * SECOND;
    private static final List<String> KEYS = List.of("k", "n");

    private final AtomicCluster cluster;
    private final SplittableRandom random;
    private @Nullable Contents handedOver;
    private int restarts;
    private int written;

    private RandomHistory(long seed) {
        // With five voters two may be gone at the same time, and ask to be taken in again at the same time.
        cluster = seed % 4 == 0 ? new AtomicCluster(seed, 2, "a", "b", "c", "e", "f") : new AtomicCluster(seed, 2, "a", "b", "c");
        random = cluster.random;
    }

    /**
     * What happened in one history.
     *
     * @param violation what was wrong, or null
     */
    public record Result(@Nullable String violation, long answered, long unknown, int restarts, long voterChanges) {}

    /** Runs the history of a seed. */
    public static Result run(long seed) {
        RandomHistory history = new RandomHistory(seed);
        String violation;
        try {
            violation = history.tell();
        } catch (IllegalStateException e) {
            violation = "broken: " + e.getMessage();
        }
        long changes = history.cluster.hosts.values().stream().map(Host::voters).mapToLong(set -> set == null ? 0 : set.number()).max().orElse(0);
        AtomicCluster cluster = history.cluster;
        return new Result(violation, cluster.history.size() - cluster.count(Status.UNAVAILABLE) - cluster.count(Status.UNKNOWN),
                cluster.count(Status.UNKNOWN), history.restarts, changes);
    }

    private @Nullable String tell() {
        cluster.loss = random.nextInt(4) * 0.08;
        cluster.repeated = random.nextInt(3) * 0.1;
        cluster.late = random.nextInt(3) * 0.02;
        cluster.startVoters();
        cluster.in(random.nextLong(SECOND / 4), () -> cluster.start("d"));
        for (int i = 0; i < BURSTS; i++) {
            long atNanos = random.nextLong(SECOND / 4, END);
            for (int clients = 1 + random.nextInt(5); clients > 0; clients--) {
                cluster.in(atNanos + random.nextLong(10 * MILLI), this::operate);
            }
        }
        for (int i = random.nextInt(12); i > 0; i--) {
            cluster.in(random.nextLong(SECOND / 4, END), this::restart);
        }
        for (int i = random.nextInt(6); i > 0; i--) {
            cluster.in(random.nextLong(SECOND / 4, END), this::disturb);
        }
        cluster.run(END);
        cluster.heal();
        if (!settles()) {
            return "stuck: not all voters are ready after all faults ended";
        }
        List<Operation> reads = new ArrayList<>();
        for (Host host : cluster.hosts.values()) {
            for (String key : KEYS) {
                reads.add(new Get(Bytes.of(key)));
                host.submit(reads.get(reads.size() - 1), SECOND);
            }
        }
        for (int i = 0; i < 12 && answered(reads) < reads.size(); i++) {
            cluster.run(SECOND / 10);
        }
        if (answered(reads) < reads.size()) {
            return "unavailable: a read is not answered although all faults ended";
        }
        if (!handOver()) {
            return "stuck: the registers are not handed over";
        }
        String overlap = LeaseCheck.violation(cluster.history);
        return overlap == null ? Linearizability.violation(cluster.history) : overlap;
    }

    /** Hands over while clients go on. What was handed over counts as a read after all their operations, so none of them may be missing from it. */
    private boolean handOver() {
        Host leader = cluster.host("a");
        for (int i = 0; i < 6; i++) {
            cluster.in(random.nextLong(12 * MILLI), this::operate);
        }
        for (int i = 0; i < 30; i++) {
            leader.act(() -> handedOver = leader.alive().handOver(leader.now(), false));
            cluster.run(SECOND / 10);
        }
        Contents contents = handedOver;
        if (contents == null || contents.isLost()) {
            return false;
        }
        for (String key : KEYS) {
            AtomicEntry entry = contents.entries().get(Bytes.of(key));
            cluster.history.add(new Observed(new Get(Bytes.of(key)), cluster.nanos(), cluster.nanos() + 1,
                    Outcome.of(entry == null ? Status.NOT_FOUND : Status.DONE, entry)));
        }
        LockEntry lock = contents.locks().get(Bytes.of("lock"));
        return cluster.history.add(new Observed(new GetLock(Bytes.of("lock")), cluster.nanos(), cluster.nanos() + 1,
                Outcome.of(lock == null ? Status.NOT_FOUND : Status.DONE, lock)));
    }

    /** How many of these very operations have an answer from the voters. */
    private long answered(List<Operation> operations) {
        return cluster.history.stream().filter(one -> !one.isRefused() && !one.isUnknown())
                .filter(one -> operations.stream().anyMatch(operation -> operation == one.operation())).count();
    }

    /** Waits until all nodes are up and ready. */
    private boolean settles() {
        cluster.run(SECOND / 2);
        for (int i = 0; i < 200 && !allReady(); i++) {
            cluster.run(SECOND / 10);
        }
        // Until each has seen the others again.
        cluster.run(SECOND / 5);
        return allReady();
    }

    private boolean allReady() {
        return cluster.hosts.values().stream().allMatch(host -> host.isReady() && !host.isPaused());
    }

    private Host anyHost() {
        return new ArrayList<>(cluster.hosts.values()).get(random.nextInt(cluster.hosts.size()));
    }

    private void operate() {
        anyHost().submit(random.nextInt(4) == 0 ? onLock() : onKey(), random.nextLong(100 * MILLI, 1_500 * MILLI));
    }

    private Operation onKey() {
        Bytes key = Bytes.of(KEYS.get(random.nextInt(KEYS.size())));
        if (key.toString().equals("n")) {
            return random.nextInt(5) == 0 ? new Get(key) : new Add(key, 1L << written++);
        }
        Bytes value = Bytes.of("v" + written++);
        return switch (random.nextInt(7)) {
            case 0, 1 -> new Get(key);
            case 2 -> new Put(key, value, Condition.ANY);
            case 3 -> new Put(key, value, Condition.ABSENT);
            case 4 -> new Remove(key, Condition.ANY);
            default -> new Put(key, value, Condition.version(lastVersion()));
        };
    }

    private long lastVersion() {
        long version = 1;
        for (Observed one : cluster.history) {
            AtomicEntry entry = one.operation().key().toString().equals("k") ? one.outcome().entry() : null;
            version = entry == null ? version : Math.max(version, entry.version());
        }
        return version;
    }

    private Operation onLock() {
        Bytes name = Bytes.of("lock");
        long token = 1;
        for (Observed one : cluster.history) {
            LockEntry held = one.outcome().lock();
            token = held == null ? token : Math.max(token, held.token());
        }
        return switch (random.nextInt(6)) {
            case 0 -> new Release(name, token);
            case 1, 2 -> new Renew(name, token, Operation.MIN_TTL_MILLIS);
            default -> new Acquire(name, Operation.MIN_TTL_MILLIS, Bytes.EMPTY);
        };
    }

    /** Restarts a host, if the others can do without it. */
    private void restart() {
        Host host = anyHost();
        long unready = cluster.voters.stream().filter(name -> !name.equals(host.name))
                .filter(name -> !cluster.hosts.containsKey(name) || !cluster.host(name).isReady()).count();
        boolean votes = cluster.voters.contains(host.name);
        if (!host.isUp() || votes && unready >= cluster.voters.size() / 2) {
            return;
        }
        restarts++;
        host.crash();
        cluster.in(random.nextLong(1, 400 * MILLI), () -> cluster.start(host.name));
    }

    private void disturb() {
        Host host = anyHost();
        long nanos = random.nextLong(50 * MILLI, 1_500 * MILLI);
        if (random.nextBoolean()) {
            host.pause(nanos);
            return;
        }
        int direction = random.nextInt(3);
        for (String other : cluster.hosts.keySet()) {
            if (direction != 0) {
                cluster.cut(host.name, other, nanos);
            }
            if (direction != 1) {
                cluster.cut(other, host.name, nanos);
            }
        }
    }
}
