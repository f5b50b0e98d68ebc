package io.grapevine.tools.bench;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The result of a benchmark.
 *
 * @param filled keys that were put before the warm-up
 * @param nanos measured time, shorter than planned if the benchmark was ended early
 * @param kinds answers by kind of request
 * @param errors requests without an answer and failed connection attempts, by target and reason
 * @param unsent requests that were due but could not be sent before the end
 * @param waitsAsked answers with {@code Retry-After}
 * @param lag how much later than possible requests were sent
 * @param sentBytes bytes of the counted requests, including headers
 * @param receivedBytes bytes of their answers
 */
public record BenchResult(
        Plan plan,
        long filled,
        long nanos,
        Map<RequestKind, OperationResult> kinds,
        SortedMap<String, Long> errors,
        long unsent,
        long waitsAsked,
        Latencies lag,
        long sentBytes,
        long receivedBytes) {

    public BenchResult {
        kinds = Collections.unmodifiableMap(new EnumMap<>(kinds));
        errors = Collections.unmodifiableSortedMap(new TreeMap<>(errors));
    }

    public OperationResult kind(RequestKind kind) {
        OperationResult outcome = kinds.get(kind);
        if (outcome == null) {
            throw new IllegalStateException("nothing of " + kind);
        }
        return outcome;
    }

    public long answered() {
        return kinds.values().stream().mapToLong(OperationResult::answered).sum();
    }

    public long errorCount() {
        return errors.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Converts a count to a rate per second of the measured time. */
    public double perSecond(long requests) {
        return nanos == 0 ? 0 : requests * 1e9 / nanos;
    }

    /** Share of the gets that found an entry; 0 if there were none. */
    public double hitShare() {
        OperationResult gets = kind(RequestKind.GET);
        long found = gets.count(200);
        long looked = found + gets.count(404);
        return looked == 0 ? 0 : (double) found / looked;
    }
}
