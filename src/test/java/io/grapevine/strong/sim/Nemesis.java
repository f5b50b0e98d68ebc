package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.strong.sim.Network.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Causes random faults that overlap, half of them at the leader. */
final class Nemesis {

    private enum Kind { CRASH, STOP, PAUSE, PARTITION, ONE_WAY, BRIDGE, HUB, RANDOM_LINKS, RESET, ROUGHNESS, WALL_CLOCK, SNAPSHOT }

    private final Run run;
    private final Simulator simulator;
    private final SimulatedCluster cluster;
    private final Faults faults;
    private final boolean keepsMajority;
    /** A random subset with repetitions, so that runs differ in what dominates them. */
    private final List<Kind> kinds = new ArrayList<>();

    /** @param keepsMajority whether a voter's process ends only while the other voters have their memory */
    Nemesis(Run run, boolean keepsMajority) {
        this.run = run;
        this.simulator = run.simulator;
        this.cluster = run.cluster;
        this.faults = run.faults;
        this.keepsMajority = keepsMajority;
        for (int count = simulator.random.nextInt(2, 9); count > 0; count--) {
            kinds.add(simulator.pick(List.of(Kind.values())));
        }
        kinds.add(simulator.chance(0.7) ? Kind.CRASH : Kind.PARTITION);
    }

    void causeFaults(int count) {
        for (int i = 0; i < count; i++) {
            run.burst();
            if (!cluster.processes().isEmpty()) {
                cause(simulator.pick(kinds), victim());
            }
            pass(simulator.chance(0.5) ? simulator.duration(MILLI, SECOND) : simulator.random.nextLong(2 * SECOND));
        }
    }

    /** Lets time pass, but no longer than until a new leader serves: that is the best moment for more requests and the next fault. */
    private void pass(long nanos) {
        NodeProcess before = cluster.leader();
        simulator.runUntil(() -> cluster.leader() != before && cluster.leader() != null, nanos);
    }

    private NodeProcess victim() {
        NodeProcess leader = cluster.leader();
        return leader != null && simulator.chance(0.5) ? leader : simulator.pick(cluster.processes());
    }

    private void cause(Kind kind, NodeProcess victim) {
        Machine machine = victim.machine();
        Machine other = simulator.pick(cluster.machines.stream().filter(one -> one != machine).toList());
        long nanos = duration();
        Set<Protocol> protocols = Network.anyProtocols(simulator);
        switch (kind) {
            case CRASH, STOP -> end(victim, kind == Kind.STOP);
            case PAUSE -> {
                faults.pause(victim, nanos);
                // The requests that wait for a paused leader compete with the news of its successor.
                simulator.after(nanos - cluster.network.latencyNanos(), run.clients::burst);
            }
            case PARTITION -> faults.partition(simulator.chance(0.6) ? List.of(machine) : List.of(machine, other), protocols, nanos);
            case ONE_WAY -> {
                if (simulator.chance(0.5)) {
                    faults.blockInbound(machine, protocols, nanos);
                } else {
                    faults.blockOutbound(machine, protocols, nanos);
                }
            }
            case BRIDGE -> faults.bridge(machine, other, protocols, nanos);
            case HUB -> faults.hub(other, protocols, nanos);
            case RANDOM_LINKS -> faults.cutRandomLinks(protocols, nanos);
            case RESET -> faults.resetConnections(victim, simulator.duration(MILLI / 10, 3 * SECOND));
            case ROUGHNESS -> faults.setRoughness(simulator.random.nextDouble(0.2));
            case WALL_CLOCK -> faults.setWallClock(machine, simulator.pick(List.of(-1, 1)) * simulator.duration(100, 140_000));
            case SNAPSHOT -> cluster.processes().forEach(NodeProcess::writeSnapshot);
        }
    }

    private void end(NodeProcess victim, boolean isGraceful) {
        if (keepsMajority && !mayEnd(victim)) {
            return;
        }
        if (isGraceful && !victim.isStopping()) {
            faults.stop(victim);
        } else {
            faults.crash(victim);
        }
        faults.restartAfter(victim, simulator.duration(MILLI, 4 * SECOND));
    }

    private boolean mayEnd(NodeProcess victim) {
        if (!cluster.namesVoters) {
            return cluster.hasAllVoters();
        }
        boolean isVoter = cluster.voters().contains(victim.machine()) || victim.replica().votes();
        return !isVoter || cluster.voters().stream().filter(voter -> voter != victim.machine()).map(Machine::process)
                .allMatch(other -> other != null && !other.isStopping() && other.replica().votes());
    }

    /** Mostly around the election timeout; sometimes long enough for gossip to declare a node dead, and for requests to give up. */
    private long duration() {
        return simulator.chance(0.07) ? simulator.random.nextLong(5 * SECOND, 20 * SECOND) : simulator.duration(200 * MILLI, 4 * SECOND);
    }
}
