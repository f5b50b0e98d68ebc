package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.base.Bytes;
import io.grapevine.node.atomic.AtomicEntry;
import io.grapevine.node.atomic.Condition;
import io.grapevine.node.atomic.LockEntry;
import io.grapevine.node.atomic.Observed;
import io.grapevine.node.atomic.Operation;
import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Add;
import io.grapevine.node.atomic.Operation.Get;
import io.grapevine.node.atomic.Operation.GetLock;
import io.grapevine.node.atomic.Operation.Put;
import io.grapevine.node.atomic.Operation.Release;
import io.grapevine.node.atomic.Operation.Remove;
import io.grapevine.node.atomic.Operation.Renew;
import io.grapevine.node.atomic.Outcome;
import io.grapevine.node.atomic.Outcome.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A program on each machine that uses atomic keys and locks as HTTP and Java do, and the history of their operations. */
final class AtomicClients {

    static final long MAX_TTL_MILLIS = 3_000;

    private static final long MAX_THINK_NANOS = 600 * MILLI;
    private static final int BURST_OPERATIONS = 3;
    /** The search for a linearization takes at most 64 operations on a key, so clients then go on with another one. */
    private static final int OPERATIONS_PER_NAME = 48;

    /** An operation, whose outcome is unknown until it has an answer. */
    private static final class Call {

        final NodeProcess node;
        final Operation operation;
        final long beganNanos;
        @Nullable Outcome outcome;
        long endedNanos = Long.MAX_VALUE;

        Call(NodeProcess node, Operation operation, long beganNanos) {
            this.node = node;
            this.operation = operation;
            this.beganNanos = beganNanos;
        }

        boolean isPending() {
            return outcome == null && node.isAlive();
        }

        Observed observed() {
            return new Observed(operation, beganNanos, endedNanos, outcome == null ? Outcome.UNKNOWN : outcome);
        }
    }

    private final SimulatedCluster cluster;
    private final Simulator simulator;
    private final List<Program> programs = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    /** One for all locks, so that no renewal shortens a lease. */
    private long ttlMillis;
    private boolean isRunning;
    private int keyOperationCount;
    private int lockOperationCount;

    AtomicClients(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.simulator = cluster.simulator;
        cluster.machines.forEach(machine -> programs.add(new Program(machine)));
    }

    void start() {
        ttlMillis = ttlMillis > 0 ? ttlMillis : simulator.random.nextLong(Operation.MIN_TTL_MILLIS, MAX_TTL_MILLIS);
        isRunning = true;
        programs.forEach(Program::think);
    }

    void stop() {
        isRunning = false;
    }

    /** Whether they were ever started. */
    boolean areInUse() {
        return ttlMillis > 0;
    }

    /** Makes all programs send some operations in quick succession, starting now. */
    void burst() {
        for (Program program : isRunning ? programs : List.<Program>of()) {
            program.burstLeft = BURST_OPERATIONS;
            program.think();
        }
    }

    /** Goes on with keys and locks that nobody has used yet. */
    void changeNames() {
        keyOperationCount += OPERATIONS_PER_NAME - keyOperationCount % OPERATIONS_PER_NAME;
        lockOperationCount += OPERATIONS_PER_NAME - lockOperationCount % OPERATIONS_PER_NAME;
    }

    boolean hasPending() {
        return calls.stream().anyMatch(Call::isPending);
    }

    List<Observed> history() {
        return calls.stream().map(Call::observed).toList();
    }

    /** Runs the simulation until the operation has ended. */
    Outcome call(NodeProcess node, Operation operation) {
        Call call = send(node, operation, operation, 10 * SECOND, () -> {});
        if (!simulator.runUntil(() -> !call.isPending(), Run.RECOVERY_NANOS)) {
            throw new Violation("no reply", operation + cluster.describe());
        }
        return call.observed().outcome();
    }

    /** Does not wait for the outcome. */
    void send(NodeProcess node, Operation operation) {
        send(node, operation, operation, 10 * SECOND, () -> {});
    }

