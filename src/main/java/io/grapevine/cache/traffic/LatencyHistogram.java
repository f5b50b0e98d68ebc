package io.grapevine.cache.traffic;

import java.util.Arrays;

/**
 * Counts durations in ten buckets for each power of ten, from 100 ns to 80 s. A percentile is the upper bound of its bucket, which is at most a third too high.
 *
 * <p>One thread changes it. Others may read it meanwhile, and then see slightly older counts.
 */
public final class LatencyHistogram {

    private static final int[] STEPS = {100, 125, 150, 200, 250, 300, 400, 500, 600, 800};
    /** The number of buckets. The last one also takes all longer durations. */
    public static final int BUCKETS = 9 * STEPS.length;
    private static final long[] BOUNDS = new long[BUCKETS];

    static {
        for (int i = 0; i < BUCKETS; i++) {
            BOUNDS[i] = i < STEPS.length ? STEPS[i] : 10 * BOUNDS[i - STEPS.length];
        }
    }

    private final long[] counts;
    private long totalNanos;

    public LatencyHistogram() {
        this(new long[BUCKETS], 0);
    }

    LatencyHistogram(long[] counts, long totalNanos) {
        this.counts = counts;
        this.totalNanos = totalNanos;
    }

    /** The longest duration of a bucket. */
    public static long boundNanos(int bucket) {
        return BOUNDS[bucket];
    }

    /** Counts a duration {@code weight} times. */
    public void record(long nanos, long weight) {
        int found = Arrays.binarySearch(BOUNDS, nanos);
        counts[Math.min(BUCKETS - 1, found >= 0 ? found : -found - 1)] += weight;
        totalNanos += nanos * weight;
    }

    public LatencyHistogram plus(LatencyHistogram other) {
        return combine(other, 1);
    }

    /** What was recorded since an earlier copy of this histogram. */
    public LatencyHistogram minus(LatencyHistogram earlier) {
        return combine(earlier, -1);
    }

    private LatencyHistogram combine(LatencyHistogram other, int sign) {
        long[] sums = new long[BUCKETS];
        Arrays.setAll(sums, bucket -> Math.max(0, counts[bucket] + sign * other.counts[bucket]));
        return new LatencyHistogram(sums, Math.max(0, totalNanos + sign * other.totalNanos));
    }

    public long count() {
        return countUpTo(Long.MAX_VALUE);
    }

    public long count(int bucket) {
        return counts[bucket];
    }

    /** The number of durations in the buckets whose bounds are at most this long. */
    public long countUpTo(long nanos) {
        long sum = 0;
        for (int bucket = 0; bucket < BUCKETS && BOUNDS[bucket] <= nanos; bucket++) {
            sum += counts[bucket];
        }
        return sum;
    }

    public long totalNanos() {
        return totalNanos;
    }

    /** The duration that a share of all, such as 0.99, does not exceed; 0 if the histogram is empty. */
    public long percentileNanos(double share) {
        long left = (long) Math.ceil(share * count());
        for (int bucket = 0; left > 0 && bucket < BUCKETS; bucket++) {
            left -= counts[bucket];
            if (left <= 0) {
                return BOUNDS[bucket];
            }
        }
        return 0;
    }
}
