package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.strong.Recovery;
import io.grapevine.strong.group.StrongSettings;
import io.grapevine.strong.sim.Network.Protocol;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The kinds of runs: which faults happen, and what is promised under them. In half of the runs, programs use atomic keys and locks as well. */
enum Plan {

    /** Any faults, as long as a majority of the voters keeps its memory. The history is linearizable. */
    CHAOS(10 * MILLI, Plan::chaos),
    /** One node crashes. No other node answers with an error, and none makes a client wait longer than {@link #FAILOVER_NANOS}. */
    CRASH(MILLI, Plan::crash),
    /** One stop, pause, partition or reset. No other node answers with an error. */
    SINGLE_FAULT(2 * MILLI, Plan::singleFault),
    /** Nodes pause for 300 ms, one after the other. There is no election. */
    SHORT_PAUSES(MILLI, Plan::shortPauses),
    /** The leader is cut off, and perhaps paused, while its own clients only read. They see nothing that is outdated. */
    STALE_LEADER(2 * MILLI, Plan::staleLeader),
    /** Two or three voters restart at once, but all answered writes survive in the leader's memory or in a last snapshot. The history is linearizable. */
    MAJORITY_RESTART(2 * MILLI, Plan::majorityRestart),
    /** A majority of the voters loses its memory amid other faults. The cluster recovers, by itself if any seed remembers it, and is linearizable from then on. */
    AMNESIA(10 * MILLI, Plan::amnesia),
    /** A rolling restart adds a prefix, and another one drops it: see {@link PrefixRollout}. */
    PREFIXES(2 * MILLI, run -> new PrefixRollout(run).addAndDrop()),
    /** Machines are lost for good, one after the other. Other members take their seats, and the history is linearizable. */
    ATTRITION(2 * MILLI, Plan::attrition),
    /** Two voters are lost for good at once, and an operator forces a new generation. The leader survives, so the history is linearizable. */
    RECOVERY(2 * MILLI, Plan::recovery),
    /** There are neither strong keys nor named voters, and the first atomic operations start the log amid faults. */
    FIRST_USE(5 * MILLI, Plan::firstUse),
    /** All nodes have disks and lose power, again and again, amid other faults. The history is linearizable. */
    POWER_CUTS(5 * MILLI, run -> new PowerCuts(run).amidOtherFaults()),
    /** All nodes lose power, and one of them has a damaged log or stays off. The history is linearizable. */
    DISK_LOSS(2 * MILLI, run -> new PowerCuts(run).withOneLoss());

    static final long FAILOVER_NANOS = 1_500 * MILLI;

    /** Which plan a seed gets, in turn. */
    private static final List<Plan> ROTATION = List.of(CHAOS, CRASH, CHAOS, SINGLE_FAULT, STALE_LEADER, AMNESIA, CHAOS, SHORT_PAUSES, CHAOS, PREFIXES, CHAOS,
            MAJORITY_RESTART, CHAOS, AMNESIA, CHAOS, SINGLE_FAULT, CHAOS, FIRST_USE, ATTRITION, RECOVERY, POWER_CUTS, DISK_LOSS, POWER_CUTS, POWER_CUTS, DISK_LOSS);

    private final long maxLatencyNanos;
    private final Consumer<Run> steps;

    Plan(long maxLatencyNanos, Consumer<Run> steps) {
        this.maxLatencyNanos = maxLatencyNanos;
        this.steps = steps;
    }

    static Plan of(long seed) {
        return ROTATION.get(Math.floorMod(seed, ROTATION.size()));
    }

    /** @throws Violation if a promise is broken */
    void run(Simulator simulator) {
        int size = simulator.chance(0.6) && this != ATTRITION ? 3 : 5;
        boolean namesVoters = this == MAJORITY_RESTART || this != FIRST_USE && simulator.chance(0.65);
        // Mostly so short that a node which lags needs a snapshot of Raft.
        int compactionInterval = simulator.pick(List.of(10, 30, 100, StrongSettings.COMPACTION_INTERVAL));
        try (Run run = new Run(simulator, size, namesVoters, compactionInterval, maxLatencyNanos)) {
            new GroupJudge(run.cluster).watch();
            // At a stale leader, a write of theirs would hold back the reads.
            if (this != FIRST_USE && this != STALE_LEADER && simulator.chance(0.5)) {
                run.atomicClients.start();
            }
            steps.accept(run);
            run.atomicJudge.check();
        }
    }

    private static void chaos(Run run) {
        run.clients.setUnruly(true);
        if (!run.cluster.namesVoters || run.simulator.chance(0.8)) {
            run.start();
        } else {
            // The faults begin while the cluster forms.
            run.startMachines();
            run.clients.start(run.workload);
        }
        new Nemesis(run, true).causeFaults(run.simulator.random.nextInt(3, 12));
        run.simulator.run(run.simulator.duration(100 * MILLI, 12 * SECOND));
        settleAndCheck(run);
    }

