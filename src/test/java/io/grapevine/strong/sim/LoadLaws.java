package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.testkit.Slow;
import io.grapevine.testkit.TestSize;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Without a fault, the term does not change. Each seed chooses the speeds of links and disks, and adds large values and long commands to the usual clients. No client
 * gets an error, and the history is linearizable.
 *
 * <p>{@code -Dgrapevine.strong.seeds=1000} runs so many seeds, beginning at {@code -Dgrapevine.strong.first}.
 */
final class LoadLaws {

    private static final long FIRST_SEED = Long.getLong("grapevine.strong.first", TestSize.seed(1));
    private static final int SEED_COUNT = Integer.getInteger("grapevine.strong.seeds", TestSize.of(6, 300));
    private static final int MAX_VALUE_BYTES = 1_000_000;
    private static final int KEY_COUNT = 6;

    @Test
    @Slow
    void loadNeverCausesAnElection() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEED_COUNT; seed++) {
            Stories.simulate(seed, seed % 3 == 0 ? 4 : 3, seed % 2 == 0, LoadLaws::load);
        }
    }

    private static void load(Run run) {
        Simulator simulator = run.simulator;
        boolean haveDisks = simulator.chance(0.6);
        run.cluster.cacheBytes = 128 << 20;
        run.cluster.machines.forEach(machine -> machine.hasDisk = haveDisks);
        run.start();
        run.await("too few voters", run.cluster::hasAllVoters, run.cluster::describe);
        for (Machine machine : run.cluster.machines) {
            machine.uplink.limit(simulator.duration(1_500_000, 100_000_000));
            machine.disk.bytesPerSecond = simulator.duration(5_000_000, 500_000_000);
            machine.disk.syncNanos = simulator.duration(MILLI, 800 * MILLI);
        }
        run.checkNoElection(() -> {
            for (int round = 0; round < 4; round++) {
                addLoad(run, simulator.pick(run.cluster.processes()));
                run.burst();
                simulator.run(simulator.duration(50 * MILLI, 4 * SECOND));
            }
            run.settle(run.workload);
        });
        run.checkNoErrors(node -> true);
        run.checkLinearizable(operation -> true);
    }

    private static void addLoad(Run run, NodeProcess node) {
        Simulator simulator = run.simulator;
        if (simulator.chance(0.25)) {
            if (!node.isPaused()) {
                node.runLongCommand(simulator.duration(200 * MILLI, 5 * SECOND));
            }
            return;
        }
        for (int count = simulator.random.nextInt(1, 8); count > 0; count--) {
            String key = Workload.STRONG_PREFIX + "large-" + simulator.random.nextInt(KEY_COUNT);
            // A value that is like the previous one would travel as a short patch.
            String value = Character.toString('a' + simulator.random.nextInt(26)).repeat((int) simulator.duration(MAX_VALUE_BYTES / 10, MAX_VALUE_BYTES));
            run.clients.send(node, List.of(simulator.chance(0.5) ? new Operation(Workload.UNCHECKED, "SET", key, value, "GET")
                    : new Operation(Workload.UNCHECKED, simulator.pick(List.of("GET", "GETEX")), key)));
        }
    }
}
