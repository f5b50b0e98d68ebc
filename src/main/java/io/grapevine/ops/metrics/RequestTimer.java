package io.grapevine.ops.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Counts the answers to one kind of request by status, and measures their time. Only the first answer with a status
 * allocates memory. Thread-safe.
 */
public final class RequestTimer {

    private static final int FIRST_STATUS = 100;
    private static final int STATUS_COUNT = 500;

    private final MeterRegistry registry;
    private final Tags tags;
    private final Timer timer;
    private final AtomicReferenceArray<Counter> byStatus = new AtomicReferenceArray<>(STATUS_COUNT);

    RequestTimer(MeterRegistry registry, Tags tags) {
        this.registry = registry;
        this.tags = tags;
        this.timer = Timer.builder("grapevine.http.request.duration")
                .description(
                        "Time from receiving a request's headers until the response was handed to the connection,"
                        + " including the transfer of the request's body.")
                .tags(tags)
                .serviceLevelObjectives(Buckets.REQUESTS)
                .register(registry);
    }

    /**
     * @param nanos the time from the request's head until its answer was handed to the connection
     */
    public void onAnswered(int status, long nanos) {
        timer.record(nanos, TimeUnit.NANOSECONDS);
        counter(Math.min(Math.max(status, FIRST_STATUS), FIRST_STATUS + STATUS_COUNT - 1) - FIRST_STATUS).increment();
    }

    private Counter counter(int index) {
        Counter known = byStatus.get(index);
        if (known != null) {
            return known;
        }
        Counter counter = Counter.builder("grapevine.http.requests")
                .description(
                        "HTTP responses, by API (surface; native is /v1), route, method and status. A 503 comes from a health check or from overload."
                        + " Every other 5xx is logged.")
                .tags(tags.and("status", Integer.toString(index + FIRST_STATUS)))
                .register(registry);
        byStatus.set(index, counter);
        return counter;
    }
}
