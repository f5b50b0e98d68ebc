package io.grapevine.tools.sim;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiPredicate;

/** The network partitions between hosts. */
final class Partitions {

    /**
     * One partition.
     *
     * @param ways the directions that are blocked, as pairs of sender and receiver
     * @param flapNanos a flapping partition blocks for so long, then lets through for so long, in turn; 0 if it blocks all
     *         the time
     */
    private record Cut(BiPredicate<Host, Host> ways, long sinceNanos, long untilNanos, long flapNanos) {
        boolean covers(Host from, Host to, long nanos) {
            if (nanos >= untilNanos || flapNanos > 0 && (nanos - sinceNanos) / flapNanos % 2 == 1) {
                return false;
            }
            return ways.test(from, to);
        }
    }

    private final List<Cut> cuts = new ArrayList<>();
    private long lastUntilNanos = -1;

    /** Blocks the directions from the hosts of one half to those of the other. */
    static BiPredicate<Host, Host> between(BitSet one, BitSet other, boolean bothWays) {
        return (from, to) -> one.get(from.index) && other.get(to.index)
                || bothWays && one.get(to.index) && other.get(from.index);
    }

    void add(BiPredicate<Host, Host> ways, long sinceNanos, long untilNanos, long flapNanos) {
        cuts.removeIf(cut -> cut.untilNanos <= sinceNanos);
        lastUntilNanos = Math.max(lastUntilNanos, untilNanos);
        cuts.add(new Cut(ways, sinceNanos, untilNanos, flapNanos));
    }

    void heal(long nanos) {
        lastUntilNanos = Math.min(lastUntilNanos, nanos);
        cuts.clear();
    }

    /** Whether no partition has existed since then. */
    boolean noneSince(long nanos) {
        return lastUntilNanos < nanos;
    }

    boolean blocks(Host from, Host to, long nanos) {
        for (int i = 0; i < cuts.size(); i++) {
            if (cuts.get(i).covers(from, to, nanos)) {
                return true;
            }
        }
        return false;
    }
}
