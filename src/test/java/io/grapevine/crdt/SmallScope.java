package io.grapevine.crdt;

import static java.util.Objects.requireNonNull;

import io.grapevine.crdt.SmallScopeOperation.Version;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Checks all states that three replicas can reach with a few operations of clients. Each operation can happen on any
 * replica at any time. Each delta can arrive at any replica, any number of times or never. Entries can expire, and
 * their dots can lapse, on one replica and not yet on another. A replica can run a round that confirms expiries, with
 * all others or while one is absent. It can also confirm a single entry by asking the others, and tell them at any later
 * time or never. A replica that holds nothing yet stands for one that joins. Each state is checked once, and reached by a shortest path.
 *
 * <p>Three things keep the number of states low. A transition of a single replica is computed once by a real map
 * ({@link SmallScopeReplicas}). Actions of a replica that takes no part in the current exchange commute with its steps,
 * so they happen before it. And clocks are dropped after the last operation.
 *
 * <p>Not covered: values that merge, several exchanges at a time, actions during a round, reordered messages within an
 * exchange, shedding, restarts, and copies of a running process.
 */
public final class SmallScope {

    /** What a client can do with a key. */
    public enum Kind {
        PUT,
        REMOVE,
        PUT_WITH_TTL,
        PUT_KEEPING_TTL,
        /** Sets a TTL, or renews it. */
        TOUCH,
        /** Removes the TTL by a touch. */
        PERSIST;

        public static final List<Kind> WITHOUT_TTLS = List.of(PUT, REMOVE);
        public static final List<Kind> ALL = List.of(values());

        boolean isPut() {
            return this == PUT || this == PUT_WITH_TTL || this == PUT_KEEPING_TTL;
        }
    }

    /** How replicas repair each other outside of rounds. In any case, exchanges complete each state for a check. */
    public enum Repair {
        NONE,
        /** A replica fetches single entries, or runs a whole exchange, and nothing else happens meanwhile. */
        AT_ONCE,
        /** One exchange at a time, whose steps are interleaved with all else, and which can be aborted after any. */
        IN_STEPS
    }

    /** @param replicas how many of the three take part; the third may join only in rounds and in the completion */
    public record Bounds(int replicas, int operations, int keys, List<Kind> kinds, Repair repair) {}

    /** @param violation the broken law and the actions that led to it; null if all laws held */
    public record Report(long states, long transitions, long completions, @Nullable String violation) {}

    private enum Verb { OPERATE, DELIVER, EXPIRE, LAPSE, ROUND, CONFIRM, FREE, FETCH, EXCHANGE, BEGIN, STEP, ABORT }

    private static final int REPLICAS = SmallScopeReplica.COUNT;
    private static final int ARGUMENT_BITS = 24;
    private static final int ACTOR_BITS = 2;
    /** Rounds release the retained entries, then end their dots, and the others learn of it. */
    private static final int ROUNDS_TO_REST = 3;

    private final Bounds bounds;
    private final SmallScopeReplicas replicas;
    private final SmallScopeComparison comparisons;
    private final SmallScopeLaw law;
    private final SmallScopeStates states = new SmallScopeStates();
    /** The results of completions that were followed further, until all had expired. */
    private final SmallScopeStates rested = new SmallScopeStates();
    private long transitions;
    private long completions;
    private @Nullable String violation;

    private SmallScope(Bounds bounds) {
        this.bounds = bounds;
        replicas = new SmallScopeReplicas(bounds.keys);
        comparisons = new SmallScopeComparison(replicas);
        law = new SmallScopeLaw(replicas);
    }

    /** Checks all states within the bounds, up to the first violation. */
    public static Report explore(Bounds bounds) {
        SmallScope scope = new SmallScope(bounds);
        scope.explore();
        return new Report(scope.states.size(), scope.transitions, scope.completions, scope.violation);
    }

    private void explore() {
        int[] locals = new int[REPLICAS];
        for (int replica = 0; replica < REPLICAS; replica++) {
            locals[replica] = replicas.empty(replica);
        }
        states.add(locals, SmallScopeComparison.NONE, -1, 0);
        for (int state = 0; state < states.size() && violation == null; state++) {
            for (int replica = 0; replica < REPLICAS; replica++) {
                locals[replica] = states.local(state, replica);
            }
            follow(state, locals, states.comparison(state));
        }
    }

    // ---- actions

    private void follow(int state, int[] locals, long comparison) {
        int done = 0;
        for (int local : locals) {
            done += replicas.get(local).operations().size();
        }
        for (int actor = 0; actor < bounds.replicas; actor++) {
            if (!SmallScopeComparison.isBystander(comparison, actor)) {
                if (done < bounds.operations) {
                    operate(state, locals, actor, done + 1 == bounds.operations);
                }
                deliver(state, locals, actor);
                hearOfFreedDots(state, locals, actor);
                become(state, locals, replicas.expire(locals[actor]), action(Verb.EXPIRE, actor, 0));
                become(state, locals, replicas.lapse(locals[actor]), action(Verb.LAPSE, actor, 0));
            }
            if (comparison == SmallScopeComparison.NONE) {
                runRounds(state, locals, actor);
                confirm(state, locals, actor);
                repair(state, locals, actor);
            }
        }
        if (comparison != SmallScopeComparison.NONE) {
            int actor = SmallScopeComparison.to(comparison);
            int[] after = locals.clone();
            long left = comparisons.step(after, comparison);
            reach(state, locals, after, left, action(Verb.STEP, actor, 0));
            reach(state, locals, locals, SmallScopeComparison.NONE, action(Verb.ABORT, actor, 0));
        }
    }

