package io.grapevine.crdt;

import io.grapevine.crdt.SmallScopeOperation.Version;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All states that one replica can reach in a {@link SmallScope}, numbered, and the transitions between them. Each
 * transition is computed once, by replaying the shortest known path on a real map, and then remembered. A single
 * replica has few states; combinations of three have many.
 */
final class SmallScopeReplicas {

    private enum Verb {
        OPERATE, DELIVER, OBSERVE, TAKE, MERGE_DEAD, EXPIRE, LAPSE, LAPSED_AT_PEER, END_ROUND, FORGET_CLOCK, CONFIRM,
        CONFIRMED_AT_PEER
    }

    /** The last action on the path to a state. */
    private record Step(int before, Verb verb, int argument) {}

    /** Numbers equal values alike. */
    private static final class Ids<T> {
        private final List<T> values = new ArrayList<>();
        private final Map<T, Integer> ids = new HashMap<>();

        int of(T value) {
            return ids.computeIfAbsent(value, fresh -> {
                values.add(fresh);
                return values.size() - 1;
            });
        }

        T get(int id) {
            return values.get(id);
        }
    }

    private static final int ARGUMENT_BITS = 24;
    private static final int VALUE_HELD = 1 << SmallScopeReplica.DOTS;
    private static final int DOT_HELD = VALUE_HELD << 1;
    private static final int STORED_EVERYWHERE = VALUE_HELD << 2;
    private static final SmallScope.Kind[] KINDS = SmallScope.Kind.values();

    private final int keyCount;
    private final Ids<SmallScopeReplica> states = new Ids<>();
    private final List<Step> steps = new ArrayList<>();
    private final Ids<SmallScopeOperation> operations = new Ids<>();
    private final Ids<Version> versions = new Ids<>();
    private final Ids<Long> clocks = new Ids<>();
    private final SmallScopeIndex transitions = new SmallScopeIndex();
    private final SmallScopeReplicaLaw law = new SmallScopeReplicaLaw();
    private @Nullable String violation;

    SmallScopeReplicas(int keyCount) {
        this.keyCount = keyCount;
    }

    /** The first law that a single replica has broken; null if there is none. */
    @Nullable String violation() {
        return violation;
    }

    SmallScopeReplica get(int state) {
        return states.get(state);
    }

    SmallScopeOperation operation(int id) {
        return operations.get(id);
    }

    // ---- transitions; each returns the next state, or the same one if nothing changed

    int empty(int index) {
        return add(new SmallScopeMap(index, keyCount).state(List.of(), false), new Step(-1, Verb.FORGET_CLOCK, 0));
    }

    int operate(int state, SmallScope.Kind kind, int key) {
        return act(state, Verb.OPERATE, key * KINDS.length + kind.ordinal());
    }

    /** Delivers an operation's delta, for the first time or again. */
    int deliver(int state, int operation) {
        return act(state, Verb.DELIVER, operation);
    }

    /** Advances the clock, as every message does. */
    int observe(int state, long clock) {
        long own = get(state).clock();
        return own == SmallScopeReplica.CLOCKLESS || own >= clock ? state : act(state, Verb.OBSERVE, clocks.of(clock));
    }

    /** Merges an entry that another replica holds. */
    int take(int state, Version version) {
        return act(state, Verb.TAKE, versions.of(version));
    }

    int mergeDead(int state, int bits) {
        return bits == 0 ? state : act(state, Verb.MERGE_DEAD, bits);
    }

    int expire(int state) {
        return act(state, Verb.EXPIRE, 0);
    }

    int lapse(int state) {
        return act(state, Verb.LAPSE, 0);
    }

    int onLapsedAtPeer(int state, int bit) {
        return act(state, Verb.LAPSED_AT_PEER, bit);
    }

    int onConfirmedAtPeer(int state, int bit) {
        return act(state, Verb.CONFIRMED_AT_PEER, bit);
    }

