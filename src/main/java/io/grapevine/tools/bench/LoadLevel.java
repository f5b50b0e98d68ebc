package io.grapevine.tools.bench;

import io.grapevine.base.Check;

/**
 * The load that a benchmark puts on the nodes.
 *
 * @param connections number of connections, spread evenly over the targets, 1 to 10,000
 * @param pipeline how many requests may be unanswered on one connection, 1 to 1,000
 * @param threads number of event loops, 1 to 64
 * @param rate requests per second on all connections together, 0.001 to 10,000,000; with {@link #FLAT_OUT}, each connection
 *         sends the next request as soon as one is answered
 * @param timeoutNanos a connection is replaced if a request is unanswered for so long, 1 ms to 1 h
 */
public record LoadLevel(int connections, int pipeline, int threads, double rate, long timeoutNanos) {

    public static final double FLAT_OUT = Double.POSITIVE_INFINITY;

    private static final int MAX_CONNECTIONS = 10_000;
    private static final int MAX_PIPELINE = 1_000;
    private static final int MAX_THREADS = 64;
    private static final double LEAST_RATE = 0.001;
    private static final double MOST_RATE = 10_000_000;

    public LoadLevel {
        Check.between("connections", connections, 1, MAX_CONNECTIONS);
        Check.between("pipeline", pipeline, 1, MAX_PIPELINE);
        Check.between("threads", threads, 1, MAX_THREADS);
        Check.that(rate == FLAT_OUT || rate >= LEAST_RATE && rate <= MOST_RATE, "rate", rate, "0.001 to 10000000");
        PlanDurations.check("timeoutNanos", timeoutNanos, 1_000_000, 3_600 * PlanDurations.SECOND_NANOS);
    }

    public boolean isFlatOut() {
        return rate == FLAT_OUT;
    }
}