    private void operate(int state, int[] locals, int actor, boolean isLast) {
        for (int code = 0; code < bounds.kinds.size() * bounds.keys; code++) {
            Kind kind = bounds.kinds.get(code / bounds.keys);
            int key = code % bounds.keys;
            int action = action(Verb.OPERATE, actor, code);
            int[] after = locals.clone();
            after[actor] = replicas.operate(locals[actor], kind, key);
            if (kind == Kind.REMOVE || kind.isPut() && after[actor] != locals[actor]) {
                report(law.brokenByWrite(locals, replicas.get(after[actor]), key), state, action);
            }
            if (after[actor] != locals[actor]) {
                for (int i = 0; i < REPLICAS && isLast; i++) {
                    after[i] = replicas.forgetClock(after[i]);
                }
                reach(state, locals, after, withBorn(state, locals, after), action);
            }
        }
    }

    private void deliver(int state, int[] locals, int actor) {
        for (int sender = 0; sender < bounds.replicas; sender++) {
            for (int operation : replicas.get(locals[sender]).operations()) {
                if (sender != actor && !isOverdue(replicas.operation(operation), locals)) {
                    become(state, locals, replicas.deliver(locals[actor], operation),
                            action(Verb.DELIVER, actor, operation));
                }
            }
        }
    }