    /** As {@link SmallScopeMap#confirm}. */
    int confirm(int state, int bit, boolean isStoredEverywhere, boolean isHeld, boolean isValueHeld) {
        int flags = (isStoredEverywhere ? STORED_EVERYWHERE : 0) | (isHeld ? DOT_HELD : 0);
        return act(state, Verb.CONFIRM, bit | flags | (isValueHeld ? VALUE_HELD : 0));
    }

    /** As {@link SmallScopeMap#endRound}. */
    int endRound(int state, int postponed, boolean isValueHeld) {
        return act(state, Verb.END_ROUND, postponed | (isValueHeld ? VALUE_HELD : 0));
    }

    /** Drops the clock after the last operation, so that states which differ only in the clock become one. */
    int forgetClock(int state) {
        return act(state, Verb.FORGET_CLOCK, 0);
    }

    private int act(int state, Verb verb, int argument) {
        long transition = (long) state << 32 | verb.ordinal() << ARGUMENT_BITS | argument;
        int next = transitions.get(transition);
        if (next < 0) {
            next = compute(new Step(state, verb, argument));
            transitions.put(transition, next);
        }
        return next;
    }

    private int compute(Step step) {
        SmallScopeReplica before = get(step.before);
        SmallScopeMap map = replay(step.before);
        SmallScopeOperation operation = perform(map, step);
        if (step.verb == Verb.OPERATE && operation == null) {
            return step.before;
        }
        List<Integer> own = new ArrayList<>(before.operations());
        if (operation != null) {
            own.add(operations.of(operation));
        } else if (step.verb == Verb.FORGET_CLOCK) {
            own.replaceAll(id -> operations.of(operation(id).withoutClock()));
        }
        SmallScopeReplica after = map.state(List.copyOf(own),
                step.verb == Verb.FORGET_CLOCK || before.clock() == SmallScopeReplica.CLOCKLESS);
        String broken = violation == null ? law.broken(before, after) : null;
        if (broken != null) {
            violation = broken + " at r" + before.index();
        }
        return add(after, step);
    }

    private int add(SmallScopeReplica state, Step step) {
        int id = states.of(state);
        if (id == steps.size()) {
            steps.add(step);
        }
        return id;
    }

    private SmallScopeMap replay(int state) {
        ArrayDeque<Step> path = new ArrayDeque<>();
        for (Step step = steps.get(state); step.before >= 0; step = steps.get(step.before)) {
            path.addFirst(step);
        }
        SmallScopeMap map = new SmallScopeMap(get(state).index(), keyCount);
        path.forEach(step -> perform(map, step));
        return map;
    }

    /** Returns the operation that the step has made; null if it has made none. */
    private @Nullable SmallScopeOperation perform(SmallScopeMap map, Step step) {
        int argument = step.argument;
        switch (step.verb) {
            case OPERATE -> {
                return map.operate(KINDS[argument % KINDS.length], argument / KINDS.length);
            }
            case DELIVER -> map.deliver(operation(argument));
            case OBSERVE -> map.observe(clocks.get(argument));
            case TAKE -> map.merge(versions.get(argument), List.of());
            case MERGE_DEAD -> map.mergeDead(argument);
            case EXPIRE -> map.expire();
            case LAPSE -> map.lapse();
            case LAPSED_AT_PEER -> map.onLapsedAtPeer(SmallScopeReplica.dot(argument));
            case END_ROUND -> map.endRound(argument & ~VALUE_HELD, (argument & VALUE_HELD) != 0);
            case CONFIRM -> map.confirm(SmallScopeReplica.dot(argument & VALUE_HELD - 1),
                    (argument & STORED_EVERYWHERE) != 0, (argument & DOT_HELD) != 0, (argument & VALUE_HELD) != 0);
            case CONFIRMED_AT_PEER -> map.onConfirmedAtPeer(SmallScopeReplica.dot(argument));
            case FORGET_CLOCK -> {}
        }
        return null;
    }
}