    private static void crash(Run run) {
        run.start();
        NodeProcess victim = victim(run);
        run.burst();
        run.faults.crash(victim);
        run.faults.restartAfter(victim, run.simulator.duration(MILLI, 4 * SECOND));
        List<Operation> probes = new ArrayList<>();
        for (NodeProcess survivor : run.cluster.processes()) {
            Operation probe = run.workload.increment();
            probes.add(probe);
            run.clients.send(survivor, List.of(probe));
        }
        run.simulator.run(FAILOVER_NANOS);
        for (Operation probe : probes) {
            if (probe.reply == null) {
                throw new Violation("slow failover", probe.toString() + run.cluster.describe());
            }
        }
        settleAndCheck(run);
        run.checkNoErrors(node -> node != victim);
    }

    private static void singleFault(Run run) {
        run.start();
        NodeProcess victim = victim(run);
        Machine machine = victim.machine();
        Machine other = run.simulator.pick(run.cluster.machines.stream().filter(one -> one != machine).toList());
        long nanos = run.simulator.duration(500 * MILLI, 15 * SECOND);
        run.burst();
        switch (run.simulator.random.nextInt(8)) {
            case 0, 1 -> run.faults.stop(victim);
            case 2 -> run.faults.pause(victim, nanos);
            case 3 -> run.faults.partition(List.of(machine), Network.anyProtocols(run.simulator), nanos);
            case 4 -> run.faults.blockInbound(machine, Network.anyProtocols(run.simulator), nanos);
            case 5 -> run.faults.blockOutbound(machine, Network.anyProtocols(run.simulator), nanos);
            case 6 -> run.faults.bridge(machine, other, Network.anyProtocols(run.simulator), nanos);
            default -> run.faults.resetConnections(victim, nanos);
        }
        run.simulator.run(nanos);
        settleAndCheck(run);
        run.checkNoErrors(node -> node != victim);
    }

    private static void shortPauses(Run run) {
        run.start();
        run.checkNoElection(() -> {
            for (int count = 0; count < 4; count++) {
                run.burst();
                run.faults.pause(victim(run), 300 * MILLI);
                run.simulator.run(run.simulator.random.nextLong(500 * MILLI, SECOND));
            }
            settleAndCheck(run);
        });
        run.checkNoErrors(node -> true);
    }

    /** A write that cannot commit holds back all reads behind it, so random clients seldom depend on the lease alone. */
    private static void staleLeader(Run run) {
        run.start();
        run.clients.stop();
        run.awaitReplies();
        NodeProcess leader = run.leader();
        run.clients.call(leader, List.of(run.workload.increment()));
        run.faults.partition(List.of(leader.machine()), EnumSet.allOf(Protocol.class), 3 * SECOND);
        if (run.simulator.chance(0.7)) {
            run.faults.pause(leader, run.simulator.random.nextLong(800 * MILLI, 2 * SECOND));
        }
        run.cluster.processes().stream().filter(node -> node != leader).forEach(node -> run.clients.send(node, List.of(run.workload.increment())));
        run.simulator.runUntil(() -> !leader.isPaused() || run.simulator.nanos() + 20 * MILLI > leader.pausedUntilNanos(), 2 * SECOND);
        for (int count = 0; count < 30; count++) {
            run.clients.send(leader, run.workload.readEverything());
            run.simulator.run(run.simulator.random.nextLong(80 * MILLI));
        }
        settleAndCheck(run);
    }

    private static void majorityRestart(Run run) {
        boolean isGraceful = run.simulator.chance(0.6);
        run.cluster.machines.forEach(machine -> machine.hasDisk |= isGraceful);
        run.start();
        NodeProcess spared = isGraceful ? run.simulator.pick(run.cluster.processes()) : run.leader();
        boolean sparesOne = !isGraceful || run.simulator.chance(0.6);
        run.burst();
        for (NodeProcess node : run.cluster.processes()) {
            if (run.cluster.voters().contains(node.machine()) && !(sparesOne && node == spared)) {
                if (isGraceful) {
                    run.faults.stop(node);
                } else {
                    run.faults.crash(node);
                }
                run.faults.restartAfter(node, run.simulator.duration(MILLI, 4 * SECOND));
            }
        }
        run.simulator.run(run.simulator.duration(SECOND, 12 * SECOND));
        settleAndCheck(run);
    }

