package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.NodeClient.at;
import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.cache.Acks;
import io.grapevine.strong.sim.Network.Cut;
import io.grapevine.strong.sim.Network.Protocol;
import java.util.EnumSet;
import java.util.List;

/**
 * Stops and restarts that must cost neither data nor the majority. Each episode begins with a healthy cluster in which
 * the given servers have the seats, and ends with all of them running.
 */
final class StopEpisodes {

    private final MembershipRun run;
    private final Deployment deployment;
    private final Simulator simulator;

    StopEpisodes(MembershipRun run) {
        this.run = run;
        this.deployment = run.deployment;
        this.simulator = run.simulator;
    }

    /** These servers become the only seeds, and restart empty together, on a sound network. */
    void restartAllSeeds(List<Machine> seeds, boolean isOrderly, long downNanos) {
        List<Machine> usualSeeds = deployment.cluster.seeds;
        deployment.note("makes " + seeds + " the only seeds");
        deployment.setSeeds(seeds);
        run.pass(simulator.duration(SECOND, 15 * SECOND));
        run.promise(seeds.get(0), newKey("session"));
        if (isOrderly) {
            run.stop(seeds);
        } else {
            run.crash(seeds);
        }
        seeds.stream().filter(seed -> seed.hasDisk).forEach(run::loseVolume);
        run.pass(downNanos);
        run.start(seeds);
        finish();
        deployment.setSeeds(usualSeeds);
    }

    /**
     * All other servers stop while the survivor lacks a large value, which it has missed during a partition.
     *
     * @param lagNanos how long after the stop its TCP connections work again
     */
    void stopBesideLaggard(List<Machine> servers, Machine survivor, long lagNanos) {
        List<Machine> stopping = without(servers, survivor);
        deployment.note("closes TCP to " + survivor + " until " + lagNanos / MILLI + " ms after the stop");
        Cut cut = new Cut(EnumSet.of(Protocol.TCP), (from, to) -> from == survivor || to == survivor);
        deployment.cluster.network.add(cut);
        String page = newKey("page");
        deployment.cutOff(List.of(survivor));
        run.promise(simulator.pick(stopping), page);
        run.pass(simulator.duration(3 * SECOND, 15 * SECOND));
        deployment.heal();
        run.pass(simulator.duration(2 * SECOND, 5 * SECOND));
        simulator.after(lagNanos, () -> deployment.cluster.network.remove(cut));
        run.stop(stopping, simulator.duration(MILLI, 50 * MILLI));
        run.pass(Math.max(lagNanos, 5 * SECOND));
        if (lagNanos < 4 * SECOND) {
            run.demand(
                    "no handover",
                    5 * SECOND,
                    () -> at(survivor).isFresh() && at(survivor).shows(page));
        } else if (!survivor.hasDisk) {
            // The value has ended with the nodes that had it.
            run.reads.clear();
        }
        run.start(stopping);
        finish();
    }

    /** One server crashes, and the others restart with their disks before they have noticed that. */
    void restartBesideCrashed(List<Machine> servers, Machine crashed, boolean isAtOnce) {
        run.promise(crashed, newKey("session"));
        run.crash(List.of(crashed));
        run.pass(simulator.duration(100 * MILLI, 2 * SECOND));
        List<Machine> others = without(servers, crashed);
        if (isAtOnce) {
            run.stop(others);
        } else {
            others.forEach(server -> run.stop(List.of(server)));
        }
        returnWithout(servers, crashed);
    }

    /** All servers get SIGTERM together, and all but one return with their disks. */
    void stopAll(List<Machine> servers, Machine missing) {
        run.promise(missing, newKey("session"));
        run.stop(servers, simulator.duration(MILLI, 100 * MILLI));
        returnWithout(servers, missing);
    }

    private void returnWithout(List<Machine> servers, Machine missing) {
        run.start(without(servers, missing));
        run.demandRecovery(Acks.MAJORITY);
        run.start(List.of(missing));
        finish();
    }

    private void finish() {
        run.demandRecovery(Acks.ALL);
        run.reads.check();
        run.reads.clear();
    }

    private String newKey(String kind) {
        return kind + "-" + simulator.nanos();
    }

    private static List<Machine> without(List<Machine> machines, Machine one) {
        return machines.stream().filter(machine -> machine != one).toList();
    }
}
