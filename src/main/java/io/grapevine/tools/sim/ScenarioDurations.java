package io.grapevine.tools.sim;

import io.grapevine.base.Check;

/** Checks and formats the durations of a scenario, which are in nanoseconds. */
final class ScenarioDurations {

    /** Longer than any scenario, and small enough that sums of times do not overflow. */
    static final long YEAR_NANOS = 365 * 86_400_000_000_000L;

    private ScenarioDurations() {}

    static void check(String name, long nanos, long leastNanos, long mostNanos) {
        Check.that(nanos >= leastNanos && nanos <= mostNanos, name, format(nanos), format(leastNanos) + " to " + format(mostNanos));
    }

    /**
     * Formats a duration as the command line accepts it: {@code 5s}, {@code 250ms} or {@code 200us}. Fractions of a
     * microsecond are shown as {@code 17ns}.
     */
    static String format(long nanos) {
        if (nanos % 1_000 != 0) {
            return nanos + "ns";
        }
        if (nanos % 1_000_000 != 0) {
            return nanos / 1_000 + "us";
        }
        return nanos % 1_000_000_000 != 0 ? nanos / 1_000_000 + "ms" : nanos / 1_000_000_000 + "s";
    }
}
