package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.base.Bytes;
import io.grapevine.node.atomic.AtomicHistory;
import io.grapevine.node.atomic.LeaseCheck;
import io.grapevine.node.atomic.LockEntry;
import io.grapevine.node.atomic.Observed;
import io.grapevine.node.atomic.Operation;
import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Get;
import io.grapevine.node.atomic.Operation.GetLock;
import io.grapevine.node.atomic.Outcome;
import io.grapevine.node.atomic.Outcome.Status;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks what {@link AtomicClients} have seen: keys and locks are linearizable, a lock has at most one holder, and each token is higher than all before it. */
final class AtomicJudge {

    /** A new generation grants no lock for 30 s. */
    private static final long GRANT_NANOS = 40 * SECOND;
    private static final long LOOK_NANOS = SECOND / 20;

    private final Run run;
    private final AtomicClients clients;
    private final Set<Long> lineages = new HashSet<>();
    /** Writes before this many operations may have been lost. */
    private int excusedCount;

    AtomicJudge(Run run, AtomicClients clients) {
        this.run = run;
        this.clients = clients;
    }

    /**
     * Notes the lineage of each group that serves from now on. To be called before a majority loses its memory. Seeds that have all forgotten their group found an
     * empty one, which may last only until a member with the old state reaches them.
     */
    void beforeLoss() {
        noteLineages();
        run.simulator.after(LOOK_NANOS, this::beforeLoss);
    }

    private void noteLineages() {
        run.cluster.processes().stream().filter(node -> node.replica().isServing()).forEach(node -> lineages.add(node.replica().lineage()));
    }

    /** Answered writes may have been lost so far. Locks and tokens have to keep their promises all the same, unless no node has remembered the group. */
    void excuseLoss() {
        if (clients.areInUse()) {
            endLoad();
            noteLineages();
            excusedCount = clients.history().size();
            clients.changeNames();
            clients.start();
        }
    }

    /** To be called when all faults have ended. Every node has to serve, and an abandoned lock has to become free. */
    void check() {
        if (!clients.areInUse()) {
            return;
        }
        endLoad();
        Map<Bytes, Operation> reads = new LinkedHashMap<>();
        for (Observed one : since(excusedCount)) {
            Bytes name = one.operation().key();
            reads.put(name, one.isOfLock() ? new GetLock(name) : new Get(name));
        }
        reads.values().forEach(read -> expectAnswer(run.simulator.pick(run.cluster.processes()), read));
        run.cluster.processes().forEach(node -> expectAnswer(node, new Get(Bytes.of("unused"))));
        // Waiting for a new generation to grant locks takes as long as the rest of a run.
        if (!run.leader().strong().atomic().areLocksOnHold() || run.simulator.chance(0.25)) {
            awaitGrant(reads.values().stream().filter(Operation::isOfLock).map(Operation::key).findFirst().orElse(Bytes.of("last")));
        }
        checkHistory();
    }

    void checkHistory() {
        checkLocks();
        check("atomic history", AtomicHistory.violation(since(excusedCount)));
    }

    /** The promises that hold even if writes are lost. */
    void checkLocks() {
        List<Observed> ofLocks = since(lineages.size() > 1 ? excusedCount : 0);
        checkTokens(ofLocks);
        ofLocks.stream().filter(Observed::isOfLock).map(AtomicJudge::byFastestClock)
                .collect(Collectors.groupingBy(one -> one.operation().key(), LinkedHashMap::new, Collectors.toList()))
                .values().forEach(ofOneLock -> check("atomic lock", LeaseCheck.violation(ofOneLock)));
    }

    /** Asks for a lock until it is granted, and returns it. */
    LockEntry awaitGrant(Bytes name) {
        long endNanos = run.simulator.nanos() + GRANT_NANOS;
        while (run.simulator.nanos() < endNanos) {
            Outcome outcome = clients.call(run.simulator.pick(run.cluster.processes()), new Acquire(name, AtomicClients.MAX_TTL_MILLIS, Bytes.EMPTY));
            if (outcome.status() == Status.DONE) {
                return Objects.requireNonNull(outcome.lock());
            }
            run.simulator.run(SECOND);
        }
        throw new Violation("atomic lock is never granted", name + run.cluster.describe());
    }

    private void endLoad() {
        clients.stop();
        run.await("no reply", () -> !clients.hasPending(), run.cluster::describe);
    }

    private List<Observed> since(int count) {
        List<Observed> history = clients.history();
        return history.subList(count, history.size());
    }

    private void expectAnswer(NodeProcess node, Operation read) {
        if (clients.call(node, read).status() == Status.UNAVAILABLE) {
            throw new Violation("atomic keys are refused", node + ": " + node.strong().atomic().problem() + run.cluster.describe());
        }
    }

    private static void checkTokens(List<Observed> history) {
        List<Observed> grants = history.stream().filter(one -> one.operation() instanceof Acquire && one.outcome().status() == Status.DONE).toList();
        for (Observed earlier : grants) {
            for (Observed later : grants) {
                if (earlier.endedNanos() < later.beganNanos() && token(earlier) >= token(later)) {
                    throw new Violation("atomic token does not rise", earlier + "\n  " + later);
                }
            }
        }
    }

    private static long token(Observed grant) {
        return Objects.requireNonNull(grant.outcome().lock()).token();
    }

    /** The simulated clocks drift far more than locks allow for, so a lease counts only for as long as it lasts on the fastest of them. */
    private static Observed byFastestClock(Observed one) {
        LockEntry lock = one.outcome().lock();
        return lock == null ? one : new Observed(one.operation(), one.beganNanos(), one.endedNanos(), Outcome.of(one.outcome().status(),
                new LockEntry(lock.token(), (long) (lock.ttlMillis() / (1 + MachineClock.MAX_DRIFT)), lock.renewal(), lock.holder())));
    }

    private static void check(String rule, @Nullable String violation) {
        if (violation != null) {
            throw new Violation(rule, violation);
        }
    }
}
