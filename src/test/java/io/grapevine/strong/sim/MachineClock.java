package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.MILLI;

import io.grapevine.driver.NodeClock;

/** The clocks of one machine. The monotonic clock has its own origin and rate; the wall clock has an offset that can jump. */
final class MachineClock {

    /** The most by which a clock runs too fast or too slow. */
    static final double MAX_DRIFT = 0.03;

    private static final long EPOCH_MILLIS = 1_800_000_000_000L;

    private final Simulator simulator;
    private final long originNanos;
    private final double rate;
    private long wallOffsetMillis;

    /** @param drift between {@code -MAX_DRIFT} and {@code MAX_DRIFT} */
    MachineClock(Simulator simulator, double drift) {
        this.simulator = simulator;
        // System.nanoTime() may be negative.
        this.originNanos = simulator.random.nextLong(-1L << 50, 1L << 50);
        this.rate = 1 + drift;
    }

    NodeClock newNodeClock() {
        return new NodeClock(() -> originNanos + elapsedNanos() + simulator.skippedNanos,
                () -> EPOCH_MILLIS + wallOffsetMillis + (elapsedNanos() + simulator.skippedNanos) / MILLI, () -> -1);
    }

    void setWallOffsetMillis(long millis) {
        wallOffsetMillis = millis;
    }

    /** The time since the start of the run, as this machine measures it. */
    long elapsedNanos() {
        return (long) (simulator.nanos() * rate);
    }

    /** The true time in which this clock advances by at least so much. */
    long toTrueNanos(long localNanos) {
        return (long) (localNanos / rate) + 2;
    }
}
