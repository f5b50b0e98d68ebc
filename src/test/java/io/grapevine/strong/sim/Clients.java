package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The clients of all machines, and the history of their operations. They send little most of the time, and much around a fault, which keeps a run cheap. */
final class Clients {

    private static final int CLIENTS_PER_MACHINE = 2;
    private static final long MAX_THINK_NANOS = 500 * MILLI;
    /** How many requests each client sends in a burst, on average. */
    private static final int BURST_REQUESTS = 4;

    private final SimulatedCluster cluster;
    private final Simulator simulator;
    private final List<Client> all = new ArrayList<>();
    private final List<Operation> history = new ArrayList<>();
    private List<Workload> workloads = List.of();
    private boolean areUnruly;
    private int burstRequestsLeft;

    Clients(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.simulator = cluster.simulator;
        for (Machine machine : cluster.machines) {
            for (int i = 0; i < CLIENTS_PER_MACHINE; i++) {
                all.add(new Client(simulator, this, "c" + (all.size() + 1), machine));
            }
        }
    }

    void start(Workload... toUse) {
        workloads = List.of(toUse);
        all.forEach(client -> client.planRequest(nextThinkNanos()));
    }

    /** Sends no further requests. */
    void stop() {
        workloads = List.of();
    }

    /** Unruly clients connect to nodes that are not ready, and sometimes hang up while they wait for a reply. */
    void setUnruly(boolean unruly) {
        areUnruly = unruly;
    }

    /** Makes all clients send some requests in quick succession, starting now. */
    void burst() {
        burstRequestsLeft = BURST_REQUESTS * all.size();
        all.stream().filter(Client::isIdle).forEach(client -> client.planRequest(nextThinkNanos()));
    }

    /** The operations that still wait for a reply. */
    List<Operation> pending() {
        return history.stream().filter(operation -> operation.endNanos == Long.MAX_VALUE).toList();
    }

    List<Operation> history() {
        return history;
    }

    /** Sends a pipeline on a new connection, and runs the simulation until it has its replies. */
    List<Operation> call(NodeProcess node, List<Operation> pipeline) {
        ClientConnection connection = send(node, pipeline);
        Operation last = pipeline.get(pipeline.size() - 1);
        if (!simulator.runUntil(() -> last.reply != null, Run.RECOVERY_NANOS)) {
            throw new Violation("no reply", last + cluster.describe());
        }
        connection.close();
        return pipeline;
    }

    /** Sends a pipeline on a new connection. */
    ClientConnection send(NodeProcess node, List<Operation> pipeline) {
        ClientConnection connection = new ClientConnection(simulator, "probe", node);
        record(pipeline);
        connection.send(pipeline, () -> {});
        return connection;
    }

    // ---- for each client

    @Nullable Workload nextWorkload() {
        return workloads.isEmpty() ? null : simulator.pick(workloads);
    }

    long nextThinkNanos() {
        if (burstRequestsLeft > 0) {
            burstRequestsLeft--;
            return simulator.random.nextLong(2 * cluster.network.latencyNanos());
        }
        return simulator.random.nextLong(MAX_THINK_NANOS);
    }

    /** After how long a client hangs up if its request has no reply; 0 for never. */
    long nextTimeoutNanos() {
        return areUnruly && simulator.chance(0.05) ? simulator.duration(cluster.network.latencyNanos(), 3 * SECOND) : 0;
    }

    boolean mayConnectTo(NodeProcess node) {
        return areUnruly || node.isReady();
    }

    void record(List<Operation> pipeline) {
        history.addAll(pipeline);
    }
}
