package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;

import io.grapevine.strong.sim.Network.Cut;
import io.grapevine.strong.sim.Network.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;

/** What can go wrong. Each fault is noted in the trace. */
final class Faults {

    private static final long RESTART_POLL_NANOS = 50 * MILLI;

    private final SimulatedCluster cluster;
    private final Simulator simulator;

    Faults(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.simulator = cluster.simulator;
    }

    // ---- processes

    void kill(NodeProcess process) {
        note("kill -9 " + process);
        process.kill();
    }

    void powerOff(NodeProcess process) {
        note("power cut at " + process);
        process.machine().powerOff();
    }

    /** Whether or not a process is running on it. */
    void powerOff(Machine machine) {
        note("power cut at " + machine);
        machine.powerOff();
    }

    /** Ends a process without a word, by either of the two. */
    void crash(NodeProcess process) {
        if (simulator.chance(0.5)) {
            kill(process);
        } else {
            powerOff(process);
        }
    }

    void stop(NodeProcess process) {
        note("SIGTERM to " + process);
        process.stop();
    }

    /** Starts a new process on the machine, this long after the given one has ended. */
    void restartAfter(NodeProcess process, long downNanos) {
        if (process.isAlive()) {
            simulator.after(RESTART_POLL_NANOS, () -> restartAfter(process, downNanos));
        } else {
            simulator.after(downNanos, process.machine()::start);
        }
    }

    void pause(NodeProcess process, long nanos) {
        note("pause of " + process + " for " + Trace.seconds(nanos) + " s");
        process.pause(nanos);
    }

    void setWallClock(Machine machine, long offsetMillis) {
        note("the wall clock of " + machine + " is now off by " + offsetMillis + " ms");
        machine.clock.setWallOffsetMillis(offsetMillis);
    }

    /** Makes the engine throw at one of its next calls to the outside. */
    void injectException(NodeProcess process) {
        FailureInjector.Site site = simulator.pick(process.replica().isServing() ? List.of(FailureInjector.Site.values())
                : List.of(FailureInjector.Site.TRANSPORT, FailureInjector.Site.RANDOM));
        process.driver().run((node, now) -> node.map().setWriteObserver(process.injector()));
        process.injector().arm(site, simulator.random.nextInt(site == FailureInjector.Site.TRANSPORT ? 20 : 3));
    }

    void injectUnknownMessage(NodeProcess process) {
        note(process + " gets a message of an unknown kind");
        process.links().addUnknownMessage();
    }

    // ---- disks

    /** Powers the machine off, and gives it an empty disk. */
    void wipe(Machine machine) {
        note(machine + " loses power and its disk");
        machine.powerOff();
        machine.disk.wipe();
        cluster.deleteFilesOf(machine);
    }

    /** For some time, the disk is full or fails all syncs. */
    void breakDisk(Machine machine, long nanos) {
        boolean isFull = simulator.chance(0.5);
        note("the disk of " + machine + (isFull ? " is full" : " fails") + " until " + Trace.seconds(simulator.nanos() + nanos));
        machine.disk.isFull = isFull;
        machine.disk.failsSyncs = !isFull;
        simulator.after(nanos, () -> {
            machine.disk.isFull = false;
            machine.disk.failsSyncs = false;
        });
    }

    void flipByte(Machine machine) {
        String where = machine.disk.flipByte();
        note(where + " has flipped on " + machine);
    }

    // ---- the network

    /** Cuts some machines off from all others. */
    void partition(List<Machine> side, Set<Protocol> protocols, long nanos) {
        cut("partition of " + side, protocols, nanos, (from, to) -> side.contains(from) != side.contains(to));
    }

    /** The machine still sends, but receives nothing. */
    void blockInbound(Machine machine, Set<Protocol> protocols, long nanos) {
        cut("nothing reaches " + machine, protocols, nanos, (from, to) -> to == machine);
    }

    /** The machine still receives, but nothing that it sends arrives. */
    void blockOutbound(Machine machine, Set<Protocol> protocols, long nanos) {
        cut("nothing leaves " + machine, protocols, nanos, (from, to) -> from == machine);
    }

    /** Two machines do not reach each other, but both reach all others. */
    void bridge(Machine one, Machine other, Set<Protocol> protocols, long nanos) {
        cut("no link between " + one + " and " + other, protocols, nanos, (from, to) -> from == one && to == other || from == other && to == one);
    }

    /** Only the links to and from one machine work. */
    void hub(Machine hub, Set<Protocol> protocols, long nanos) {
        cut("only the links of " + hub + " work", protocols, nanos, (from, to) -> from != hub && to != hub);
    }

    /** Cuts each direction of each link with a probability of a third. */
    void cutRandomLinks(Set<Protocol> protocols, long nanos) {
        List<List<Machine>> links = new ArrayList<>();
        for (Machine from : cluster.machines) {
            for (Machine to : cluster.machines) {
                if (from != to && simulator.chance(1.0 / 3)) {
                    links.add(List.of(from, to));
                }
            }
        }
        cut("no way along " + links, protocols, nanos, (from, to) -> links.contains(List.of(from, to)));
    }

    /** Breaks the connections on which a process sends messages about strong keys. What was in flight is lost, or arrives after this time. */
    void resetConnections(NodeProcess process, long stallNanos) {
        note("the connections of " + process + " are reset");
        process.links().breakConnections(stallNanos);
    }

    void setRoughness(double share) {
        note(Math.round(100 * share) + " % of the packets are lost, doubled or late");
        cluster.network.setRoughness(share);
    }

    private void cut(String description, Set<Protocol> protocols, long nanos, BiPredicate<Machine, Machine> blocks) {
        Cut cut = new Cut(protocols, blocks);
        note(description + ", for " + protocols + ", until " + Trace.seconds(simulator.nanos() + nanos));
        cluster.network.add(cut);
        simulator.after(nanos, () -> cluster.network.remove(cut));
    }

    void reconnect() {
        note("all cuts end");
        cluster.network.heal();
    }

    /** Ends all cuts, and starts all machines that are down. */
    void heal() {
        note("all faults end");
        cluster.network.heal();
        for (Machine machine : cluster.machines) {
            NodeProcess process = machine.process();
            if (process == null) {
                machine.start();
            } else if (process.isStopping()) {
                restartAfter(process, 0);
            }
        }
    }

    private void note(String text) {
        simulator.trace.event("FAULT", () -> text);
    }
}