    /**
     * Whether the delta of an entry with a TTL has been on its way for so long that its successor has expired and
     * lapsed. A datagram does not live that long, and would bring the entry back with all its TTL.
     */
    private boolean isOverdue(SmallScopeOperation delta, int[] locals) {
        Version version = delta.version();
        if (version == null || version.leftNanos() == VersionedEntry.FOREVER) {
            return false;
        }
        int lapsed = 0;
        for (int local : locals) {
            lapsed |= replicas.get(local).dots().lapsed() | replicas.get(local).dots().confirmed();
        }
        for (int local : locals) {
            for (int id : replicas.get(local).operations()) {
                SmallScopeOperation later = replicas.operation(id);
                if (later.kind() == Kind.PUT_KEEPING_TTL && (lapsed & SmallScopeReplica.bit(later.dot())) != 0
                        && requireNonNull(later.version()).ranksAbove(version)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The argument of the action is the absent replica, or the actor itself if none is absent. */
    private void runRounds(int state, int[] locals, int actor) {
        SmallScopeReplica.Dots dots = replicas.get(locals[actor]).dots();
        for (int absent = 0; absent < bounds.replicas && (dots.lapsed() | dots.retained()) != 0; absent++) {
            int[] after = locals.clone();
            comparisons.round(after, actor, absent);
            reach(state, locals, after, SmallScopeComparison.NONE, action(Verb.ROUND, actor, absent));
        }
    }

    /** As {@code replication.expiry.ExpiryConfirmation}. The argument of the action is as for a round. */
    private void confirm(int state, int[] locals, int actor) {
        SmallScopeReplica own = replicas.get(locals[actor]);
        for (int rest = own.dots().hidden() & ~own.dots().retained(); rest != 0; rest &= rest - 1) {
            int bit = Integer.lowestOneBit(rest);
            for (int absent = 0; absent < bounds.replicas; absent++) {
                boolean isAgreed = true;
                boolean isStoredEverywhere = true;
                for (int peer = 0; peer < bounds.replicas; peer++) {
                    SmallScopeReplica there = replicas.get(locals[peer]);
                    boolean isEqual = (there.dots().hidden() & bit) != 0 && there.version(bit).equals(own.version(bit));
                    isStoredEverywhere &= peer == absent || isEqual;
                    isAgreed &= peer == absent || isEqual || (there.dots().lapsed() & bit) != 0;
                }
                int held = absent == actor ? 0 : replicas.get(locals[absent]).dots().live();
                if (isAgreed) {
                    become(state, locals,
                            replicas.confirm(locals[actor], bit, isStoredEverywhere, (held & bit) != 0, held != 0),
                            action(Verb.CONFIRM, actor, absent));
                }
            }
        }
    }

    private void hearOfFreedDots(int state, int[] locals, int actor) {
        SmallScopeReplica.Dots own = replicas.get(locals[actor]).dots();
        for (int sender = 0; sender < bounds.replicas; sender++) {
            SmallScopeReplica.Dots freed = replicas.get(locals[sender]).dots();
            int news = freed.confirmed() & (own.hidden() | own.lapsed()) | freed.lapsed() & own.hidden();
            for (int rest = news; rest != 0; rest &= rest - 1) {
                int bit = Integer.lowestOneBit(rest);
                int next = (freed.confirmed() & bit) != 0
                        ? replicas.onConfirmedAtPeer(locals[actor], bit)
                        : replicas.onLapsedAtPeer(locals[actor], bit);
                become(state, locals, next, action(Verb.FREE, actor, bit));
            }
        }
    }

    private void repair(int state, int[] locals, int actor) {
        for (int from = 0; from < bounds.replicas; from++) {
            int[] after = locals.clone();
            if (from != actor && bounds.repair == Repair.IN_STEPS) {
                long begun = comparisons.begin(after, actor, from);
                reach(state, locals, after, begun, action(Verb.BEGIN, actor, from));
            } else if (from != actor && bounds.repair == Repair.AT_ONCE) {
                comparisons.exchange(after, actor, from);
                reach(state, locals, after, SmallScopeComparison.NONE, action(Verb.EXCHANGE, actor, from));
                SmallScopeReplica holder = replicas.get(locals[from]);
                for (Version version : holder.held()) {
                    become(state, locals, replicas.take(replicas.observe(locals[actor], holder.clock()), version),
                            action(Verb.FETCH, actor, version.bit() * REPLICAS + from));
                }
            }
        }
    }

    /** Continues with the actor in a new state. */
    private void become(int state, int[] locals, int next, int action) {
        if (next != locals[actor(action)]) {
            int[] after = locals.clone();
            after[actor(action)] = next;
            reach(state, locals, after, withBorn(state, locals, after), action);
        }
    }

    /** The exchange of a state, with the dots that a step has made live on the replica that is learned from. */
    private long withBorn(int state, int[] before, int[] after) {
        long comparison = states.comparison(state);
        int from = SmallScopeComparison.from(comparison);
        return comparison == SmallScopeComparison.NONE ? comparison : SmallScopeComparison.born(comparison,
                replicas.get(after[from]).dots().unexpired() & ~replicas.get(before[from]).dots().unexpired());
    }

    private static int action(Verb verb, int actor, int argument) {
        return (verb.ordinal() << ARGUMENT_BITS | argument) << ACTOR_BITS | actor;
    }

    private static int actor(int action) {
        return action & (1 << ACTOR_BITS) - 1;
    }

    // ---- checks

    private void reach(int state, int[] before, int[] after, long comparison, int action) {
        transitions++;
        if (states.add(after, comparison, state, action)) {
            report(law.broken(before, after, actor(action)), state, action);
            if (comparison == SmallScopeComparison.NONE) {
                report(complete(after), state, action);
            }
        }
        report(null, state, action);
    }

    /**
     * Checks that exchanges make all replicas equal from here, as the model expects, and that expiry comes to an end.
     */
    private @Nullable String complete(int[] locals) {
        completions++;
        int[] end = locals.clone();
        comparisons.exchangeAll(end);
        String broken = law.brokenAfterRepair(locals, end);
        if (broken != null || !rested.add(end, SmallScopeComparison.NONE, -1, 0)) {
            return broken;
        }
        for (int round = 0; round < ROUNDS_TO_REST; round++) {
            for (int replica = 0; replica < REPLICAS; replica++) {
                end[replica] = replicas.lapse(end[replica]);
            }
            for (int replica = 0; replica < REPLICAS; replica++) {
                comparisons.round(end, replica, replica);
            }
            comparisons.exchangeAll(end);
        }
        return law.brokenAtRest(end);
    }

    /** Notes the first broken law, which may also be one of a single replica. */
    private void report(@Nullable String broken, int state, int action) {
        String first = replicas.violation() == null ? broken : replicas.violation();
        if (violation == null && first != null) {
            ArrayDeque<String> lines = new ArrayDeque<>(List.of(describe(action)));
            for (int at = state; states.before(at) >= 0; at = states.before(at)) {
                lines.addFirst(describe(states.action(at)));
            }
            violation = first + "\n" + String.join("\n", lines) + "\n";
        }
    }

    private String describe(int action) {
        int argument = action >>> ACTOR_BITS & (1 << ARGUMENT_BITS) - 1;
        return "r" + actor(action) + ": " + switch (Verb.values()[action >>> ACTOR_BITS + ARGUMENT_BITS]) {
            case OPERATE -> describe(bounds.kinds.get(argument / bounds.keys)) + " k" + argument % bounds.keys;
            case DELIVER -> "gets the delta of " + describe(replicas.operation(argument).kind()) + " "
                    + replicas.operation(argument).dot();
            case EXPIRE -> "all ttls run out";
            case LAPSE -> "all ttls run out, and the dots lapse";
            case ROUND -> "runs a round" + (argument == actor(action) ? "" : " while r" + argument + " is absent");
            case CONFIRM -> "confirms an expiry" + (argument == actor(action) ? "" : " without r" + argument);
            case FREE -> "hears that " + SmallScopeReplica.dot(argument) + " was freed";
            case FETCH -> "fetches " + SmallScopeReplica.dot(argument / REPLICAS) + " from r" + argument % REPLICAS;
            case EXCHANGE -> "runs an exchange with r" + argument;
            case BEGIN -> "starts an exchange with r" + argument;
            case STEP -> "the exchange continues";
            case ABORT -> "the exchange is aborted";
        };
    }

    private static String describe(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
