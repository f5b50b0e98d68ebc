package io.grapevine.strong.sim;

import io.grapevine.store.block.KeyPrefixes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The keys that the {@link MergedOperator} moves between the Raft log and the map, by changes of {@code strong.keys}
 * and {@code strong.except}. Wherever a key is, it keeps its last value.
 */
final class MovingPrefixes {

    private static final List<String> PREFIXES = List.of("a:", "b:", "c:");
    private static final int KEYS_PER_PREFIX = 4;

    private final Run run;
    /** Whether the config says that all keys are strong and lists the exceptions, instead of the strong prefixes. */
    private final boolean listsExceptions;
    private final Set<String> strong = new TreeSet<>(PREFIXES);
    private int value;

    MovingPrefixes(Run run) {
        this.run = run;
        listsExceptions = run.simulator.chance(0.6);
        run.cluster.machines.forEach(machine -> machine.prefixes = config());
    }

    /** Moves one prefix, and returns the new config. */
    List<String> change() {
        String prefix = run.simulator.pick(PREFIXES);
        if (!strong.remove(prefix)) {
            strong.add(prefix);
        }
        return config();
    }

    private List<String> config() {
        List<String> listed = new ArrayList<>(List.of(listsExceptions ? MergedClients.PREFIX : Workload.STRONG_PREFIX));
        PREFIXES.stream().filter(prefix -> strong.contains(prefix) != listsExceptions).forEach(listed::add);
        listed.sort(null);
        return listsExceptions ? List.of(KeyPrefixes.withExceptions("", listed)) : listed;
    }

    void awaitChange() {
        run.await("prefixes not in force", () -> run.cluster.processes().stream().allMatch(node -> node.hasLeader()
                && PREFIXES.stream().allMatch(prefix -> node.isStrong(prefix) == strong.contains(prefix))),
                run.cluster::describe);
    }

    /** Writes all keys before the first change, and before some of the later ones. */
    void writeNowAndThen(NodeProcess node) {
        awaitChange();
        if (value == 0 || run.simulator.chance(0.3)) {
            value++;
            expect(node, "+OK", "SET", value);
        }
    }

    void check(NodeProcess node) {
        expect(node, String.valueOf(value), "GET");
    }

    private void expect(NodeProcess node, String reply, String command, Object... arguments) {
        List<Operation> operations = new ArrayList<>();
        for (String prefix : PREFIXES) {
            for (int number = 0; number < KEYS_PER_PREFIX; number++) {
                List<Object> words = new ArrayList<>(List.of(command, prefix + number));
                words.addAll(List.of(arguments));
                operations.add(new Operation(prefix + number, words.toArray()));
            }
        }
        for (Operation operation : run.clients.call(node, operations)) {
            if (!reply.equals(operation.reply)) {
                throw new Violation("lost in a change of prefixes", operation + ", and not " + reply);
            }
        }
    }
}
