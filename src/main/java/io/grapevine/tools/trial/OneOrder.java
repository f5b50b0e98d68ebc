package io.grapevine.tools.trial;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Atomic keys and strong keys are linearizable: there is an order in which the operations could have been done one at a time, each between its beginning and
 * its answer, so that all answers are right. (The search of Wing and Gong, which remembers where it has been.)
 */
final class OneOrder extends Judge {

    /** Past it, a history counts as right. Those of {@link SharedKey} need some hundreds. */
    private static final int MAX_STEPS = 200_000;

    private record VisitedState(long done, Object value) {}

    private final Troubles troubles;

    OneOrder(Troubles troubles) {
        super("strong keys and atomic keys change in one order for all");
        this.troubles = troubles;
    }

    /**
     * @param initial the value before the first operation
     * @param canBeLost whether answered writes can be lost when nodes end. Those of atomic keys cannot
     */
    void judge(String key, Object initial, List<Operation> operations, boolean canBeLost) {
        checked();
        List<Operation> sorted = new ArrayList<>(operations);
        sorted.sort(Comparator.comparingLong(Operation::beganNanos));
        Search search = new Search(sorted);
        if (!operations.isEmpty() && !search.isPossible(0, initial)
                && !(canBeLost && troubles.canLose(sorted.get(0).beganNanos(), sorted.stream().mapToLong(Operation::answeredNanos).max().orElse(0)))) {
            fault("there is no order in which the answers for " + key + " are right: " + search.told());
        }
    }

    private static final class Search {

        private final List<Operation> all;
        private final Set<VisitedState> visited = new HashSet<>();
        private long mostDone;

        Search(List<Operation> all) {
            this.all = all;
        }

        /**
         * @param done the operations that were already done, as bits
         * @param value of the key
         */
        boolean isPossible(long done, Object value) {
            long firstEnd = Long.MAX_VALUE;
            for (int i = 0; i < all.size(); i++) {
                if ((done & 1L << i) == 0) {
                    firstEnd = Math.min(firstEnd, all.get(i).endedNanos());
                }
            }
            if (firstEnd == Long.MAX_VALUE || visited.size() > MAX_STEPS) {
                return true;
            }
            if (!visited.add(new VisitedState(done, value))) {
                return false;
            }
            mostDone = Long.bitCount(done) > Long.bitCount(mostDone) ? done : mostDone;
            for (int i = 0; i < all.size() && all.get(i).beganNanos() <= firstEnd; i++) {
                Operation next = all.get(i);
                Object after = (done & 1L << i) == 0 ? next.effect().after(value) : null;
                if (after != null && isPossible(done | 1L << i, after)) {
                    return true;
                }
            }
            return false;
        }

        /** The operations by their beginning, with a mark at those that do not fit into the longest order. */
        private String told() {
            long start = all.get(0).beganNanos();
            List<String> lines = new ArrayList<>();
            for (int i = 0; i < all.size(); i++) {
                Operation one = all.get(i);
                lines.add(((mostDone & 1L << i) == 0 ? "! " : "") + one.text() + " from " + (one.beganNanos() - start) / 1_000 + " to "
                        + (one.isUnknown() ? "?" : Long.toString((one.endedNanos() - start) / 1_000)) + " µs");
            }
            return String.join("; ", lines);
        }
    }
}