    /** @param recorded means the same as the operation, without a condition that is code */
    private Call send(NodeProcess node, Operation operation, Operation recorded, long waitNanos, Runnable then) {
        Call call = new Call(node, recorded, simulator.nanos());
        calls.add(call);
        node.submit(operation, Math.min(SECOND, waitNanos), waitNanos, outcome -> {
            call.outcome = outcome;
            call.endedNanos = simulator.nanos();
            simulator.trace.detail(node.toString(), () -> call.observed().toString());
            then.run();
        });
        return call;
    }

    /** Sends one operation at a time to the node on its machine. */
    private final class Program {

        private final Machine machine;
        /** The last version that it has seen of each key, and the last token that it has got for each lock. */
        private final Map<Bytes, Long> versions = new LinkedHashMap<>();
        private @Nullable Call last;
        private int burstLeft;
        /** Counts the planned operations, so that a new plan replaces the one before. */
        private int planCount;

        Program(Machine machine) {
            this.machine = machine;
        }

        void think() {
            actAfter(simulator.random.nextLong(burstLeft-- > 0 ? 2 * cluster.network.latencyNanos() : MAX_THINK_NANOS));
        }

        private void actAfter(long delayNanos) {
            int plan = ++planCount;
            simulator.after(delayNanos, () -> {
                if (plan == planCount && isRunning) {
                    act();
                }
            });
        }

        private void act() {
            NodeProcess node = machine.process();
            if (node != null && (last == null || !last.isPending()) && (node.isReady() || simulator.chance(0.1))) {
                Operation operation = simulator.chance(0.5) ? onKey() : onLock();
                // A short wait makes the node cancel operations that are under way.
                long waitNanos = simulator.chance(0.2) ? simulator.duration(MILLI, SECOND) : 10 * SECOND;
                last = send(node, simulator.chance(0.3) ? withConditionAsCode(operation) : operation, operation, waitNanos, this::onOutcome);
            }
            // The process may end without an answer.
            actAfter(MAX_THINK_NANOS);
        }

        private void onOutcome() {
            Observed seen = Objects.requireNonNull(last).observed();
            AtomicEntry entry = seen.outcome().entry();
            LockEntry lock = seen.outcome().lock();
            if (entry != null) {
                versions.put(seen.operation().key(), entry.version());
            } else if (lock != null && seen.operation() instanceof Acquire && seen.outcome().status() == Status.DONE) {
                versions.put(seen.operation().key(), lock.token());
            }
            think();
        }

        private Operation onKey() {
            Bytes key = Bytes.of("key-" + keyOperationCount++ / OPERATIONS_PER_NAME);
            Bytes value = Bytes.of(Long.toString(1_000L * keyOperationCount));
            Condition unchanged = versions.containsKey(key) ? Condition.version(versions.get(key)) : Condition.ABSENT;
            return switch (simulator.random.nextInt(10)) {
                case 0, 1, 2 -> new Put(key, value, unchanged);
                case 3 -> new Put(key, value, simulator.pick(List.of(Condition.ANY, Condition.ABSENT, Condition.PRESENT)));
                case 4, 5, 6 -> new Add(key, 1);
                case 7 -> new Remove(key, unchanged);
                default -> new Get(key);
            };
        }

        private Operation onLock() {
            Bytes name = Bytes.of("lock-" + lockOperationCount++ / OPERATIONS_PER_NAME);
            Long token = versions.get(name);
            return switch (simulator.random.nextInt(token == null ? 4 : 8)) {
                case 0, 1, 2 -> new Acquire(name, ttlMillis, Bytes.of(machine.name));
                case 3 -> new GetLock(name);
                case 4, 5 -> new Renew(name, Objects.requireNonNull(token), ttlMillis);
                default -> new Release(name, Objects.requireNonNull(token));
            };
        }
    }

    /** Such a condition runs on the client's node, between a read and a write. */
    private static Operation withConditionAsCode(Operation operation) {
        Condition code = Condition.test(operation.condition()::holds);
        return operation instanceof Put put ? new Put(put.key(), put.value(), code)
                : operation instanceof Add add ? new Add(add.key(), add.by(), code) : operation instanceof Remove ? new Remove(operation.key(), code) : operation;
    }
}
