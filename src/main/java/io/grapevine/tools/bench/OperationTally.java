package io.grapevine.tools.bench;

import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts the answers to requests of one kind. */
final class OperationTally {

    final LatencyRecorder latencies = new LatencyRecorder();
    private final ConcurrentMap<Integer, LongAdder> statuses = new ConcurrentHashMap<>();

    void onAnswer(int status, long latencyNanos) {
        latencies.record(latencyNanos);
        statuses.computeIfAbsent(status, it -> new LongAdder()).increment();
    }

    OperationResult outcome() {
        SortedMap<Integer, Long> counts = new TreeMap<>();
        statuses.forEach((status, count) -> counts.put(status, count.sum()));
        return new OperationResult(counts, latencies.all());
    }
}
