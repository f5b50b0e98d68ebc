package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.lease.Standby.Phase;
import io.grapevine.strong.sim.Deployment.Layout;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Makes members slow in a cluster whose nodes go on standby, while the {@link FreshnessClients} send requests.
 *
 * <p>In a <b>gentle</b> run, no fault makes a node stale by itself, so no answer may be old for a client that ignores
 * the mark and follows the readiness probe. The other runs add long pauses, flapping links, bulk loads and all
 * faults of the {@link FreshnessOperator}. There, that client must get no old answer from a node that has given up its
 * lease.
 */
final class SlowMemberOperator {

    private static final Set<Phase> WITHOUT_LEASE = EnumSet.of(Phase.EXPIRING, Phase.STANDBY);

    private final FreshnessOperator operator;
    private final Simulator simulator;
    private final SlowFaults faults;
    private final boolean isGentle;

    private SlowMemberOperator(Deployment deployment) {
        deployment.cluster.machines.forEach(machine -> machine.allowsStandby = true);
        operator = new FreshnessOperator(deployment);
        simulator = deployment.simulator;
        faults = new SlowFaults(deployment);
        isGentle = simulator.chance(0.5);
        deployment.note(isGentle ? "a gentle run" : "a run with all faults");
        LoadBalancer service = new LoadBalancer(deployment);
        operator.clients.optionShare = 0.1;
        operator.clients.hasPlainClient =
                node -> service.reaches(node) && (isGentle || WITHOUT_LEASE.contains(node.standbyPhase()));
    }

    /** @throws Violation if an answer is old although it must not be, or a node does not return */
    static void run(Simulator simulator) {
        int size = simulator.pick(List.of(3, 3, 3, 4, 6));
        try (Deployment deployment = new Deployment(simulator, Layout.PODS, size, simulator.chance(0.3))) {
            new SlowMemberOperator(deployment).run();
        }
    }

    private void run() {
        simulator.run(20 * SECOND);
        for (int left = simulator.random.nextInt(1, 4); left > 0; left--) {
            slowDown(simulator.pick(operator.deployment.running()));
            if (!isGentle && simulator.chance(0.3)) {
                loadInBulk(simulator.pick(operator.deployment.cluster.processes()));
            }
            operator.clients.run(simulator.random.nextLong(10 * SECOND, 30 * SECOND));
            if (!isGentle) {
                operator.causeFault();
                operator.clients.run(simulator.duration(SECOND, 10 * SECOND));
            }
            if (isGentle || simulator.chance(0.5)) {
                faults.heal();
            }
        }
        faults.heal();
        awaitReturns();
        operator.recover();
    }

    private void slowDown(Machine machine) {
        long periodNanos = simulator.random.nextLong(3 * SECOND, 6 * SECOND);
        switch (simulator.random.nextInt(isGentle ? 2 : 5)) {
            case 0 -> faults.delay(machine, simulator.random.nextLong(40 * MILLI, 150 * MILLI));
            case 1 -> faults.throttle(machine, simulator.random.nextLong(60 * MILLI, 90 * MILLI), 100 * MILLI);
            case 2 -> faults.delay(machine, simulator.random.nextLong(150 * MILLI, 600 * MILLI));
            case 3 -> faults.throttle(machine, simulator.random.nextLong(500 * MILLI, 2 * SECOND), periodNanos);
            default -> faults.flap(machine, simulator.random.nextLong(500 * MILLI, periodNanos / 2), periodNanos);
        }
    }

    private void loadInBulk(NodeProcess node) {
        operator.deployment.note("writes batches to " + node);
        new BulkLoad(operator, 30).connect(node, 20);
    }

    private void awaitReturns() {
        long endNanos = simulator.nanos() + 180 * SECOND;
        while (operator.deployment.cluster.processes().stream()
                .anyMatch(node -> node.standbyPhase().isOutOfService())) {
            if (simulator.nanos() > endNanos) {
                throw new Violation("stays on standby", "three minutes after the last fault");
            }
            operator.clients.run(SECOND);
        }
    }
}
