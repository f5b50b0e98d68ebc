package io.grapevine.replication.common;

import io.grapevine.base.Deadlines;
import io.grapevine.base.Now;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits bulk work to one slice per millisecond, shared by expiry, all exchanges and the bootstrap, however many inputs
 * arrive meanwhile. The first slice may be used at once, so small jobs do not wait.
 *
 * <p>Units only estimate time. No client waits for expiry, so a slice with such work is followed by a pause that grows
 * with the time that it really took. A mass expiry then takes longer on a slow or busy machine, but no more of its CPU.
 */
public final class WorkBudget {

    /**
     * The units of a slice, which take half a millisecond to one. To remove an entry is one unit, and so is to look at a range of
     * numbers.
     */
    public static final int WORK_PER_SLICE = 1_024;
    /** To queue an entry for a peer takes this many units. */
    public static final int PUSH_WORK = 2;
    /** To hide an expired entry takes this many units, and so does freeing it. */
    public static final int EXPIRY_WORK = 2;
    /** To read the header of this many entries is one unit. */
    private static final int READS_PER_UNIT = 4;

    private static final long SLICE_NANOS = 1_000_000L;
    /** The pause after expiry is so many times as long as the work, which leaves expiry a quarter of a core. */
    private static final int PAUSE_FACTOR = 3;
    /** A slice may have included a pause of the process, which says nothing about its work. */
    private static final long MAX_PAUSE_NANOS = 20_000_000L;

    private int left = WORK_PER_SLICE;
    private boolean begun;
    /** When the last slice that was begun ends or ended. Whoever waits for more work is woken then. */
    private long nextNanos = Deadlines.NEVER;

    private @Nullable LongSupplier clock;

    /** Sets the clock of {@link Now#nanos}, by which the budget sees how long work has taken. */
    public void setClock(LongSupplier clock) {
        this.clock = clock;
    }

    /** Work units left in this slice. */
    public int left(Now now) {
        if (begun && Deadlines.isDue(now.nanos(), nextNanos)) {
            left = WORK_PER_SLICE;
            begun = false;
        }
        return left;
    }

    /** Subtracts work that was done. */
    public void spend(Now now, int work) {
        if (work > 0 && !begun) {
            begun = true;
            nextNanos = now.nanos() + SLICE_NANOS;
        }
        left = Math.max(0, left - work);
    }

    /** Subtracts the work of reading the headers of so many entries. */
    public void spendOnReads(Now now, long count) {
        spend(now, 1 + (int) (count / READS_PER_UNIT));
    }

    /** Subtracts the work of hiding or freeing so many expired entries, which has just been done. */
    public void spendOnExpiry(Now now, int count) {
        spend(now, EXPIRY_WORK * count);
        if (count > 0 && clock != null) {
            long endedNanos = clock.getAsLong();
            long pauseNanos = Math.min(MAX_PAUSE_NANOS, PAUSE_FACTOR * (endedNanos - now.nanos()));
            nextNanos = Deadlines.later(nextNanos, endedNanos + pauseNanos);
        }
    }

    /** When the next slice begins. */
    public long nextNanos() {
        return nextNanos;
    }
}
