package io.grapevine.strong.sim;

import io.grapevine.strong.sim.Operation.Outcome;
import io.grapevine.tools.trial.Linearizability;
import io.grapevine.tools.trial.Linearizability.Result;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks the commands of each group for {@link Linearizability}, with {@link Model} as the model. */
final class CommandHistory {

    /** A search that visits more states fails, so that it is never mistaken for a success. */
    private static final int MAX_STATES = 100_000;
    /** For one more search, if the others were undecided. Power cuts leave many operations with an unknown outcome. */
    private static final int MAX_STATES_OF_LAST_TRY = 4_000_000;
    private static final int SHOWN_BEFORE = 14;
    private static final int SHOWN_AFTER = 6;

    private CommandHistory() {}

    /** Describes the first group that is not linearizable; null if all are. */
    static @Nullable String violation(List<Operation> history) {
        Map<String, List<Operation>> groups = new TreeMap<>();
        history.forEach(operation -> groups.computeIfAbsent(operation.group, group -> new ArrayList<>()).add(operation));
        groups.remove(Workload.UNCHECKED);
        for (Map.Entry<String, List<Operation>> group : groups.entrySet()) {
            List<Operation> all = group.getValue();
            all.sort(Comparator.comparingLong(Operation::beganNanos));
            ListHindsight hindsight = new ListHindsight(all);
            Result pruned = search(all, hindsight, MAX_STATES).result();
            if (pruned == Result.LINEARIZABLE) {
                continue;
            }
            // Without hindsight, the search gets as far as the reply that is wrong.
            Linearizability<Model, Operation> search = search(all, new ListHindsight(List.of()), MAX_STATES);
            if (pruned == Result.UNDECIDED && search.result() == Result.UNDECIDED) {
                if (Stream.of(withoutUnseenPushes(all, hindsight), all)
                        .noneMatch(operations -> search(operations, hindsight, MAX_STATES_OF_LAST_TRY).result() == Result.LINEARIZABLE)) {
                    throw new Violation("undecided", "the search gave up on " + group.getKey() + describe(all, search));
                }
            } else if (search.result() != Result.LINEARIZABLE) {
                return group.getKey() + describe(all, search);
            }
        }
        return null;
    }

    private static Linearizability<Model, Operation> search(List<Operation> all, ListHindsight hindsight, int maxStates) {
        Stream<Operation> answered = all.stream().filter(operation -> operation.outcome() == Outcome.DONE);
        // A push whose element somebody has seen has certainly happened, so it is tried first.
        Stream<Operation> unknown = all.stream().filter(CommandHistory::isUnknownWrite).sorted(Comparator.comparing(operation -> !hindsight.hasSeen(operation)));
        return Linearizability.check(Model.EMPTY, Stream.concat(answered, unknown).toList(), maxStates, hindsight::allows);
    }

    /** Takes the unanswered pushes for undone whose elements nobody has seen. Any order of the rest is also one of the whole history. */
    private static List<Operation> withoutUnseenPushes(List<Operation> all, ListHindsight hindsight) {
        return all.stream().filter(one -> !one.isUnknown() || !one.name().equals("RPUSH") || hindsight.hasSeen(one)).toList();
    }

    private static boolean isUnknownWrite(Operation operation) {
        return operation.isUnknown() && !Model.isRead(operation);
    }

    /** The operations around the first reply that the longest order found does not explain. */
    private static String describe(List<Operation> all, Linearizability<Model, Operation> search) {
        Operation stuck = all.stream().filter(search::isUnexplained).min(Comparator.comparingLong(Operation::endedNanos)).orElseThrow();
        StringBuilder text = new StringBuilder("\n  the longest order ends in " + search.furthestState() + "\n  and does not explain " + stuck);
        int shownFrom = all.indexOf(stuck) - SHOWN_BEFORE;
        for (int i = 0; i < all.size() && all.get(Math.max(0, i - SHOWN_AFTER)).startNanos <= stuck.endNanos; i++) {
            Operation operation = all.get(i);
            if (i >= shownFrom || isUnknownWrite(operation) || search.isUnexplained(operation)) {
                text.append("\n  ").append(isUnknownWrite(operation) ? "? " : search.isUnexplained(operation) ? "! " : "  ").append(operation);
            }
        }
        return text.toString();
    }
}
