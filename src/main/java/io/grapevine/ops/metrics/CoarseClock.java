package io.grapevine.ops.metrics;

import io.micrometer.core.instrument.Clock;

/**
 * A wall clock for the meters that is as precise as its ticks. The meters read the time twice per request, only to let
 * maximum values expire after some minutes.
 */
final class CoarseClock implements Clock {

    private volatile long wallMillis;

    CoarseClock() {
        tick();
    }

    /** To be called five to ten times a second. */
    void tick() {
        wallMillis = System.currentTimeMillis();
    }

    @Override
    public long wallTime() {
        return wallMillis;
    }

    @Override
    public long monotonicTime() {
        return System.nanoTime();
    }
}
