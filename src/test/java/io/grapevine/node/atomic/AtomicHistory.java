package io.grapevine.node.atomic;

import io.grapevine.node.atomic.Operation.Acquire;
import io.grapevine.node.atomic.Operation.Release;
import io.grapevine.node.atomic.Outcome.Status;
import io.grapevine.tools.trial.Linearizability;
import io.grapevine.tools.trial.Linearizability.Result;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Checks histories of atomic keys and locks for {@link Linearizability}, with {@link KeyState} as the model. */
public final class AtomicHistory {

    /** @param index among the operations on its key */
    private record Step(int index, Observed seen, long beganNanos, long endedNanos, boolean isUnknown) implements Linearizability.Step<KeyState> {

        @Override
        public List<KeyState> after(KeyState state) {
            KeyState next = state.after(index, seen);
            return next == null ? List.of() : List.of(next);
        }
    }

    private AtomicHistory() {}

    /**
     * Adds the releases that nodes make on their own: a node releases a lock if it cannot deliver the grant to its client. So each token that only
     * other clients have seen gets a release with an unknown outcome. The token itself still needs a request with an unknown outcome to explain it.
     */
    static List<Observed> withUndeliveredGrantsReleased(List<Observed> history) {
        Map<Release, Long> firstSeenNanos = new HashMap<>();
        Set<Release> delivered = new HashSet<>();
        for (Observed one : history) {
            LockEntry lock = one.outcome().lock();
            if (lock != null && one.outcome().status() == Status.DONE) {
                Release release = new Release(one.operation().key(), lock.token());
                firstSeenNanos.merge(release, one.beganNanos(), Math::min);
                if (one.operation() instanceof Acquire) {
                    delivered.add(release);
                }
            }
        }
        firstSeenNanos.keySet().removeAll(delivered);
        List<Observed> completed = new ArrayList<>(history);
        firstSeenNanos.forEach((release, nanos) -> completed.add(new Observed(release, nanos, nanos, Outcome.UNKNOWN)));
        return completed;
    }

    /** Returns the operations on the first key that is not linearizable, or null. Those that the longest order does not explain have a mark. */
    public static @Nullable String violation(List<Observed> history) {
        Map<String, List<Step>> keys = new TreeMap<>();
        history.stream().filter(one -> !one.isRefused()).sorted(Comparator.comparingLong(Observed::beganNanos)).forEach(one -> {
            List<Step> steps = keys.computeIfAbsent((one.isOfLock() ? "lock " : "key ") + one.operation().key(), any -> new ArrayList<>());
            steps.add(new Step(steps.size(), one, one.beganNanos(), one.endedNanos(), one.isUnknown()));
        });
        for (Map.Entry<String, List<Step>> key : keys.entrySet()) {
            Linearizability<KeyState, Step> search = Linearizability.check(KeyState.NONE, key.getValue(), Integer.MAX_VALUE);
            if (search.result() != Result.LINEARIZABLE) {
                return "not linearizable: " + key.getKey()
                        + key.getValue().stream().map(step -> (search.isUnexplained(step) ? "\n    ! " : "\n      ") + step.seen).collect(Collectors.joining());
            }
        }
        return null;
    }
}
