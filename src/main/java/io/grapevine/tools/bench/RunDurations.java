package io.grapevine.tools.bench;

/**
 * The times of a benchmark.
 *
 * @param warmUpNanos time before measuring, 0 to a year
 * @param durationNanos measured time, 1 ms to a year
 */
public record RunDurations(long warmUpNanos, long durationNanos) {

    public RunDurations {
        PlanDurations.check("warmUpNanos", warmUpNanos, 0, PlanDurations.YEAR_NANOS);
        PlanDurations.check("durationNanos", durationNanos, 1_000_000, PlanDurations.YEAR_NANOS);
    }
}
