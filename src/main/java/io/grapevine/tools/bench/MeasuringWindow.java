package io.grapevine.tools.bench;

/** The measured time. A request counts if it is due within it. Any thread may end it early. */
final class MeasuringWindow {

    /** After the end, requests that were due before it may still be sent for so long. */
    static final long GRACE_NANOS = PlanDurations.SECOND_NANOS;

    private final long graceNanos;
    private final long fromNanos;
    private volatile long endNanos;
    private volatile boolean endedEarly;

    MeasuringWindow(long fromNanos, long lengthNanos) {
        this(fromNanos, lengthNanos, GRACE_NANOS);
    }

    MeasuringWindow(long fromNanos, long lengthNanos, long graceNanos) {
        this.graceNanos = graceNanos;
        this.fromNanos = fromNanos;
        this.endNanos = fromNanos + lengthNanos;
    }

    /** Ends the measured time now. Requests that are due later are not sent. */
    synchronized void endEarly(long nowNanos) {
        if (nowNanos - endNanos < 0) {
            endNanos = nowNanos;
            endedEarly = true;
        }
    }

    boolean mayBeSent(long dueNanos, long nowNanos) {
        long end = endNanos;
        return dueNanos - end < 0 && nowNanos - end < graceNanos;
    }

    boolean counts(long dueNanos) {
        return dueNanos - fromNanos >= 0 && dueNanos - endNanos < 0;
    }

    /** Whether to stop waiting for answers. After an early end, that is 1 s later. */
    boolean isGivenUp(long nowNanos) {
        return endedEarly && nowNanos - endNanos >= graceNanos;
    }

    long fromNanos() {
        return fromNanos;
    }

    long endNanos() {
        return endNanos;
    }

    /** The measured time, so far planned or cut short. */
    long lengthNanos() {
        return Math.max(0, endNanos - fromNanos);
    }
}
