package io.grapevine.tools.sim;

import io.grapevine.base.Now;

/**
 * The wall clock and the monotonic clock of a host. The wall clock is off by an offset, and both run slightly too fast or
 * too slow.
 */
final class HostClock {

    private static final long EPOCH_MILLIS = 1_800_000_000_000L;
    private static final long MILLION = 1_000_000L;

    private long offsetMillis;
    private final long ppm;
    private final long baseNanos;

    /** @param baseNanos the reading of the monotonic clock at the beginning */
    HostClock(long offsetMillis, int ppm, long baseNanos) {
        this.offsetMillis = offsetMillis;
        this.ppm = ppm;
        this.baseNanos = baseNanos;
    }

    long offsetMillis() {
        return offsetMillis;
    }

    /** Sets the wall clock. The monotonic clock is not affected. */
    void setOffsetMillis(long offsetMillis) {
        this.offsetMillis = offsetMillis;
    }

    Now at(long nanos) {
        long passed = passed(nanos);
        return new Now(baseNanos + passed, EPOCH_MILLIS + offsetMillis + passed / MILLION, (int) (passed % MILLION));
    }

    long local(long nanos) {
        return baseNanos + passed(nanos);
    }

    private long passed(long nanos) {
        return nanos + nanos / MILLION * ppm + nanos % MILLION * ppm / MILLION;
    }

    /** The first simulated instant at which the monotonic clock shows {@code local} or more. */
    long when(long local) {
        long passed = local - baseNanos;
        // Start from an estimate that is never too late, whatever passed() rounds. Then move forward in steps that stay
        // before the result, and at last by 1 ns each.
        long instant = Math.max(0, passed - passed / MILLION * ppm - Math.abs(ppm) - 2);
        long lacking = passed - passed(instant);
        while (lacking > 0) {
            instant += Math.max(1, lacking - lacking / 1_000 - 3);
            lacking = passed - passed(instant);
        }
        return instant;
    }
}
