package io.grapevine.tools.bench;

import io.grapevine.base.Check;
import io.grapevine.config.Durations;
import java.time.Duration;

/** Checks and formats the durations of a plan, in the format of the config. */
final class PlanDurations {

    static final long SECOND_NANOS = 1_000_000_000L;
    /** Longer than any benchmark, and small enough that sums of times do not overflow. */
    static final long YEAR_NANOS = 365 * 86_400 * SECOND_NANOS;

    private PlanDurations() {}

    static void check(String name, long nanos, long leastNanos, long mostNanos) {
        Check.that(nanos >= leastNanos && nanos <= mostNanos, name, describe(nanos), describe(leastNanos) + " to " + describe(mostNanos));
    }

    static String describe(long nanos) {
        return Durations.format(Duration.ofNanos(nanos));
    }
}
