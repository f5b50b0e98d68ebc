package io.grapevine.node.atomic;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Judges histories of atomic keys: is there an order in which the operations could have been done one at a time, each between its
 * beginning and its answer, so that all answers are right? (The search of Wing and Gong, which remembers where it has been.)
 */
public final class Linearizability {

    /** The most operations on one key. */
    static final int MAX_OPERATIONS = 64;

    private record Visited(long done, KeyState state) {}

    private final List<Observed> all;
    private final Set<Visited> visited = new HashSet<>();
    private long mostDone;

    private Linearizability(List<Observed> all) {
        this.all = all;
    }

    /** Returns the operations on the first key for which there is no such order, or null. */
    public static @Nullable String violation(List<Observed> history) {
        Map<String, List<Observed>> keys = new TreeMap<>();
        for (Observed one : history) {
            if (!one.isRefused()) {
                keys.computeIfAbsent((one.isOfLock() ? "lock " : "key ") + one.operation().key(), any -> new ArrayList<>()).add(one);
            }
        }
        for (Map.Entry<String, List<Observed>> key : keys.entrySet()) {
            List<Observed> operations = key.getValue();
            if (operations.size() > MAX_OPERATIONS) {
                throw new IllegalArgumentException("too many operations on one key: " + operations.size());
            }
            operations.sort(Comparator.comparingLong(Observed::beganNanos));
            Linearizability check = new Linearizability(operations);
            if (!check.isPossible(0, KeyState.NONE)) {
                return "not linearizable: " + key.getKey() + "\n    " + String.join("\n    ", check.told());
            }
        }
        return null;
    }

    /** @param done the operations that were already done, as bits */
    private boolean isPossible(long done, KeyState state) {
        long firstEnd = Long.MAX_VALUE;
        for (int i = 0; i < all.size(); i++) {
            if ((done & 1L << i) == 0 && !all.get(i).isUnknown()) {
                firstEnd = Math.min(firstEnd, all.get(i).endedNanos());
            }
        }
        if (firstEnd == Long.MAX_VALUE) {
            return true;
        }
        if (!visited.add(new Visited(done, state))) {
            return false;
        }
        mostDone = Long.bitCount(done) > Long.bitCount(mostDone) ? done : mostDone;
        for (int i = 0; i < all.size() && all.get(i).beganNanos() <= firstEnd; i++) {
            if ((done & 1L << i) == 0) {
                KeyState next = state.after(i, all.get(i));
                if (next != null && isPossible(done | 1L << i, next)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The operations, with a mark at those that fit into the longest order found. */
    private List<String> told() {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            lines.add(((mostDone & 1L << i) == 0 ? "! " : "  ") + all.get(i));
        }
        return lines;
    }
}
