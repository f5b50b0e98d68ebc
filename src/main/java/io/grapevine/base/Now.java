package io.grapevine.base;

/**
 * The current time, as the caller of the core has read it.
 *
 * <p>The core never reads a clock: every input carries the time as its first argument.
 *
 * @param nanos monotonic nanoseconds, of which only differences have a meaning. They include the time for which the
 *     machine was suspended, where the system reports it.
 * @param wallMillis milliseconds since the Unix epoch. They may jump, and are used only for the timestamps of the
 *     hybrid logical clock and for display.
 * @param wallNanos the nanoseconds that have passed since that millisecond: 0 to 999,999
 */
public record Now(long nanos, long wallMillis, int wallNanos) {

    private static final int MILLI_NANOS = 1_000_000;

    /** A century. A wall clock that is further ahead would make deadlines overflow. */
    private static final long MAX_PASSED_MILLIS = 36_500L * 24 * 3_600 * 1_000;

    /** A time at the beginning of a millisecond. */
    public Now(long nanos, long wallMillis) {
        this(nanos, wallMillis, 0);
    }

    /** Converts a time that an earlier run has read from the wall clock to the monotonic clock. A time in the future counts as now. */
    public long nanosAt(long earlierWallMillis) {
        return nanos - Math.min(MAX_PASSED_MILLIS, Math.max(0, wallMillis - earlierWallMillis)) * MILLI_NANOS;
    }

    /** Both clocks, {@code nanos} later. */
    public Now plusNanos(long nanos) {
        long later = wallNanos + nanos;
        return new Now(this.nanos + nanos, wallMillis + Math.floorDiv(later, MILLI_NANOS), Math.floorMod(later, MILLI_NANOS));
    }
}
