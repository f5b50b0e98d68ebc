package io.grapevine.tools.sim;

import io.grapevine.base.Check;

/**
 * What clients write.
 *
 * <p>Keys with even numbers are never removed, and written without a ttl, so they must never be missing. Keys with odd
 * numbers are also removed, and written with a ttl.
 *
 * @param writesPerSecond puts and removes per second, of all clients together
 * @param keys number of keys, up to 1,000,000
 * @param removeShare share of the writes to odd keys that are removes, 0 to 1
 * @param ttlShare share of the writes to odd keys that have a ttl, 0 to 1
 * @param minTtlNanos the shortest ttl
 * @param maxTtlNanos the longest ttl
 * @param minValueBytes the shortest value, 8 bytes (it contains the write's number) to 64 MiB
 * @param maxValueBytes the longest value
 * @param largeShare share of the values that have {@code largeValueBytes}, 0 to 1
 * @param largeValueBytes size of a large value, such as one that does not fit into a datagram and travels by TCP
 */
public record WriteLoad(
        double writesPerSecond,
        int keys,
        double removeShare,
        double ttlShare,
        long minTtlNanos,
        long maxTtlNanos,
        int minValueBytes,
        int maxValueBytes,
        double largeShare,
        int largeValueBytes) {

    public static final WriteLoad NONE = new WriteLoad(0, 64, 0.1, 0.2, 500_000_000L, 10_000_000_000L, 8, 100, 0, 4_000);

    private static final int MAX_KEYS = 1_000_000;
    private static final int LEAST_VALUE_BYTES = 8;
    private static final int MAX_VALUE_BYTES = 64 << 20;

    public WriteLoad {
        Check.rate("writesPerSecond", writesPerSecond);
        Check.between("keys", keys, 1, MAX_KEYS);
        Check.share("removeShare", removeShare);
        Check.share("ttlShare", ttlShare);
        ScenarioDurations.check("minTtlNanos", minTtlNanos, 1, ScenarioDurations.YEAR_NANOS);
        ScenarioDurations.check("maxTtlNanos", maxTtlNanos, minTtlNanos, ScenarioDurations.YEAR_NANOS);
        Check.between("minValueBytes", minValueBytes, LEAST_VALUE_BYTES, MAX_VALUE_BYTES);
        Check.that(maxValueBytes >= minValueBytes && maxValueBytes <= MAX_VALUE_BYTES, "maxValueBytes", maxValueBytes,
                LEAST_VALUE_BYTES + " to " + MAX_VALUE_BYTES + ", the longest last");
        Check.share("largeShare", largeShare);
        Check.between("largeValueBytes", largeValueBytes, LEAST_VALUE_BYTES, MAX_VALUE_BYTES);
    }
}
