package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;

import io.grapevine.node.strong.EvictionRule;
import io.grapevine.node.strong.StrongEntries;
import io.grapevine.replication.common.EvictionMode;
import io.grapevine.strong.group.StrongSettings;
import java.util.List;

/** Replays reads against strong keys under {@code allkeys-lru}, on three simulated nodes that the program asks in turn. After each miss it writes the key. */
public final class StrongHitRates {

    private StrongHitRates() {}

    /**
     * Returns the hits in percent.
     *
     * @param room how many entries fit into the share of the strong keys
     */
    public static double of(int[] reads, int room) {
        int[] hits = {0};
        StrongSimulation.Result result = StrongSimulation.run(1, simulator -> {
            try (Run run = new Run(new SimulatedCluster(simulator, 3, true, StrongSettings.COMPACTION_INTERVAL, MILLI / 10))) {
                run.cluster.machines.forEach(machine -> machine.hasDisk = false);
                run.cluster.eviction = new EvictionRule(EvictionRule.Policy.ALL_KEYS, List.of());
                Stories.start(run);
                hits[0] = replay(run, reads, room);
            }
        });
        if (result.violation() != null) {
            throw new AssertionError(result.violation());
        }
        return 100.0 * hits[0] / Math.max(1, reads.length);
    }

    private static int replay(Run run, int[] reads, int room) {
        List<ClientConnection> connections = run.cluster.processes().stream().map(node -> new ClientConnection(run.simulator, "reader", node)).toList();
        call(run, connections.get(0), "SET", key(-1), "8 bytes.");
        long strongBytes = room * StrongEntries.of(run.leader().driver().map()).bytes();
        run.cluster.processes().forEach(process -> process.driver().run((node, now) -> node.setMemoryLimit(now, strongBytes / 3 * 4 + 4, EvictionMode.ALL_KEYS)));
        int hits = 0;
        for (int i = 0; i < reads.length; i++) {
            ClientConnection connection = connections.get(i % connections.size());
            if (call(run, connection, "GET", key(reads[i])).equals(Model.NIL)) {
                call(run, connection, "SET", key(reads[i]), "8 bytes.");
            } else {
                hits++;
            }
        }
        return hits;
    }

    private static String call(Run run, ClientConnection connection, Object... words) {
        Operation operation = new Operation(Workload.UNCHECKED, words);
        connection.send(List.of(operation), () -> {});
        run.await("no reply", () -> operation.reply != null, run.cluster::describe);
        if (operation.hasErrorReply()) {
            throw new Violation("error reply", operation.toString());
        }
        return String.valueOf(operation.reply);
    }

    /** All keys have the same length, so that they take the same room. */
    private static String key(int number) {
        return Workload.STRONG_PREFIX + (1_100_000_000 + number);
    }
}
