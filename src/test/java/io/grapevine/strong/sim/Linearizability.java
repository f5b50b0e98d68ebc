package io.grapevine.strong.sim;

import io.grapevine.strong.sim.Operation.Outcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order in which a single server could have run the operations of a group, each between its start and its reply (Wing and Gong, with Lowe's
 * cache of visited states). Operations with an unknown outcome may take effect at any time after their start, or never.
 */
final class Linearizability {

    /** A search that visits more states fails, so that it is never mistaken for a success. */
    private static final int MAX_STATES = 100_000;
    /** For one more search, if the others were undecided. Power cuts leave many operations with an unknown outcome. */
    private static final int MAX_STATES_OF_LAST_TRY = 4_000_000;
    private static final int SHOWN_BEFORE = 14;
    private static final int SHOWN_AFTER = 6;

    /** @param done the answered operations that have taken effect, by their index */
    private record Position(BitSet done, Model state) {}

    /** @param used the unknown operations that have taken effect, or no longer can */
    private record Candidate(Position position, BitSet used) {}

    private final List<Operation> all;
    private final ListHindsight hindsight;
    private final List<Operation> answered = new ArrayList<>();
    private final List<Operation> unknown = new ArrayList<>();
    private final IdentityHashMap<Operation, Integer> indexes = new IdentityHashMap<>();
    private final Map<Position, List<BitSet>> visited = new HashMap<>();
    private final Deque<Candidate> candidates = new ArrayDeque<>();
    private boolean hasGivenUp;
    private Position furthest = new Position(new BitSet(), Model.EMPTY);

    private Linearizability(List<Operation> operations, ListHindsight hindsight) {
        this.all = operations;
        this.hindsight = hindsight;
        for (Operation operation : operations) {
            if (operation.outcome() == Outcome.DONE) {
                indexes.put(operation, answered.size());
                answered.add(operation);
            } else if (operation.outcome() == Outcome.UNKNOWN && !Model.isRead(operation)) {
                unknown.add(operation);
            }
        }
        // A push whose element somebody has seen has certainly happened, so it is tried first.
        unknown.sort(Comparator.comparing(operation -> !hindsight.hasSeen(operation)));
    }

    /** Describes the first group for which there is no such order; null if all have one. */
    static @Nullable String violation(List<Operation> history) {
        Map<String, List<Operation>> groups = new TreeMap<>();
        history.forEach(operation -> groups.computeIfAbsent(operation.group, group -> new ArrayList<>()).add(operation));
        groups.remove(Workload.UNCHECKED);
        for (Map.Entry<String, List<Operation>> group : groups.entrySet()) {
            group.getValue().sort(Comparator.comparingLong(operation -> operation.startNanos));
            Linearizability pruned = new Linearizability(group.getValue(), new ListHindsight(group.getValue()));
            if (pruned.findsOrder(MAX_STATES)) {
                continue;
            }
            // Without hindsight, the search gets as far as the reply that is wrong.
            Linearizability search = new Linearizability(group.getValue(), new ListHindsight(List.of()));
            if (!search.findsOrder(MAX_STATES)) {
                if (pruned.hasGivenUp && search.hasGivenUp) {
                    if (pruned.withoutUnseenPushes().findsOrder(MAX_STATES_OF_LAST_TRY)
                            || new Linearizability(group.getValue(), pruned.hindsight).findsOrder(MAX_STATES_OF_LAST_TRY)) {
                        continue;
                    }
                    throw new Violation("undecided", "the search gave up on " + group.getKey() + search.describe());
                }
                return group.getKey() + search.describe();
            }
        }
        return null;
    }

    /** A search that takes the unanswered pushes for undone whose elements nobody has seen. Any order that it finds is also one of the whole history. */
    private Linearizability withoutUnseenPushes() {
        return new Linearizability(all.stream().filter(one -> one.outcome() != Outcome.UNKNOWN || !one.name().equals("RPUSH") || hindsight.hasSeen(one)).toList(), hindsight);
    }

    private boolean findsOrder(int maxStates) {
        candidates.push(new Candidate(furthest, new BitSet()));
        for (int count = 0; !candidates.isEmpty(); count++) {
            Candidate candidate = candidates.pop();
            int doneCount = candidate.position.done.cardinality();
            if (doneCount == answered.size()) {
                return true;
            }
            if (count > maxStates) {
                hasGivenUp = true;
                return false;
            }
            if (doneCount > furthest.done.cardinality()) {
                furthest = candidate.position;
            }
            if (isNew(candidate)) {
                expand(candidate);
            }
        }
        return false;
    }

