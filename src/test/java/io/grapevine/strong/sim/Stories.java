package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.strong.group.StrongSettings;
import io.grapevine.strong.sim.Network.Protocol;
import io.grapevine.strong.sim.StrongSimulation.Result;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The steps that the scenarios about voters and groups share. Machines are numbered from 1, like their names. */
final class Stories {

    private static final long FOR_EVER = 3_000 * SECOND;

    private Stories() {}

    /** Runs the steps on machines without disks, none of which is started yet. */
    static void simulate(int size, boolean namesVoters, Consumer<Run> steps) {
        simulate(Long.getLong("grapevine.strong.seed", 1), size, namesVoters, steps);
    }

    static void simulate(long seed, int size, boolean namesVoters, Consumer<Run> steps) {
        Result result = StrongSimulation.run(seed, simulator -> {
            try (Run run = new Run(simulator, size, namesVoters, StrongSettings.COMPACTION_INTERVAL, MILLI)) {
                for (Machine machine : run.cluster.machines) {
                    machine.hasDisk = false;
                    machine.isLogRelaxed = false;
                }
                steps.accept(run);
            }
        });
        if (result.violation() != null) {
            throw new AssertionError("seed " + seed + ": " + result.violation() + "\n" + String.join("\n", result.trace().format(false)));
        }
    }

    static void start(Run run) {
        run.startMachines();
        run.awaitReady();
    }

    static List<Machine> machines(Run run, int... numbers) {
        return IntStream.of(numbers).mapToObj(number -> run.cluster.machines.get(number - 1)).toList();
    }

    static NodeProcess node(Run run, int number) {
        return Objects.requireNonNull(run.cluster.machines.get(number - 1).process());
    }

    /** Separates machines from all others, until the network is healed. */
    static void cutOff(Run run, int... numbers) {
        run.faults.partition(machines(run, numbers), EnumSet.allOf(Protocol.class), FOR_EVER);
    }

    /** Restarts a machine with an empty disk. */
    static void replaceDisk(Run run, int number) {
        Machine machine = run.cluster.machines.get(number - 1);
        run.faults.wipe(machine);
        machine.start();
    }

    /** Sends one command that the model does not check, and returns its reply. */
    static String call(Run run, int number, String words) {
        Operation operation = new Operation(Workload.UNCHECKED, (Object[]) words.split(" ", -1));
        return String.valueOf(run.clients.call(node(run, number), List.of(operation)).get(0).reply);
    }

    /** Writes until each running node has a checkpoint of the present state, so that a restart does not find the earlier writes in the log. */
    static void writeCheckpoints(Run run) {
        // The first one may have begun before.
        for (int round = 0; round < 2; round++) {
            Map<Machine, List<String>> before = new LinkedHashMap<>();
            run.cluster.processes().forEach(process -> before.put(process.machine(), checkpoints(process.machine())));
            BulkWriter writer = new BulkWriter(run, 1);
            writer.start(1, 20 * MILLI);
            run.await("no checkpoint", () -> before.entrySet().stream().noneMatch(old -> old.getValue().containsAll(checkpoints(old.getKey()))), run.cluster::describe);
            writer.stop();
        }
    }

    private static List<String> checkpoints(Machine machine) {
        return machine.disk.names().stream().filter(name -> name.endsWith(".state")).toList();
    }

    static List<String> voters(Run run) {
        NodeProcess leader = run.cluster.leader();
        return leader == null ? List.of() : leader.strong().view().voters();
    }

    static void awaitVoters(Run run, String... names) {
        run.await("other voters", () -> voters(run).equals(List.of(names)), run.cluster::describe);
    }
}
