package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;
import static io.grapevine.strong.sim.Simulator.SECOND;

import io.grapevine.store.block.KeyPrefixes;
import io.grapevine.strong.sim.Network.Protocol;
import io.grapevine.strong.sim.Operation.Outcome;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Adds a prefix by a rolling restart under load, and drops it by another one. Its keys are merged, then strong, then merged again. Throughout, no answered
 * write to them is lost or doubled, and the keys of the other prefix stay linearizable. While the prefix is in force, so are its own keys.
 */
final class PrefixRollout {

    private static final String PREFIX = "p:";
    private static final String FRESH_PREFIX = PREFIX + "fresh:";

    private final Run run;
    private final Simulator simulator;
    private final Workload additions;

    PrefixRollout(Run run) {
        this.run = run;
        this.simulator = run.simulator;
        this.additions = new Workload(simulator, PREFIX, List.of(Workload.Kind.ADDITIONS));
    }

    void addAndDrop() {
        change(List.of(Workload.STRONG_PREFIX), List.of(Workload.STRONG_PREFIX, PREFIX));
    }

    /** The keys take the same way, because the prefix is an exception from all keys at first, and again at the end. */
    void dropAndAddAnException() {
        change(List.of(KeyPrefixes.withExceptions("", List.of(PREFIX))), List.of(""));
    }

    private void change(List<String> whileMerged, List<String> whileStrong) {
        run.cluster.machines.forEach(machine -> machine.prefixes = whileMerged);
        run.start();
        rollOut(whileStrong, true);
        run.clients.start(new Workload(simulator, FRESH_PREFIX), additions);
        run.burst();
        simulator.run(SECOND / 2);
        run.settle(run.workload);
        checkAdditions();
        if (simulator.chance(0.6)) {
            rollOut(whileMerged, false);
            run.settle(run.workload);
            checkAdditions();
        }
        run.checkLinearizable(operation -> !operation.group.startsWith(PREFIX) || operation.group.startsWith(FRESH_PREFIX));
    }

    private void rollOut(List<String> prefixes, boolean isStrong) {
        run.clients.start(run.workload, additions);
        List<NodeProcess> remaining = new ArrayList<>(run.cluster.processes());
        while (!remaining.isEmpty()) {
            NodeProcess node = remaining.remove(simulator.random.nextInt(remaining.size()));
            node.machine().prefixes = prefixes;
            run.burst();
            run.faults.stop(node);
            run.faults.restartAfter(node, simulator.duration(MILLI, SECOND));
            if (remaining.isEmpty() && simulator.chance(0.6)) {
                disturbChange(node);
            }
            run.awaitReady();
            run.checkNobodyIsLate();
        }
        run.burst();
        run.await("prefixes not in force", () -> run.cluster.processes().stream().allMatch(node -> node.isStrong(PREFIX) == isStrong),
                run.cluster::describe);
    }

    /** The prefixes change soon after the last node has stopped or started. The leader loses the lead at about that time. */
    private void disturbChange(NodeProcess last) {
        boolean awaitsStart = simulator.chance(0.7);
        run.await("no restart", () -> !last.isAlive() && (!awaitsStart || last.machine().process() != null), run.cluster::describe);
        simulator.run(simulator.random.nextLong(150 * MILLI));
        NodeProcess leader = run.leader();
        run.burst();
        if (simulator.chance(0.5)) {
            run.faults.pause(leader, 1_500 * MILLI);
        } else {
            run.faults.partition(List.of(leader.machine()), EnumSet.of(Protocol.TCP), 1_500 * MILLI);
        }
    }

    /** Merged keys need a moment to become equal, so a node may be asked more than once. */
    private void checkAdditions() {
        for (NodeProcess node : run.cluster.processes()) {
            for (int attempt = 1; !findProblem(node).isEmpty(); attempt++) {
                if (attempt == 5) {
                    throw new Violation("lost or doubled write", node + " " + findProblem(node));
                }
                simulator.run(SECOND);
            }
        }
    }

    /** Empty if there is none. */
    private String findProblem(NodeProcess node) {
        List<Operation> reads = run.clients.call(node, additions.readEverything());
        String counter = Objects.requireNonNull(reads.get(0).reply);
        long count = counter.equals(Model.NIL) ? 0 : Long.parseLong(counter);
        long answered = writes("INCR", Outcome.DONE).size();
        long unknown = writes("INCR", Outcome.UNKNOWN).size();
        if (count < answered || count > answered + unknown) {
            return "counts " + count + " after " + answered + " answered and " + unknown + " unknown increments";
        }
        List<String> elements = new ArrayList<>(ReplyParser.elements(Objects.requireNonNull(reads.get(2).reply)));
        for (Operation push : writes("RPUSH", Outcome.DONE)) {
            if (!push.command.subList(2, push.command.size()).stream().allMatch(elements::remove)) {
                return "lacks " + push;
            }
        }
        Set<String> possible = new HashSet<>();
        writes("RPUSH", Outcome.UNKNOWN).forEach(push -> possible.addAll(push.command));
        elements.removeIf(possible::remove);
        return elements.isEmpty() ? "" : "has too many: " + elements;
    }

    private List<Operation> writes(String name, Outcome outcome) {
        return run.clients.history().stream().filter(operation -> operation.name().equals(name) && operation.outcome() == outcome
                && operation.group.startsWith(PREFIX) && !operation.group.startsWith(FRESH_PREFIX)).toList();
    }
}
