package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.MembershipRun.RECOVERY_NANOS;
import static io.grapevine.strong.sim.NodeClient.at;
import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.cache.Acks;
import io.grapevine.strong.StrongService;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * An operator who runs {@code grapevine recover} on any side, also beside a majority, and restarts nodes afterwards.
 * Each episode begins and ends with a healthy cluster of the given servers, which have strong keys.
 */
final class RecoveryEpisodes {

    /** How long the failure detector and an election may take, after which the command has to work. */
    private static final long NOTICE_NANOS = 30 * SECOND;

    /** One choice ends a conflict, unless a further history has appeared since. */
    private static final int MAX_CHOICES = 2;

    private final MembershipRun run;
    private final Deployment deployment;
    private final Simulator simulator;
    private final List<Machine> servers;
    private final StrongWrites writes;
    private final boolean haveDisks;

    RecoveryEpisodes(MembershipRun run, List<Machine> servers) {
        this.run = run;
        this.deployment = run.deployment;
        this.simulator = run.simulator;
        this.servers = servers;
        this.writes = new StrongWrites(deployment);
        this.haveDisks = servers.get(0).hasDisk;
    }

    // ---- episodes

    /** Some servers seem lost to the others, but return. Clients write wherever they can. */
    void recoverAmidFaults() {
        writeEverywhere();
        List<Machine> survivors = some(servers, simulator.random.nextInt(1, servers.size() / 2 + 1));
        deployment.cutOff(survivors);
        if (simulator.chance(0.25)) {
            deployment.cutOff(some(without(survivors), 1));
        }
        if (simulator.chance(0.6)) {
            run.pass(simulator.duration(SECOND, 10 * SECOND));
            writeEverywhere();
        }
        if (haveDisks && simulator.chance(0.5)) {
            run.crash(without(survivors));
        }
        run.pass(NOTICE_NANOS);
        skipSometimes();
        recover(simulator.pick(survivors));
        for (int left = simulator.random.nextInt(7); left > 0; left--) {
            takeStep();
            run.pass(simulator.duration(10 * MILLI, 20 * SECOND));
        }
        reunite();
    }

    /** The survivors of a recovery restart, and their seeds still name the lost servers. */
    void restartAfterRecovery() {
        writeEverywhere();
        List<Machine> survivors = some(servers, simulator.random.nextInt(1, servers.size() / 2 + 1));
        run.crash(without(survivors));
        run.pass(NOTICE_NANOS);
        recover(simulator.pick(survivors));
        run.demand("not recovered", NOTICE_NANOS, this::servesAllKeys);
        writeEverywhere();
        run.pass(simulator.duration(SECOND, 10 * SECOND));
        end(survivors);
        run.start(survivors);
        run.demand("not recovered after a restart", NOTICE_NANOS, this::servesAllKeys);
        writes.check(simulator.pick(survivors));
        reunite();
    }

    /** One volume is full during an update. Then all servers stop, and that one starts first. */
    void startAloneAfterAFullVolume() {
        Machine full = simulator.pick(servers);
        run.setVolumeFull(full, true);
        Machine updated = simulator.pick(without(List.of(full)));
        run.stop(List.of(updated));
        run.join(List.of(updated));
        run.demandRecovery(Acks.ALL);
        run.promise(updated, "session-" + simulator.nanos());
        run.stop(List.of(full));
        run.stop(deployment.running());
        run.setVolumeFull(full, false);
        run.start(List.of(full));
        run.pass(simulator.duration(35 * SECOND, 60 * SECOND));
        reunite();
        run.reads.clear();
    }

    // ---- steps

    private void takeStep() {
        List<Machine> running = deployment.running();
        List<Machine> down = without(running);
        int dice = simulator.random.nextInt(100);
        if (running.isEmpty() || !down.isEmpty() && simulator.chance(0.4)) {
            run.start(simulator.chance(0.7) ? down : some(down, 1));
            run.pass(simulator.duration(5 * SECOND, NOTICE_NANOS));
        } else if (dice < 30) {
            writeEverywhere();
        } else if (dice < 55) {
            writes.write(simulator.pick(running));
        } else if (dice < 70) {
            tryRecover(simulator.pick(running));
        } else if (dice < 80) {
            deployment.heal();
        } else if (dice < 85 || !haveDisks) {
            skipSometimes();
        } else {
            Machine one = simulator.pick(running);
            end(simulator.chance(0.5) ? List.of(one) : sideOf(one));
        }
    }

