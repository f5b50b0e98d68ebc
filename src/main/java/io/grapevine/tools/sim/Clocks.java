package io.grapevine.tools.sim;

import io.grapevine.base.Check;

/**
 * How wrong the hosts' clocks may be. Each host draws its own error once.
 *
 * @param maxOffsetMillis the most that a wall clock is ahead or behind
 * @param maxDriftPpm the most that a host's clocks run too fast or too slow, in millionths; at most 500, so that two clocks
 *         differ by at most 0.1 % (docs/CONCEPTS.md, "Guarantees")
 */
public record Clocks(long maxOffsetMillis, int maxDriftPpm) {

    public static final Clocks RIGHT = new Clocks(0, 0);

    private static final long MAX_OFFSET_MILLIS = ScenarioDurations.YEAR_NANOS / 1_000_000;

    public Clocks {
        Check.that(maxOffsetMillis >= 0 && maxOffsetMillis <= MAX_OFFSET_MILLIS, "maxOffsetMillis", maxOffsetMillis + "ms",
                "0ms to " + MAX_OFFSET_MILLIS + "ms");
        Check.between("maxDriftPpm", maxDriftPpm, 0, 500);
    }
}
