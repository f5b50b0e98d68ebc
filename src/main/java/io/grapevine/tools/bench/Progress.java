package io.grapevine.tools.bench;

/**
 * The progress of a running benchmark.
 *
 * @param doing the current phase
 * @param elapsedNanos time since the phase began; warm-up and measuring count as one
 * @param perSecond recent answers per second
 * @param p50Nanos median of their latencies
 * @param p99Nanos 99th percentile of their latencies
 * @param errors errors so far
 */
public record Progress(Doing doing, long elapsedNanos, double perSecond, long p50Nanos, long p99Nanos, long errors) {

    /** The phases, in order. */
    public enum Doing { FILLING, WARMING_UP, MEASURING }
}
