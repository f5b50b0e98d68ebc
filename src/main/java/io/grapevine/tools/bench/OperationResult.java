package io.grapevine.tools.bench;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The answers to all requests of one kind.
 *
 * @param statuses number of answers by HTTP status
 */
public record OperationResult(SortedMap<Integer, Long> statuses, Latencies latencies) {

    public OperationResult {
        statuses = Collections.unmodifiableSortedMap(new TreeMap<>(statuses));
    }

    public long answered() {
        return latencies.count();
    }

    public long count(int status) {
        return statuses.getOrDefault(status, 0L);
    }
}
