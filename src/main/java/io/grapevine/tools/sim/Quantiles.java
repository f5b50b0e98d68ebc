package io.grapevine.tools.sim;

import java.util.List;

/**
 * Median, 99th percentile and maximum of a list of numbers.
 *
 * @param count how many numbers there were; the other values are 0 if there were none
 */
public record Quantiles(long count, long p50, long p99, long max) {

    static Quantiles of(List<? extends Number> numbers) {
        long[] sorted = numbers.stream().mapToLong(Number::longValue).sorted().toArray();
        int n = sorted.length;
        return n == 0 ? new Quantiles(0, 0, 0, 0) : new Quantiles(n, sorted[n / 2], sorted[(int) (n * 99L / 100)], sorted[n - 1]);
    }
}
