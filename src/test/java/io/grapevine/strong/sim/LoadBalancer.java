package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.SECOND;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Knows which nodes a client of a Service can reach. It probes as the manifests do, and learns of each change a second
 * late. A connection outlasts the endpoint, until its node closes it.
 */
final class LoadBalancer {

    private static final long PROBE_NANOS = 2 * SECOND;
    private static final int FAILURE_THRESHOLD = 2;

    private final Deployment deployment;
    private final Simulator simulator;
    private final Map<NodeProcess, Integer> failureCounts = new HashMap<>();
    private final Set<NodeProcess> endpoints = new HashSet<>();
    private final Set<NodeProcess> connected = new HashSet<>();

    LoadBalancer(Deployment deployment) {
        this.deployment = deployment;
        this.simulator = deployment.simulator;
        simulator.after(simulator.random.nextLong(PROBE_NANOS), this::probe);
        simulator.after(simulator.random.nextLong(SECOND), this::closeConnections);
    }

    boolean reaches(NodeProcess node) {
        return connected.contains(node);
    }

    private void probe() {
        for (NodeProcess node : deployment.cluster.processes()) {
            if (node.isReady()) {
                failureCounts.remove(node);
                simulator.after(SECOND, () -> {
                    endpoints.add(node);
                    connected.add(node);
                });
            } else if (failureCounts.merge(node, 1, Integer::sum) >= FAILURE_THRESHOLD) {
                simulator.after(SECOND, () -> endpoints.remove(node));
            }
        }
        simulator.after(PROBE_NANOS, this::probe);
    }

    /** As the timer of an HTTP event loop, which runs late in a paused process. */
    private void closeConnections() {
        deployment
                .cluster
                .processes()
                .forEach(node -> new SimulatedThread(simulator, node).execute(() -> {
                    if (!endpoints.contains(node) && node.standbyPhase().closesConnections()) {
                        connected.remove(node);
                    }
                }));
        simulator.after(SECOND, this::closeConnections);
    }
}
