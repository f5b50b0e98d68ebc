package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.base.Address;
import io.grapevine.strong.group.StrongSettings;
import io.grapevine.strong.sim.Network.Cut;
import io.grapevine.strong.sim.Network.Protocol;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The servers and applications of a cluster with merged keys, configured as shipped, and the sides of its network. */
final class Deployment implements AutoCloseable {

    /** The source of the trace lines that tell what the operator did. */
    static final String STORY = "STORY";

    enum Layout {
        /** Each node has its own host, and three servers are the seeds. */
        HOSTS,
        /** The servers are the pods of {@code k8s/base}. */
        PODS,
        /** All nodes run on the loopback address, as those of {@code conf/} do. */
        LOOPBACK
    }

    final Simulator simulator;
    final SimulatedCluster cluster;

    private final Layout layout;
    private final boolean haveDisks;
    /** The side of each machine that is cut off. All other machines are on side 0. */
    private final Map<Machine, Integer> sides = new HashMap<>();

    private int lastSide;
    private long lastCutNanos;

    Deployment(Simulator simulator, Layout layout, int size, boolean haveDisks) {
        this.simulator = simulator;
        this.layout = layout;
        this.haveDisks = haveDisks;
        cluster = new SimulatedCluster(
                simulator,
                0,
                false,
                layout == Layout.PODS,
                StrongSettings.COMPACTION_INTERVAL,
                simulator.duration(MILLI / 10, 3 * MILLI),
                0);
        for (int count = 0; count < size; count++) {
            addServer();
        }
        cluster.seeds = List.copyOf(cluster.voters());
        cluster.joinTimeoutNanos = (layout == Layout.PODS ? 30 : 10) * SECOND;
        if (layout == Layout.PODS) {
            cluster.initialNodes = 3;
            cluster.dns = asking -> runningServers();
        }
        cluster.network.add(new Cut(EnumSet.allOf(Protocol.class), (from, to) -> sideOf(from) != sideOf(to)));
        note(layout + (haveDisks ? " with disks" : " without disks"));
    }

    // ---- machines

    /** Adds a machine with a new, fixed name. */
    Machine addServer() {
        long count = cluster.machines.stream()
                .filter(machine -> !machine.hasGeneratedName)
                .count();
        Machine server = add(layout == Layout.PODS ? "pod-" + count : "n" + (count + 1));
        server.hasDisk = haveDisks;
        return server;
    }

    /** Adds a machine with a generated name and no disk. */
    Machine addApplication() {
        Machine application = add("app-" + (cluster.machines.size() + 1));
        application.hasGeneratedName = true;
        return application;
    }

    private Machine add(String name) {
        int index = cluster.machines.size();
        Address address = layout == Layout.LOOPBACK
                ? new Address("127.0.0.1", 7946 + index)
                : new Address("10.0.0." + (index + 1), 7946);
        MachineClock clock = new MachineClock(simulator, simulator.random.nextDouble(-0.0005, 0.0005));
        clock.setWallOffsetMillis(simulator.random.nextLong(-100, 100));
        Machine machine = new Machine(cluster, name, address, clock);
        machine.prefixes = List.of();
        cluster.machines.add(machine);
        return machine;
    }

    /** Changes the seeds of all nodes, as if the running ones had been started with them. */
    void setSeeds(List<Machine> seeds) {
        cluster.seeds = seeds;
        for (NodeProcess process : cluster.processes()) {
            process.driver().run((node, now) -> node.onResolvedSeeds(now, cluster.resolveSeeds(process.machine()), 0));
        }
    }

    List<Machine> running() {
        return cluster.machines.stream()
                .filter(machine -> machine.process() != null)
                .toList();
    }

    List<Machine> runningServers() {
        return running().stream().filter(machine -> !machine.hasGeneratedName).toList();
    }

    // ---- the network

    /** Puts the machines on a new side of their own. Earlier cuts stay. */
    void cutOff(List<Machine> machines) {
        note("cuts off " + machines);
        lastSide++;
        machines.forEach(machine -> sides.put(machine, lastSide));
        lastCutNanos = simulator.nanos();
    }

    /** Puts a machine that does not run on the side of another one. */
    void placeBeside(Machine machine, Machine neighbor) {
        if (sideOf(machine) != sideOf(neighbor)) {
            note("puts " + machine + " on the side of " + neighbor);
            sides.put(machine, sideOf(neighbor));
            lastCutNanos = simulator.nanos();
        }
    }

    void heal() {
        if (!sides.isEmpty()) {
            note("heals the network");
            sides.clear();
        }
    }

    int sideOf(Machine machine) {
        return sides.getOrDefault(machine, 0);
    }

    /** The running machines of each side. */
    Collection<List<Machine>> sides() {
        return running().stream()
                .collect(Collectors.groupingBy(this::sideOf, TreeMap::new, Collectors.toList()))
                .values();
    }

    long nanosSinceCut() {
        return simulator.nanos() - lastCutNanos;
    }

    void note(String text) {
        simulator.trace.event(STORY, () -> text);
    }

    @Override
    public void close() {
        cluster.close();
    }
}
