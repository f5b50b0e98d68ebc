package io.grapevine.driver;

import io.grapevine.base.Deadlines;

/**
 * Finds out from the gossip loop how late it runs, and whether the whole process was paused.
 *
 * <p>Used under the driver's lock. All times are of the driver's clock, in nanoseconds.
 */
final class PauseDetector {

    /** How often the loop checks for a pause. {@link #alignWith} can stretch an interval to twice this. */
    static final long INTERVAL_NANOS = 100_000_000L;

    /** If the loop has not run for longer than this, the process was paused. */
    static final long STANDSTILL_NANOS = 1_000_000_000L;

    private static final long SUSPENSION_CHECK_NANOS = 1_000_000_000L;

    private boolean running;
    private long lastTurnNanos;
    private long checkedNanos;
    private long nextNanos;
    private long nextSuspensionCheckNanos;

    void begin(long nanos) {
        running = true;
        lastTurnNanos = nanos;
        onChecked(nanos);
        nextSuspensionCheckNanos = nanos;
    }

    private void onChecked(long nanos) {
        checkedNanos = nanos;
        nextNanos = nanos + INTERVAL_NANOS;
    }

    void end() {
        running = false;
    }

    boolean isRunning() {
        return running;
    }

    /** When the loop has to run at the latest. */
    long nextNanos() {
        return nextNanos;
    }

    /** Lets the next check wait for a wake-up of the node that follows soon. That halves the wake-ups when idle. */
    void alignWith(long wakeupNanos) {
        if (wakeupNanos - nextNanos > 0 && wakeupNanos - checkedNanos <= 2 * INTERVAL_NANOS) {
            nextNanos = wakeupNanos;
        }
    }

    /** From when on the process counts as paused, unless the loop runs before; {@code NEVER} without a loop. */
    long pauseNanos() {
        return running ? Deadlines.after(lastTurnNanos, STANDSTILL_NANOS) : Deadlines.NEVER;
    }

    /** How long the process was paused until now. Each pause is reported once; 0 if there was none. */
    long pausedNanos(long nanos) {
        long still = nanos - lastTurnNanos;
        if (!running || still <= STANDSTILL_NANOS) {
            return 0;
        }
        lastTurnNanos = nanos;
        onChecked(nanos);
        return still;
    }

    /** Notes that the loop is busy between two iterations, which is no pause. */
    void onWork(long nanos) {
        lastTurnNanos = nanos;
    }

    /**
     * Notes that the loop runs.
     *
     * @return how late it was; -1 if it was not due
     */
    long onIteration(long nanos) {
        lastTurnNanos = nanos;
        long lateNanos = nanos - nextNanos;
        if (lateNanos < 0) {
            return -1;
        }
        onChecked(nanos);
        return lateNanos;
    }

    /** Whether to check for a suspension of the machine: once a second. */
    boolean isSuspensionCheckDue(long nanos) {
        if (nanos - nextSuspensionCheckNanos < 0) {
            return false;
        }
        nextSuspensionCheckNanos = nanos + SUSPENSION_CHECK_NANOS;
        return true;
    }
}
