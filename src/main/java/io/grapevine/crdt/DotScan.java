package io.grapevine.crdt;

import io.grapevine.base.Origin;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Scans the live entries in the order of their dots, slice by slice.
 *
 * <p>The map may change between slices. An entry that is live throughout is visited exactly once. For each origin the
 * scan ends at the highest number seen when it reached that origin, so it terminates however fast others write. For the
 * writing thread.
 */
public final class DotScan {

    private static final int MAX_PREFETCHED = 2_048;

    private final OriginStates origins;
    private Origin origin = new Origin(0, 0);
    private long number = 1;
    private long last;
    private boolean done;
    /** Stops the JIT from removing the reads of a prefetch. */
    @SuppressWarnings("unused")
    private long prefetched;

    DotScan(OriginStates origins) {
        this.origins = origins;
    }

    /**
     * Visits the next entries.
     *
     * @param maxEntries the most entries to visit; an origin without live entries counts as one
     * @return false when the scan is complete
     */
    public boolean next(int maxEntries, Consumer<Entry> visitor) {
        int left = maxEntries;
        while (!done && left > 0) {
            Map.Entry<Origin, OriginState> at = origins.atOrAfter(origin);
            if (at == null) {
                done = true;
                break;
            }
            if (number == 1 || !at.getKey().equals(origin)) {
                origin = at.getKey();
                number = 1;
                last = at.getValue().seen().highest();
            }
            left = Math.min(left - 1, visitOrigin(at.getValue(), left, visitor));
        }
        return !done;
    }

    /** Visits entries of one origin, and moves on to the next origin after the last one. Returns how much of the limit is left. */
    private int visitOrigin(OriginState originState, int limit, Consumer<Entry> visitor) {
        prefetched = originState.prefetch(number, last, Math.min(limit, MAX_PREFETCHED));
        int[] left = {limit};
        boolean finished = originState.visit(number, last, entry -> {
            if (left[0] == 0) {
                number = entry.number();
                return false;
            }
            left[0]--;
            visitor.accept(entry);
            return true;
        });
        if (finished) {
            number = 1;
            if (origin.low() != -1) {
                origin = new Origin(origin.high(), origin.low() + 1);
            } else if (origin.high() != -1) {
                origin = new Origin(origin.high() + 1, 0);
            } else {
                done = true;
            }
        }
        return left[0];
    }
}
