package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.strong.sim.Network.Protocol;
import java.util.EnumSet;
import java.util.List;

/** Runs in which all nodes have disks, so that no answered write may be lost whichever of them crash. */
final class PowerCuts {

    private final Run run;
    private final Simulator simulator;
    private final SimulatedCluster cluster;

    PowerCuts(Run run) {
        this.run = run;
        this.simulator = run.simulator;
        this.cluster = run.cluster;
        for (Machine machine : cluster.machines) {
            machine.hasDisk = true;
            machine.isLogRelaxed = false;
            machine.disk.maxTaskNanos = simulator.duration(MILLI, 100 * MILLI);
        }
    }

    /** Power cuts of all nodes, amid other crashes, partitions, and disks that are full or fail. No node takes a torn write for damage. */
    void amidOtherFaults() {
        run.clients.setUnruly(true);
        run.start();
        Nemesis nemesis = new Nemesis(run, false);
        for (int count = simulator.random.nextInt(1, 4); count > 0; count--) {
            cluster.machines.stream().filter(machine -> simulator.chance(0.25)).forEach(machine -> run.faults.breakDisk(machine, simulator.duration(MILLI, 4 * SECOND)));
            nemesis.causeFaults(simulator.random.nextInt(4));
            cutAll();
            cluster.machines.forEach(machine -> simulator.after(simulator.duration(MILLI, 2 * SECOND), machine::start));
            simulator.run(simulator.duration(100 * MILLI, 8 * SECOND));
        }
        settle();
        if (cluster.machines.stream().anyMatch(machine -> machine.hasFoundDamage)) {
            throw new Violation("false damage", cluster.describe());
        }
    }

    /** After a power cut of all nodes, one has a flipped byte in its files, or stays off. The others serve without a person. */
    void withOneLoss() {
        run.start();
        run.await("too few voters", cluster::hasAllVoters, cluster::describe);
        Machine unlucky = simulator.pick(cluster.machines);
        if (simulator.chance(0.7)) {
            // Then only the other two have the last writes.
            Machine lagging = simulator.pick(cluster.machines.stream().filter(machine -> machine != unlucky).toList());
            run.faults.partition(List.of(lagging), EnumSet.allOf(Protocol.class), 3 * SECOND);
            simulator.run(simulator.random.nextLong(2 * SECOND));
        }
        cutAll();
        boolean staysOff = simulator.chance(0.3);
        if (!staysOff) {
            run.faults.flipByte(unlucky);
        }
        cluster.machines.stream().filter(machine -> !staysOff || machine != unlucky)
                .forEach(machine -> simulator.after(simulator.duration(MILLI, 8 * SECOND), machine::start));
        run.leader();
        run.burst();
        settle();
    }

    private void cutAll() {
        run.burst();
        for (Machine machine : cluster.machines) {
            run.faults.powerOff(machine);
            simulator.run(simulator.chance(0.7) ? 0 : simulator.random.nextLong(5 * MILLI));
        }
        // A machine that an earlier fault has restarted meanwhile may have taken requests.
        if (cluster.processes().isEmpty()) {
            run.clients.history().forEach(operation -> operation.cutNanos = Math.min(operation.cutNanos, simulator.nanos()));
        }
    }

    private void settle() {
        run.settle(run.workload);
        run.checkLockExpires(run.workload);
        run.checkLinearizable(operation -> true);
    }
}
