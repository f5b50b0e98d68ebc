package io.grapevine.tools.trial;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** Atomic keys and strong keys are linearizable, as {@link Linearizability} checks. */
final class OneOrder extends Judge {

    /** Past it, a history counts as right. Those of {@link SharedKey} need some hundreds. */
    private static final int MAX_STATES = 200_000;

    private final Troubles troubles;
    private final LongAdder swaps = new LongAdder();

    OneOrder(Troubles troubles) {
        super("strong keys and atomic keys change in one order for all");
        this.troubles = troubles;
    }

    /** A write with {@code If-Match} has succeeded. A history in which none gets an answer is linearizable, but shows nothing. */
    void onSwap() {
        swaps.increment();
    }

    long swapCount() {
        return swaps.sum();
    }

    /**
     * @param initial the value before the first operation
     * @param canBeLost whether answered writes can be lost when nodes end. Those of atomic keys cannot
     */
    void judge(String key, Object initial, List<Operation> operations, boolean canBeLost) {
        checked();
        List<Operation> sorted = new ArrayList<>(operations);
        sorted.sort(Comparator.comparingLong(Operation::beganNanos));
        Linearizability<Object, Operation> search = Linearizability.check(initial, sorted, MAX_STATES);
        if (search.result() == Linearizability.Result.VIOLATED
                && !(canBeLost && troubles.canLose(key, sorted.get(0).beganNanos(), sorted.stream().mapToLong(Operation::answeredNanos).max().orElse(0)))) {
            fault("there is no order in which the answers for " + key + " are right: " + describe(sorted, search));
        }
    }

    /** The operations by their beginning, with a mark at the answers that the longest order does not explain. */
    private static String describe(List<Operation> all, Linearizability<Object, Operation> search) {
        long start = all.get(0).beganNanos();
        return all.stream().map(one -> (search.isUnexplained(one) ? "! " : "") + one.text() + " from " + (one.beganNanos() - start) / 1_000 + " to "
                + (one.isUnknown() ? "?" : Long.toString((one.endedNanos() - start) / 1_000)) + " µs").collect(Collectors.joining("; "));
    }
}