    private void recover(Machine called) {
        run.demand("recover is refused", RECOVERY_NANOS, () -> tryRecover(called));
    }

    /**
     * Runs {@code grapevine recover --confirm}, which changes nothing where a majority serves. Returns false if the
     * command is refused, because the failure detector has not settled.
     */
    private boolean tryRecover(Machine called) {
        List<Machine> side = sideOf(called);
        if (!at(called).livingNames().equals(side.stream().map(one -> one.name).collect(Collectors.toSet()))) {
            return false;
        }
        List<String> lost = at(called).lostSeats();
        deployment.note("runs recover at " + called);
        if (!lost.isEmpty()) {
            run.judge.suspend("recover");
            side.forEach(survivor -> at(survivor).recover(lost));
        }
        boolean isChoice = !strongAt(called).choose("", false).histories().isEmpty();
        if (!strongAt(called).recover(false).isRefused()) {
            deployment.note("continues with the strong keys of " + (isChoice ? called : side));
            writes.onContinuedWith(isChoice ? List.of(called) : side);
            strongAt(called).recover(true);
        }
        return true;
    }

    /** All servers run and reach each other. If they ask, the operator does what the error says. */
    private void reunite() {
        deployment.heal();
        run.start(without(deployment.running()));
        for (int choices = 0; !awaitOneHistory(); choices++) {
            if (choices == MAX_CHOICES) {
                throw new Violation("endless conflict", deployment.cluster.describe());
            }
            checkConflict();
            recover(simulator.pick(servers));
            simulator.run(5 * SECOND);
        }
        run.demandRecovery(Acks.ALL);
        run.demand("no voters", RECOVERY_NANOS, deployment.cluster::hasAllVoters);
        writes.check(simulator.pick(servers));
    }

    /** Returns false if all nodes report a conflict instead. */
    private boolean awaitOneHistory() {
        if (!run.await(RECOVERY_NANOS, () -> hasOneHistory() || isInConflict())) {
            throw new Violation("neither one history nor a conflict", deployment.cluster.describe());
        }
        run.await(simulator.duration(3 * SECOND, 20 * SECOND), this::hasOneHistory);
        return hasOneHistory() || !isInConflict() && awaitOneHistory();
    }

    /** Merged keys go on, and each node refuses strong keys with an error that names the command and all nodes. */
    private void checkConflict() {
        run.demandRecovery(Acks.ALL);
        for (Machine machine : servers) {
            String reply = writes.read(machine, Workload.STRONG_PREFIX + "any");
            if (!reply.startsWith("-TRYAGAIN") || !reply.contains("'grapevine recover --confirm'")) {
                throw new Violation("no advice in a conflict", machine + ": " + reply + deployment.cluster.describe());
            }
        }
    }

    private void writeEverywhere() {
        some(deployment.running(), deployment.running().size()).forEach(writes::write);
    }

    private void skipSometimes() {
        if (simulator.chance(0.5)) {
            run.skip(Duration.ofHours(1));
            run.pass(5 * SECOND);
        }
    }

    private void end(List<Machine> machines) {
        if (simulator.chance(0.5)) {
            run.stop(machines);
        } else {
            run.crash(machines);
        }
    }

    // ---- what the operator sees

    private boolean servesAllKeys() {
        return run.areAllFresh() && deployment.cluster.processes().stream().allMatch(NodeProcess::hasLeader);
    }

    private boolean hasOneHistory() {
        List<NodeProcess> nodes = deployment.cluster.processes();
        return nodes.stream().allMatch(NodeProcess::hasLeader)
                && nodes.stream().map(node -> node.replica().group()).distinct().count() == 1;
    }

    private boolean isInConflict() {
        return deployment.cluster.processes().stream()
                .allMatch(node -> node.health().isInConflict());
    }

    private List<Machine> sideOf(Machine machine) {
        return deployment.running().stream()
                .filter(one -> deployment.sideOf(one) == deployment.sideOf(machine))
                .toList();
    }

    private List<Machine> without(List<Machine> machines) {
        return servers.stream().filter(server -> !machines.contains(server)).toList();
    }

    /** So many of the machines, in a random order. */
    private List<Machine> some(List<Machine> machines, int count) {
        List<Machine> left = new ArrayList<>(machines);
        List<Machine> chosen = new ArrayList<>();
        while (chosen.size() < count) {
            chosen.add(left.remove(simulator.random.nextInt(left.size())));
        }
        return chosen;
    }

    private static StrongService strongAt(Machine machine) {
        return Objects.requireNonNull(machine.process()).strong();
    }
}
