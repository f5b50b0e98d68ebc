package io.grapevine.redis.command;

import io.grapevine.cache.traffic.CommandTotals;
import io.grapevine.cache.traffic.LatencyHistogram;
import org.jspecify.annotations.Nullable;

/** How often a command ran on one event loop, and how long it took. Only that event loop changes this. Other threads read it, and may see older numbers. */
public final class CommandCounts {

    private long calls;
    private long rejected;
    private long failed;
    /** Null until the command was timed. Most commands are never used. */
    private volatile @Nullable LatencyHistogram latency;

    CommandCounts() {}

    /** The command begins. */
    void onCall() {
        calls++;
    }

    /** @param weight for how many calls this duration stands */
    public void onTimed(long nanos, int weight) {
        LatencyHistogram histogram = latency;
        if (histogram == null) {
            histogram = new LatencyHistogram();
            latency = histogram;
        }
        histogram.record(nanos, weight);
    }

    /** The command was answered with an error before it began. */
    void onRejected() {
        rejected++;
    }

    /** The command was answered with an error of its own. */
    void onFailed() {
        failed++;
    }

    public long calls() {
        return calls;
    }

    /** The histogram is not a copy. */
    CommandTotals totals() {
        LatencyHistogram histogram = latency;
        return new CommandTotals(calls, rejected, failed, histogram == null ? CommandTotals.NONE.latency() : histogram);
    }
}
