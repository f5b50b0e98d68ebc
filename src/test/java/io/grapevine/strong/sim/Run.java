package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A cluster with its clients and faults, and the steps and checks of which each {@link Plan} is made. A check that fails throws a {@link Violation}. */
final class Run implements AutoCloseable {

    /** How long a cluster without faults may take to recover from anything. */
    static final long RECOVERY_NANOS = 40 * SECOND;

    final Simulator simulator;
    final SimulatedCluster cluster;
    final Clients clients;
    final AtomicClients atomicClients;
    final AtomicJudge atomicJudge;
    final Faults faults;
    final Workload workload;

    /** Chooses the latency, the clocks, the disks and the workload. */
    Run(Simulator simulator, int size, boolean namesVoters, int compactionInterval, long maxLatencyNanos) {
        this(new SimulatedCluster(simulator, size, namesVoters, compactionInterval, simulator.duration(MILLI / 10, maxLatencyNanos)));
    }

    Run(SimulatedCluster cluster) {
        this.simulator = cluster.simulator;
        this.cluster = cluster;
        this.clients = new Clients(cluster);
        this.atomicClients = new AtomicClients(cluster);
        this.atomicJudge = new AtomicJudge(this, atomicClients);
        this.faults = new Faults(cluster);
        this.workload = new Workload(simulator, Workload.STRONG_PREFIX);
        boolean haveDisks = simulator.chance(0.25);
        for (Machine machine : cluster.machines) {
            machine.hasDisk = haveDisks && simulator.chance(0.8);
            machine.isLogRelaxed = machine.hasDisk && simulator.chance(0.3);
            machine.clock.setWallOffsetMillis(simulator.chance(0.5) ? 0 : simulator.random.nextLong(-60_000, 60_000));
        }
        simulator.trace.event("RUN", () -> cluster.machines.size() + " nodes, " + (cluster.namesVoters ? "named" : "chosen") + " voters, latency "
                + cluster.network.latencyNanos() / 1_000 + " us, compaction after " + cluster.compactionInterval + " entries, " + workload);
    }

    // ---- steps

    /** Starts the machines in a random order. */
    void startMachines() {
        cluster.machines.forEach(machine -> simulator.after(simulator.duration(MILLI, SECOND), machine::start));
    }

    /** Starts the machines, and the clients when all nodes are ready. */
    void start() {
        startMachines();
        awaitReady();
        checkNobodyIsLate();
        clients.start(workload);
        simulator.run(simulator.random.nextLong(SECOND));
    }

    /** Makes the clients busy, so that a fault which follows at once meets requests at every stage. */
    void burst() {
        clients.burst();
        atomicClients.burst();
        simulator.run(simulator.random.nextLong(10 * cluster.network.latencyNanos()));
    }

    void awaitReady() {
        await("no recovery", () -> cluster.isReady() && cluster.leader() != null, cluster::describe);
    }

    void awaitReplies() {
        await("no reply", () -> clients.pending().isEmpty(), () -> clients.pending() + cluster.describe());
    }

    void await(String rule, BooleanSupplier condition, Supplier<String> details) {
        if (!simulator.runUntil(condition, RECOVERY_NANOS)) {
            throw new Violation(rule, details.get());
        }
    }

    NodeProcess leader() {
        await("no leader", () -> cluster.leader() != null, cluster::describe);
        return Objects.requireNonNull(cluster.leader());
    }

    /** Ends all faults and the load. Then every client has to get its reply, every node has to serve, and all have to end with the same strong entries. */
    void settle(Workload used) {
        faults.heal();
        settleAfterHealing(used);
    }

    void settleAfterHealing(Workload used) {
        awaitReady();
        clients.stop();
        awaitReplies();
        for (NodeProcess node : cluster.processes()) {
            checkSucceed(clients.call(node, List.of(used.increment())));
        }
        checkSucceed(clients.call(simulator.pick(cluster.processes()), used.readEverything()));
        await("nodes differ", () -> cluster.processes().stream().map(NodeProcess::strongEntries).distinct().count() == 1, this::describeDifference);
    }

    private String describeDifference() {
        List<NodeProcess> nodes = cluster.processes();
        StringBuilder text = new StringBuilder(cluster.describe());
        for (NodeProcess node : nodes) {
            node.strongEntries().stream().filter(entry -> !nodes.stream().allMatch(other -> other.strongEntries().contains(entry)))
                    .forEach(entry -> text.append("\n  ").append(node).append(" has ").append(entry));
        }
        return text.toString();
    }

    // ---- checks

    /** After {@link #settle}: a lock that nobody extends is gone when its ttl is over. */
    void checkLockExpires(Workload used) {
        NodeProcess node = simulator.pick(cluster.processes());
        if (!Model.NIL.equals(clients.call(node, List.of(used.readLock())).get(0).reply)) {
            simulator.run(Workload.MAX_TTL_NANOS * 11 / 10);
            Operation read = clients.call(node, List.of(used.readLock())).get(0);
            if (!Model.NIL.equals(read.reply)) {
                throw new Violation("lock outlives its ttl", read.toString());
            }
        }
    }

    /** Without faults, readiness always waits for the group. A rolling restart relies on that. */
    void checkNobodyIsLate() {
        if (cluster.processes().stream().anyMatch(NodeProcess::isLate)) {
            throw new Violation("ready too early", cluster.describe());
        }
    }

    /** Runs steps that must leave the leader and the term as they are. */
    void checkNoElection(Runnable steps) {
        NodeProcess leader = leader();
        int term = leader.replica().term();
        steps.run();
        if (cluster.leader() != leader || cluster.processes().stream().anyMatch(node -> node.replica().term() > term)) {
            throw new Violation("needless election", leader + " led in term " + term + cluster.describe());
        }
    }

    void checkLinearizable(Predicate<Operation> which) {
        String violation = CommandHistory.violation(clients.history().stream().filter(which).toList());
        if (violation != null) {
            throw new Violation("not linearizable", violation);
        }
    }

    /** All operations that were sent to these processes have a reply that is no error. */
    void checkNoErrors(Predicate<NodeProcess> nodes) {
        checkSucceed(clients.history().stream().filter(operation -> nodes.test(Objects.requireNonNull(operation.node))).toList());
    }

    private static void checkSucceed(List<Operation> operations) {
        for (Operation operation : operations) {
            if (operation.reply == null || operation.hasErrorReply()) {
                throw new Violation("error reply", operation.toString());
            }
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
