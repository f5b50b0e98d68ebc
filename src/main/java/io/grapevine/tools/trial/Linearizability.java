package io.grapevine.tools.trial;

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
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an order in which a single server could have run the operations of a history, each between its start and its reply (Wing and Gong, with Lowe's
 * cache of visited states). Operations with an unknown outcome may take effect at any time after their start, or never.
 *
 * <p>The trial, the simulation and the tests with real faults all use this search, each with a model of its own.
 *
 * @param <S> the state of the model: immutable, and compared with {@code equals}
 * @param <O> an operation on it
 */
public final class Linearizability<S, O extends Linearizability.Step<S>> {

    /** An operation as its client saw it. */
    public interface Step<S> {

        long beganNanos();

        /** When the reply came. Not used if the outcome is unknown. */
        long endedNanos();

        boolean isUnknown();

        /** The states that can follow if the operation takes effect now. None if its reply does not fit. */
        List<S> after(S state);

        /** Unknown operations with equal effects are interchangeable, so the search tries only one of them. */
        default Object effect() {
            return this;
        }

        /** The operation that has to take effect first, such as the previous one of a pipeline. */
        default @Nullable Step<S> predecessor() {
            return null;
        }

        /** An unknown operation cannot take effect after one that began later than this. */
        default long cutNanos() {
            return Long.MAX_VALUE;
        }
    }

    public enum Result {
        LINEARIZABLE,
        VIOLATED,
        /** The search has reached its limit. */
        UNDECIDED
    }

    /** @param done the answered operations that have taken effect, by their index */
    private record Position<S>(BitSet done, S state) {}

    /** @param used the unknown operations that have taken effect, or no longer can */
    private record Candidate<S>(Position<S> position, BitSet used) {}

    private final BiPredicate<S, O> isWorthTrying;
    private final List<O> answered = new ArrayList<>();
    private final List<O> unknown = new ArrayList<>();
    private final IdentityHashMap<Step<S>, Integer> indexes = new IdentityHashMap<>();
    private final Map<Position<S>, List<BitSet>> visited = new HashMap<>();
    private final Deque<Candidate<S>> candidates = new ArrayDeque<>();
    private Position<S> furthest;
    private final Result result;

    private Linearizability(S initial, List<O> history, int maxStates, BiPredicate<S, O> isWorthTrying) {
        this.isWorthTrying = isWorthTrying;
        history.forEach(operation -> (operation.isUnknown() ? unknown : answered).add(operation));
        answered.sort(Comparator.comparingLong(Step::beganNanos));
        for (int i = 0; i < answered.size(); i++) {
            indexes.put(answered.get(i), i);
        }
        this.furthest = new Position<>(new BitSet(), initial);
        this.result = search(maxStates);
    }

    /**
     * Searches a history.
     *
     * @param history without operations that have certainly done nothing. Those with an unknown outcome are tried in this order
     * @param maxStates how many states the search may visit
     */
    public static <S, O extends Step<S>> Linearizability<S, O> check(S initial, List<O> history, int maxStates) {
        return check(initial, history, maxStates, (state, operation) -> true);
    }

    /** @param isWorthTrying prunes the search. It cannot make the search accept a history */
    public static <S, O extends Step<S>> Linearizability<S, O> check(S initial, List<O> history, int maxStates, BiPredicate<S, O> isWorthTrying) {
        return new Linearizability<>(initial, history, maxStates, isWorthTrying);
    }

    public Result result() {
        return result;
    }

    /** The state after the longest order that was found. */
    public S furthestState() {
        return furthest.state;
    }

    /** Whether an operation has a reply that the longest order does not explain. */
    public boolean isUnexplained(O operation) {
        Integer index = indexes.get(operation);
        return index != null && !furthest.done.get(index);
    }

    private Result search(int maxStates) {
        candidates.push(new Candidate<>(furthest, new BitSet()));
        int stateCount = 0;
        while (!candidates.isEmpty()) {
            Candidate<S> candidate = candidates.pop();
            int doneCount = candidate.position.done.cardinality();
            if (doneCount > furthest.done.cardinality()) {
                furthest = candidate.position;
            }
            if (doneCount == answered.size()) {
                return Result.LINEARIZABLE;
            }
            if (isNew(candidate)) {
                if (stateCount++ > maxStates) {
                    return Result.UNDECIDED;
                }
                expand(candidate);
            }
        }
        return Result.VIOLATED;
    }

    /** A position that was reached with a subset of these unknown operations had all the choices that it has now. */
    private boolean isNew(Candidate<S> candidate) {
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
    private void expand(Candidate<S> candidate) {
        BitSet done = candidate.position.done;
        S state = candidate.position.state;
        List<Integer> next = new ArrayList<>();
        long firstEndNanos = Long.MAX_VALUE;
        for (int i = done.nextClearBit(0); i < answered.size() && answered.get(i).beganNanos() <= firstEndNanos; i = done.nextClearBit(i + 1)) {
            firstEndNanos = Math.min(firstEndNanos, answered.get(i).endedNanos());
            next.add(i);
        }
        List<Candidate<S>> steps = new ArrayList<>();
        next.sort(Comparator.comparingLong(i -> answered.get(i).endedNanos()));
        for (int i : next) {
            if (answered.get(i).beganNanos() <= firstEndNanos && followsPredecessor(answered.get(i), done) && isWorthTrying.test(state, answered.get(i))) {
                BitSet used = withThoseCutBefore(answered.get(i), candidate.used);
                answered.get(i).after(state).forEach(after -> steps.add(new Candidate<>(new Position<>(with(done, i), after), used)));
            }
        }
        // Of operations with equal effects, the first stands for all.
        Set<Object> tried = new HashSet<>();
        for (int i = candidate.used.nextClearBit(0); i < unknown.size(); i = candidate.used.nextClearBit(i + 1)) {
            O operation = unknown.get(i);
            if (operation.beganNanos() <= firstEndNanos && followsPredecessor(operation, done) && isWorthTrying.test(state, operation)
                    && tried.add(operation.effect())) {
                BitSet used = with(candidate.used, i);
                operation.after(state).forEach(after -> steps.add(new Candidate<>(new Position<>(done, after), used)));
            }
        }
        for (int i = steps.size() - 1; i >= 0; i--) {
            candidates.push(steps.get(i));
        }
    }

    private BitSet withThoseCutBefore(O operation, BitSet used) {
        BitSet more = used;
        for (int i = used.nextClearBit(0); i < unknown.size(); i = used.nextClearBit(i + 1)) {
            if (unknown.get(i).cutNanos() < operation.beganNanos()) {
                more = with(more, i);
            }
        }
        return more;
    }

    private boolean followsPredecessor(O operation, BitSet done) {
        for (Step<S> before = operation.predecessor(); before != null; before = before.predecessor()) {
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
}