    private static void amnesia(Run run) {
        run.clients.setUnruly(true);
        run.start();
        run.atomicJudge.beforeLoss();
        List<NodeProcess> original = run.cluster.processes();
        Nemesis nemesis = new Nemesis(run, false);
        nemesis.causeFaults(run.simulator.random.nextInt(4));
        Machine spared = run.simulator.pick(run.cluster.machines);
        for (NodeProcess node : run.cluster.processes()) {
            if (node.machine() != spared && (node.replica().votes() || run.simulator.chance(0.3))) {
                run.faults.crash(node);
                run.faults.restartAfter(node, run.simulator.duration(MILLI, 4 * SECOND));
            }
        }
        nemesis.causeFaults(run.simulator.random.nextInt(6));
        run.faults.heal();
        if (run.cluster.seeds.stream().map(Machine::process).noneMatch(original::contains)) {
            resolveNewLineage(run);
        }
        run.settleAfterHealing(run.workload);

        run.atomicJudge.excuseLoss();
        String prefix = Workload.STRONG_PREFIX + "recovered:";
        Workload recovered = new Workload(run.simulator, prefix);
        run.clients.start(recovered);
        new Nemesis(run, true).causeFaults(2);
        run.settle(recovered);
        run.checkLinearizable(operation -> operation.group.startsWith(prefix));
    }

    /** Seeds that have all lost their memory cannot know of the other nodes, and may begin a new history before they meet one. Only an operator may discard either. */
    private static void resolveNewLineage(Run run) {
        // A survivor trusts its dead leader for a second, so nodes of different lineages can all have a leader.
        BooleanSupplier isSplit =
                () -> run.cluster.processes().stream().map(node -> node.replica().lineage()).distinct().count() > 1;
        BooleanSupplier isServing = () -> run.cluster.isReady() && run.cluster.leader() != null;
        BooleanSupplier isInConflict =
                () -> run.cluster.processes().stream().allMatch(node -> node.strong().health().isInConflict());
        run.await("no recovery", () -> isServing.getAsBoolean() && !isSplit.getAsBoolean()
                || isInConflict.getAsBoolean() && isSplit.getAsBoolean(), run.cluster::describe);
        if (isSplit.getAsBoolean()) {
            run.simulator.pick(run.cluster.processes()).strong().choose(run.cluster.seeds.get(0).name, true);
        }
    }

    private static void attrition(Run run) {
        // A voter with a disk passes its seat only to a member with a disk.
        boolean haveDisks = run.cluster.machines.stream().anyMatch(machine -> machine.hasDisk);
        run.cluster.machines.forEach(machine -> machine.hasDisk = haveDisks);
        run.start();
        for (int count = run.cluster.namesVoters ? 1 : 2; count > 0; count--) {
            NodeProcess lost = victim(run);
            run.burst();
            run.faults.powerOff(lost);
            run.await("no replacement", run.cluster::hasAllVoters, run.cluster::describe);
        }
        run.faults.powerOff(run.leader());
        Machine survivor = run.leader().machine();
        if (!haveDisks && run.cluster.seeds.stream().allMatch(seed -> seed.process() == null)) {
            // Empty nodes that know only each other are a new cluster. The manual says to give them a running seed.
            run.cluster.seeds = new ArrayList<>(run.cluster.seeds);
            run.cluster.seeds.add(survivor);
        }
        settleAndCheck(run);
    }

    private static void recovery(Run run) {
        run.start();
        run.await("too few voters", run.cluster::hasAllVoters, run.cluster::describe);
        NodeProcess leader = run.leader();
        run.burst();
        run.cluster.processes().stream().filter(node -> node != leader && node.replica().votes()).forEach(run.faults::powerOff);
        run.simulator.run(run.simulator.duration(6 * SECOND, 12 * SECOND));
        Recovery recovery = run.simulator.pick(run.cluster.processes()).strong().recover(true);
        if (recovery.isRefused()) {
            throw new Violation("no recovery", recovery.refusal() + run.cluster.describe());
        }
        run.leader();
        run.burst();
        run.simulator.run(SECOND);
        settleAndCheck(run);
    }

    private static void firstUse(Run run) {
        run.cluster.machines.forEach(machine -> machine.prefixes = List.of());
        run.startMachines();
        run.await("not ready", () -> run.cluster.machines.stream().allMatch(Machine::isReady), run.cluster::describe);
        Nemesis nemesis = new Nemesis(run, true);
        nemesis.causeFaults(run.simulator.random.nextInt(3));
        run.atomicClients.start();
        nemesis.causeFaults(run.simulator.random.nextInt(3, 10));
        run.faults.heal();
        run.awaitReady();
    }

    private static NodeProcess victim(Run run) {
        return run.simulator.chance(0.7) ? run.leader() : run.simulator.pick(run.cluster.processes());
    }

    private static void settleAndCheck(Run run) {
        run.settle(run.workload);
        run.checkLockExpires(run.workload);
        run.checkLinearizable(operation -> true);
    }
}
