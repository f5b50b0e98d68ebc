package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.store.block.KeyPrefixes;
import io.grapevine.strong.sim.Network.Protocol;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An operator who changes {@code strong.keys} and {@code strong.except} again and again by rolling restarts, while
 * nodes lag or are away. After each change, every node that is present has to show what the {@link KeyLedger} expects.
 */
final class PrefixChanger {

    static final List<String> PREFIXES = List.of("a:", "b:", "c:");

    private static final int CHANGE_COUNT = 5;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final long FOR_EVER = 3_000 * SECOND;
    private static final int CHECK_SECONDS = 20;

    private final Run run;
    private final Simulator simulator;
    private final KeyLedger ledger;
    /** The machine that is stopped or cut off until further notice. */
    private @Nullable Machine away;

    PrefixChanger(Run run) {
        this.run = run;
        this.simulator = run.simulator;
        this.ledger = new KeyLedger(run, PREFIXES);
    }

    /** The config for {@code "keys": true} with these exceptions. */
    static List<String> allExcept(List<String> exceptions) {
        return List.of(KeyPrefixes.withExceptions("", exceptions));
    }

    // ---- a random run

    /** @param hasWrongClocks whether wall clocks jump by an hour and back */
    void changeAtRandom(boolean hasWrongClocks) {
        start(randomConfig());
        for (int change = 0; change < CHANGE_COUNT; change++) {
            if (away == null && simulator.chance(0.4)) {
                sendAway();
            }
            rollOut(randomConfig(), () -> {
                if (hasWrongClocks) {
                    moveAClock();
                }
                disturb();
            });
            check();
            ledger.write(present(), 0.3);
            check();
            if (simulator.chance(0.5)) {
                bringBack();
            }
        }
        bringBack();
    }

    private List<String> randomConfig() {
        List<String> some = PREFIXES.stream().filter(any -> simulator.chance(0.5)).toList();
        return simulator.chance(0.5) ? allExcept(some)
                : Stream.concat(Stream.of(Workload.STRONG_PREFIX), some.stream()).toList();
    }

    /** Only the last machine goes, and only if it is no voter: the others could not restart without a third voter. */
    private void sendAway() {
        List<Machine> machines = run.cluster.machines;
        if (machines.size() > SimulatedCluster.VOTER_COUNT) {
            Machine last = machines.get(machines.size() - 1);
            away = last;
            if (simulator.chance(0.5)) {
                run.faults.partition(List.of(last), EnumSet.allOf(Protocol.class), FOR_EVER);
            } else {
                run.faults.stop(Objects.requireNonNull(last.process()));
            }
        }
    }

    private void bringBack() {
        Machine absent = away;
        away = null;
        correctClocks();
        run.faults.heal();
        if (absent != null) {
            run.awaitReady();
            // It may still have the config from before its absence, and refuse writes to prefixes that have ended.
            simulator.run(simulator.duration(MILLI, 3 * SECOND));
            restart(absent, () -> {});
        }
        check();
    }

    /** The clock stays wrong until the next restart of any node, because a node with a wrong clock cannot join. */
    private void moveAClock() {
        run.await("no join", () -> present().stream().allMatch(node -> node.driver().call((core, now) ->
                core.members().living().size() > 1)), run.cluster::describe);
        Machine machine = simulator.pick(present()).machine();
        run.faults.setWallClock(machine, simulator.chance(0.5) ? HOUR_MILLIS : -HOUR_MILLIS);
    }

    private void correctClocks() {
        run.cluster.machines.forEach(machine -> machine.clock.setWallOffsetMillis(0));
    }

    /** Lets a node fall behind in the log at about the time when the prefixes change. */
    private void disturb() {
        simulator.run(simulator.random.nextLong(300 * MILLI));
        NodeProcess node = simulator.pick(present());
        long nanos = simulator.duration(100 * MILLI, 3 * SECOND);
        switch (simulator.random.nextInt(4)) {
            case 0 -> run.faults.pause(node, nanos);
            case 1 -> run.faults.partition(List.of(node.machine()), EnumSet.of(Protocol.TCP), nanos);
            case 2 -> run.faults.partition(List.of(node.machine()), EnumSet.allOf(Protocol.class), nanos);
            default -> {
                if (node.machine().hasDisk) {
                    correctClocks();
                    run.faults.crash(node);
                    run.faults.restartAfter(node, nanos);
                }
            }
        }
        // The node needs a moment to hear of the leader again.
        simulator.run(nanos + SECOND);
    }

    // ---- steps

    /** Starts the cluster, and writes all keys. */
    void start(List<String> config) {
        run.cluster.machines.forEach(machine -> machine.prefixes = config);
        correctClocks();
        Stories.start(run);
        awaitInForce(config);
        ledger.write(present(), 1);
    }

    /** @param atLastStart runs as soon as the last node has started with the new config */
    void rollOut(List<String> config, Runnable atLastStart) {
        List<Machine> remaining = new ArrayList<>(present().stream().map(NodeProcess::machine).toList());
        if (away != null) {
            away.prefixes = config;
        }
        while (!remaining.isEmpty()) {
            Machine machine = remaining.remove(simulator.random.nextInt(remaining.size()));
            machine.prefixes = config;
            restart(machine, remaining.isEmpty() ? atLastStart : () -> {});
        }
        awaitInForce(config);
    }

    private void restart(Machine machine, Runnable atStart) {
        NodeProcess old = Objects.requireNonNull(machine.process());
        correctClocks();
        run.faults.stop(old);
        run.faults.restartAfter(old, simulator.duration(MILLI, SECOND));
        run.await("no restart", () -> !old.isAlive() && machine.process() != null, run.cluster::describe);
        atStart.run();
        run.await("no recovery", this::arePresentReady, run.cluster::describe);
    }

    private boolean arePresentReady() {
        return run.cluster.machines.stream().allMatch(machine -> machine == away || machine.isReady())
                && present().stream().allMatch(NodeProcess::hasLeader);
    }

    private void awaitInForce(List<String> config) {
        List<String> sorted = config.stream().sorted().toList();
        run.await("prefixes not in force", () -> arePresentReady() && present().stream()
                .allMatch(node -> node.strong().view().texts().stream().sorted().toList().equals(sorted)),
                run.cluster::describe);
    }

    private List<NodeProcess> present() {
        return run.cluster.processes().stream().filter(node -> node.machine() != away).toList();
    }

    /** Waits until the nodes that are present have equal maps, and compares their keys with the ledger. */
    void check() {
        for (int second = 0; present().stream().map(node -> node.driver().map().digest()).distinct().count() > 1;) {
            if (++second > CHECK_SECONDS) {
                throw new Violation("maps differ", run.cluster.describe());
            }
            simulator.run(SECOND);
        }
        for (NodeProcess node : present()) {
            List<String> differences = ledger.differences(node);
            if (!differences.isEmpty()) {
                throw new Violation("lost or revived keys", node + ": " + differences);
            }
        }
    }
}
