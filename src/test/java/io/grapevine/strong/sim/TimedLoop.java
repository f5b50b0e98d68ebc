package io.grapevine.strong.sim;

import static io.grapevine.strong.sim.Simulator.SECOND;

import java.util.function.LongSupplier;

/** A loop on a simulated thread that sleeps as long as its last iteration asked for, or until somebody wakes it. */
final class TimedLoop {

    /** Longer sleeps are shortened to this, so that sums of times cannot overflow. */
    private static final long MAX_SLEEP_NANOS = 3_600 * SECOND;

    private final SimulatedThread thread;
    private final MachineClock clock;
    private final LongSupplier iteration;
    private boolean isWoken;
    /** When the next iteration is due, and when the earliest timer fires, in {@link MachineClock#elapsedNanos}. */
    private long dueNanos;
    private long timerNanos = Long.MAX_VALUE;

    /** @param iteration returns the nanoseconds until it wants to run again */
    TimedLoop(SimulatedThread thread, MachineClock clock, LongSupplier iteration) {
        this.thread = thread;
        this.clock = clock;
        this.iteration = iteration;
    }

    void wake() {
        if (!isWoken) {
            isWoken = true;
            thread.execute(this::iterate);
        }
    }

    private void iterate() {
        isWoken = false;
        dueNanos = clock.elapsedNanos() + Math.min(MAX_SLEEP_NANOS, Math.max(0, iteration.getAsLong()));
        setTimer();
    }

    /** Keeps a timer that fires too early, because most iterations only move their deadline back. */
    private void setTimer() {
        if (dueNanos < timerNanos) {
            long nanos = dueNanos;
            timerNanos = nanos;
            thread.executeAfter(nanos - clock.elapsedNanos(), () -> onTimer(nanos));
        }
    }

    private void onTimer(long nanos) {
        if (nanos != timerNanos) {
            return;
        }
        timerNanos = Long.MAX_VALUE;
        if (clock.elapsedNanos() >= dueNanos) {
            wake();
        } else {
            setTimer();
        }
    }
}
