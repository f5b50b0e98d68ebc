package io.grapevine.tools.sim;

import io.grapevine.node.Node;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;

/** Hosts with real processes that do not run by themselves, and an empty schedule for the part under test. */
final class Stage {

    static final long MILLI = 1_000_000L;
    static final long SECOND = 1_000_000_000L;

    final EventSchedule agenda = new EventSchedule();
    final List<ProcessRun> runs = new ArrayList<>();

    Stage(int hosts) {
        SimulatedHosts cluster = new SimulatedHosts(Scenario.calm(hosts, SECOND), new SplittableRandom(1), new Unwatched());
        cluster.addHosts();
        for (Host host : cluster.hosts) {
            cluster.start(host);
            runs.add(Objects.requireNonNull(host.run));
        }
    }

    Network network(long seed, LinkConditions links, Network.Arrival arrival) {
        Network network = new Network(agenda, new SplittableRandom(seed), links, arrival);
        runs.forEach(run -> network.attach(run.host));
        return network;
    }

    /** Pauses the process. The node itself is not told. */
    void pause(ProcessRun run, long lengthNanos) {
        run.pausedSinceNanos = agenda.nanos();
        run.pausedUntilNanos = agenda.nanos() + lengthNanos;
    }

    /** A pause that is long enough to be noticed. */
    static long longPauseNanos() {
        return 2 * Node.PAUSE_NANOS;
    }

    void runUntil(long nanos) {
        while (agenda.step(nanos)) {
            // step() runs the event
        }
        agenda.skipTo(nanos);
    }

    static BitSet hosts(int... indices) {
        BitSet set = new BitSet();
        for (int index : indices) {
            set.set(index);
        }
        return set;
    }
}
