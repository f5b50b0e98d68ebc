package io.grapevine.crdt;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Scans the last touches of expired entries whose dots are unknown, slice by slice, for a snapshot or a new peer. It
 * returns each record that exists throughout. For the writing thread.
 */
public final class TouchScan {

    /** A slice looks at this many rows at most, even if they are free. */
    private static final int MAX_ROWS_PER_SLICE = 4_096;
    /** The touch that snapshots and messages report for an entry that expired without any touch. */
    private static final long NEVER_TOUCHED = 1;

    private final LapseRecords records;
    private final Predicate<Dot> isObsolete;
    private int row = 1;

    /** @param isObsolete selects the records from a snapshot or a peer that the scan drops */
    TouchScan(LapseRecords records, Predicate<Dot> isObsolete) {
        this.records = records;
        this.isObsolete = isObsolete;
    }

    public boolean isDone() {
        return row > records.lastRow();
    }

    /** The next touches, at most {@code limit}; there may be none. */
    public List<ExpiredTouch> next(int limit) {
        List<ExpiredTouch> touches = new ArrayList<>();
        for (int looks = 0; looks < MAX_ROWS_PER_SLICE && touches.size() < limit && !isDone(); looks++) {
            LapseRecords.Lapse lapse = records.at(row++);
            if (lapse != null && !lapse.hasKey() && isObsolete.test(lapse.dot())) {
                records.remove(lapse.dot());
            } else if (lapse != null) {
                touches.add(new ExpiredTouch(lapse.dot(), Math.max(NEVER_TOUCHED, lapse.touch())));
            }
        }
        return touches;
    }
}
