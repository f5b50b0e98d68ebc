package io.grapevine.tools.bench;

import io.grapevine.base.Check;
import java.util.random.RandomGenerator;

/**
 * The mix of requests.
 *
 * @param putShare share of the requests that are puts, 0 to 1
 * @param removeShare share of the requests that are removes, 0 to 1; the rest after puts and removes are gets
 * @param keys number of keys, 1 to 100,000,000
 * @param skew exponent of the Zipf distribution of the keys, 0 to 10; 0 means uniform
 * @param minValueBytes the shortest value that is put
 * @param maxValueBytes the longest value, at most 64 MiB
 * @param ttlMillis ttl of each put, 1 ms to a year; 0 for none
 * @param fill whether each key is put once before the warm-up
 */
public record Mix(
        double putShare,
        double removeShare,
        int keys,
        double skew,
        int minValueBytes,
        int maxValueBytes,
        long ttlMillis,
        boolean fill) {

    /** Allows for rounding: the sum of 0.9 and 0.1 may be slightly more than 1. */
    private static final double ROUNDING = 1e-9;
    private static final int MAX_KEYS = 100_000_000;
    private static final double MAX_SKEW = 10;
    private static final int MAX_VALUE_BYTES = 64 << 20;

    public Mix {
        Check.share("putShare", putShare);
        Check.that(removeShare >= 0 && putShare + removeShare <= 1 + ROUNDING, "removeShare", removeShare,
                "0 to what puts leave of 1, which are " + putShare);
        Check.between("keys", keys, 1, MAX_KEYS);
        Check.that(skew >= 0 && skew <= MAX_SKEW, "skew", skew, "0 to 10");
        Check.between("minValueBytes", minValueBytes, 0, MAX_VALUE_BYTES);
        Check.between("maxValueBytes", maxValueBytes, minValueBytes, MAX_VALUE_BYTES);
        Check.that(ttlMillis >= 0 && ttlMillis <= PlanDurations.YEAR_NANOS / 1_000_000, "ttlMillis", ttlMillis + "ms", "1ms to 365d, or none");
    }

    RequestKind chooseKind(RandomGenerator random) {
        double drawn = random.nextDouble();
        if (drawn < putShare) {
            return RequestKind.PUT;
        }
        return drawn < putShare + removeShare ? RequestKind.REMOVE : RequestKind.GET;
    }

    int chooseValueBytes(RandomGenerator random) {
        return minValueBytes == maxValueBytes ? minValueBytes : random.nextInt(minValueBytes, maxValueBytes + 1);
    }
}
