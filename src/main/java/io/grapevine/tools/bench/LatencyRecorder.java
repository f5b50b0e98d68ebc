package io.grapevine.tools.bench;

import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** A histogram of latencies. All threads may write to it, one at a time may read. */
final class LatencyRecorder {

    private static final long LEAST_NANOS = 1_000;
    private static final long MOST_NANOS = 24 * 3_600 * PlanDurations.SECOND_NANOS;
    private static final int DIGITS = 3;

    private final Recorder recorder = new Recorder(LEAST_NANOS, MOST_NANOS, DIGITS);
    private final Histogram all = new Histogram(LEAST_NANOS, MOST_NANOS, DIGITS);
    private Histogram latest = recorder.getIntervalHistogram();

    void record(long nanos) {
        recorder.recordValue(Math.max(0, Math.min(nanos, MOST_NANOS)));
    }

    /** What was recorded since the last call. The next call overwrites it. */
    Histogram latest() {
        latest = recorder.getIntervalHistogram(latest);
        all.add(latest);
        return latest;
    }

    Latencies all() {
        latest();
        return Latencies.of(all);
    }
}
