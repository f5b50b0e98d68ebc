package io.grapevine.node.atomic;

import io.grapevine.tools.trial.Linearizability;
import io.grapevine.tools.trial.Linearizability.Result;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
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
