package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.NodeClient.at;

import java.util.LinkedHashMap;
import java.util.Map;

/** Checks that no node gives an unmarked answer that lacks a write which was acknowledged unmarked. */
final class UnmarkedReads {

    private final Deployment deployment;
    /** Whether each key has to exist. */
    private final Map<String, Boolean> promised = new LinkedHashMap<>();

    UnmarkedReads(Deployment deployment) {
        this.deployment = deployment;
    }

    void onAcknowledged(String key, boolean exists) {
        promised.put(key, exists);
    }

    void clear() {
        promised.clear();
    }

    /** Reads at the nodes that would answer wrongly, to see whether they mark that. */
    void check() {
        for (Machine machine : deployment.running()) {
            promised.forEach((key, exists) -> {
                if (lacks(machine, key, exists) && at(machine).isFresh() && lacks(machine, key, exists)) {
                    throw new Violation("old unmarked answer", machine + (exists ? " lacks " : " shows ") + key);
                }
            });
        }
    }

    private static boolean lacks(Machine machine, String key, boolean exists) {
        NodeProcess process = machine.process();
        return process != null && !process.isStopping() && at(machine).shows(key) != exists;
    }
}
