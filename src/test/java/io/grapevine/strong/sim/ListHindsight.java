package io.grapevine.strong.sim;

import io.grapevine.strong.sim.Operation.Outcome;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rules out steps on lists that later replies contradict. A wrong guess about the order of two pushes would otherwise show only when the elements leave
 * the queue, and the search would try everything in between first. It only prunes, so it cannot make the search accept a history.
 */
final class ListHindsight {

    /** @param rank the position in the reply of {@code LRANGE}; -1 for a pop */
    private record Sighting(Operation by, int rank) {

        boolean isAheadOf(Sighting other) {
            return by == other.by ? rank < other.rank : rank < 0 && by.endNanos < other.by.startNanos;
        }
    }

    /** For each list, where its elements were seen last. */
    private final Map<String, Map<String, Sighting>> sightings = new HashMap<>();
    private final Map<String, Operation> lastRanges = new HashMap<>();
    private final Set<String> withUnknownPops = new HashSet<>();

    /** @param operations in the order of their starts */
    ListHindsight(List<Operation> operations) {
        for (Operation operation : operations) {
            String key = operation.command.get(1);
            String reply = String.valueOf(operation.reply);
            if (isPop(operation) && operation.outcome() == Outcome.UNKNOWN) {
                withUnknownPops.add(key);
            } else if (isPop(operation) && operation.outcome() == Outcome.DONE && !reply.equals(Model.NIL)) {
                List<String> words = ReplyParser.elements(reply);
                sightingsIn(key).put(words.get(words.size() - 1), new Sighting(operation, -1));
            } else if (operation.name().equals("LRANGE") && operation.outcome() == Outcome.DONE) {
                lastRanges.put(key, operation);
                List<String> elements = ReplyParser.elements(reply);
                for (int rank = 0; rank < elements.size(); rank++) {
                    sightingsIn(key).put(elements.get(rank), new Sighting(operation, rank));
                }
            }
        }
    }

    /** Whether the operation is a push whose first element is in some reply. */
    boolean hasSeen(Operation operation) {
        return operation.name().equals("RPUSH") && sightings.values().stream().anyMatch(list -> list.containsKey(operation.command.get(2)));
    }

    boolean allows(Model state, Operation operation) {
        List<String> words = operation.command;
        if (operation.name().equals("RPUSH")) {
            return mayAppend(state, words.get(1), words.get(2), operation);
        }
        List<String> list = state.list(words.get(1));
        if (!isPop(operation) || list.isEmpty()) {
            return true;
        }
        String head = list.get(0);
        Sighting sighting = sightingsIn(words.get(1)).get(head);
        if (operation.outcome() == Outcome.UNKNOWN && sighting != null && (sighting.rank < 0 || sighting.by == lastRanges.get(words.get(1)))) {
            return false;
        }
        if (operation.name().endsWith("MOVE")) {
            return mayAppend(state, words.get(2), head, operation);
        }
        // An element that has ended in another list was moved there, and not popped.
        return sighting != null || sightings.values().stream().map(other -> other.get(head))
                .allMatch(other -> other == null || other.by.name().endsWith("MOVE"));
    }

    private boolean mayAppend(Model state, String key, String element, Operation operation) {
        Sighting sighting = sightingsIn(key).get(element);
        if (sighting == null) {
            Operation range = lastRanges.get(key);
            return withUnknownPops.contains(key) || range == null || range.startNanos < operation.endNanos;
        }
        Sighting previous = lastSighted(state.list(key), sightingsIn(key));
        return previous == null || !sighting.isAheadOf(previous);
    }

    private static @Nullable Sighting lastSighted(List<String> list, Map<String, Sighting> known) {
        for (int i = list.size() - 1; i >= 0; i--) {
            Sighting sighting = known.get(list.get(i));
            if (sighting != null) {
                return sighting;
            }
        }
        return null;
    }

    private Map<String, Sighting> sightingsIn(String key) {
        return sightings.computeIfAbsent(key, absent -> new HashMap<>());
    }

    private static boolean isPop(Operation operation) {
        return operation.name().endsWith("POP") || operation.name().endsWith("MOVE");
    }
}