    /** A position that was reached with a subset of these unknown operations had all the choices that it has now. */
    private boolean isNew(Candidate candidate) {
        List<BitSet> earlier = visited.computeIfAbsent(candidate.position, position -> new ArrayList<>(1));
        for (BitSet used : earlier) {
            BitSet extra = (BitSet) used.clone();
            extra.andNot(candidate.used);
            if (extra.isEmpty()) {
                return false;
            }
        }
        earlier.add(candidate.used);
        return true;
    }

    /** Adds the steps that can come next. The operation with the earliest reply is tried first, and the unknown ones last. */
    private void expand(Candidate candidate) {
        BitSet done = candidate.position.done;
        Model state = candidate.position.state;
        List<Integer> next = new ArrayList<>();
        long firstEndNanos = Long.MAX_VALUE;
        for (int i = done.nextClearBit(0); i < answered.size() && answered.get(i).startNanos <= firstEndNanos; i = done.nextClearBit(i + 1)) {
            firstEndNanos = Math.min(firstEndNanos, answered.get(i).endNanos);
            next.add(i);
        }
        List<Candidate> steps = new ArrayList<>();
        next.sort(Comparator.comparingLong(i -> answered.get(i).endNanos));
        for (int i : next) {
            if (answered.get(i).startNanos <= firstEndNanos && followsPredecessor(answered.get(i), done) && hindsight.allows(state, answered.get(i))) {
                BitSet used = withThoseCutBefore(answered.get(i), candidate.used);
                state.after(answered.get(i)).forEach(after -> steps.add(new Candidate(new Position(with(done, i), after), used)));
            }
        }
        // Of commands with equal effects, the earliest stands for all.
        Set<List<String>> tried = new HashSet<>();
        for (int i = candidate.used.nextClearBit(0); i < unknown.size(); i = candidate.used.nextClearBit(i + 1)) {
            Operation operation = unknown.get(i);
            if (operation.startNanos <= firstEndNanos && followsPredecessor(operation, done) && hindsight.allows(state, operation)
                    && tried.add(Model.effectOf(operation))) {
                BitSet used = with(candidate.used, i);
                state.after(operation).forEach(after -> steps.add(new Candidate(new Position(done, after), used)));
            }
        }
        for (int i = steps.size() - 1; i >= 0; i--) {
            candidates.push(steps.get(i));
        }
    }

    private BitSet withThoseCutBefore(Operation operation, BitSet used) {
        BitSet more = used;
        for (int i = used.nextClearBit(0); i < unknown.size(); i = used.nextClearBit(i + 1)) {
            if (unknown.get(i).cutNanos < operation.startNanos) {
                more = with(more, i);
            }
        }
        return more;
    }

    private boolean followsPredecessor(Operation operation, BitSet done) {
        for (Operation before = operation.predecessor; before != null; before = before.predecessor) {
            Integer index = indexes.get(before);
            if (index != null) {
                return done.get(index);
            }
        }
        return true;
    }

    private static BitSet with(BitSet bits, int index) {
        BitSet more = (BitSet) bits.clone();
        more.set(index);
        return more;
    }

    /** The operations around the first reply that the longest order found does not explain. */
    private String describe() {
        Operation stuck = answered.stream().filter(this::isUnexplained).min(Comparator.comparingLong(operation -> operation.endNanos)).orElseThrow();
        StringBuilder text = new StringBuilder("\n  the longest order ends in " + furthest.state + "\n  and does not explain " + stuck);
        int shownFrom = all.indexOf(stuck) - SHOWN_BEFORE;
        for (int i = 0; i < all.size() && all.get(Math.max(0, i - SHOWN_AFTER)).startNanos <= stuck.endNanos; i++) {
            Operation operation = all.get(i);
            boolean isUnknown = operation.outcome() == Outcome.UNKNOWN && !Model.isRead(operation);
            if (i >= shownFrom || isUnknown || isUnexplained(operation)) {
                text.append("\n  ").append(isUnknown ? "? " : isUnexplained(operation) ? "! " : "  ").append(operation);
            }
        }
        return text.toString();
    }

    private boolean isUnexplained(Operation operation) {
        Integer index = indexes.get(operation);
        return index != null && !furthest.done.get(index);
    }
}
