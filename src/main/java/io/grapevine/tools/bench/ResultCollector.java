package io.grapevine.tools.bench;

import java.util.EnumMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;

/** Collects the results. All event loops write to it; one thread reads. */
final class ResultCollector {

    private final Map<RequestKind, OperationTally> kinds = new EnumMap<>(RequestKind.class);
    private final ConcurrentMap<String, LongAdder> errors = new ConcurrentHashMap<>();
    private final LongAdder unsent = new LongAdder();
    private final LongAdder waitsAsked = new LongAdder();
    private final LongAdder sentBytes = new LongAdder();
    private final LongAdder receivedBytes = new LongAdder();
    private final LatencyRecorder lag = new LatencyRecorder();

    ResultCollector() {
        for (RequestKind kind : RequestKind.values()) {
            kinds.put(kind, new OperationTally());
        }
    }

    // ---- inputs

    /** @param lagNanos how much later the request was sent than it was due and could be sent */
    void onSent(int bytes, long lagNanos) {
        sentBytes.add(bytes);
        lag.record(lagNanos);
    }

    void onAnswer(RequestKind kind, int status, boolean waitAsked, long bytes, long latencyNanos) {
        of(kind).onAnswer(status, latencyNanos);
        receivedBytes.add(bytes);
        if (waitAsked) {
            waitsAsked.increment();
        }
    }

    void onError(String reason) {
        errors.computeIfAbsent(reason, it -> new LongAdder()).increment();
    }

    void onUnsent(long count) {
        unsent.add(count);
    }

    // ---- outputs

    /** Latencies of the answers since the last call. */
    Histogram latest() {
        Histogram sum = new Histogram(3);
        for (OperationTally kind : kinds.values()) {
            sum.add(kind.latencies.latest());
        }
        return sum;
    }

    long errorCount() {
        return errors.values().stream().mapToLong(LongAdder::sum).sum();
    }

    /** @param nanos the measured time */
    BenchResult outcome(Plan plan, long filled, long nanos) {
        Map<RequestKind, OperationResult> outcomes = new EnumMap<>(RequestKind.class);
        kinds.forEach((kind, tally) -> outcomes.put(kind, tally.outcome()));
        SortedMap<String, Long> counts = new TreeMap<>();
        errors.forEach((reason, count) -> counts.put(reason, count.sum()));
        return new BenchResult(plan, filled, nanos, outcomes, counts, unsent.sum(), waitsAsked.sum(), lag.all(), sentBytes.sum(),
                receivedBytes.sum());
    }

    private OperationTally of(RequestKind kind) {
        OperationTally tally = kinds.get(kind);
        if (tally == null) {
            throw new IllegalStateException("no tally of " + kind);
        }
        return tally;
    }
}
