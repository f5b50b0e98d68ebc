package io.grapevine.tools.commands;

import io.grapevine.tools.bench.Progress;
import io.grapevine.tools.bench.RunDurations;
import java.util.Locale;
import java.util.function.Consumer;

/** Shows the progress of a benchmark on the terminal. */
final class BenchProgress implements Consumer<Progress> {

    private final ProgressLine line;
    private final RunDurations times;

    BenchProgress(ProgressLine line, RunDurations times) {
        this.line = line;
        this.times = times;
    }

    @Override
    public void accept(Progress moment) {
        line.write(text(moment));
    }

    private String text(Progress moment) {
        double elapsed = moment.elapsedNanos() / 1e9;
        return switch (moment.doing()) {
            case FILLING -> String.format(Locale.ROOT, "filling for %.1f s: %.0f/s", elapsed, moment.perSecond());
            case WARMING_UP -> String.format(Locale.ROOT, "warming up: %.1f of %.1f s", elapsed, times.warmUpNanos() / 1e9);
            // The run waits for the last responses after the measured time, so the elapsed time is capped.
            case MEASURING -> String.format(Locale.ROOT, "%.1f of %.1f s: %.0f/s, p50 %.2f ms, p99 %.2f ms, %d errors",
                    Math.min(elapsed - times.warmUpNanos() / 1e9, times.durationNanos() / 1e9), times.durationNanos() / 1e9, moment.perSecond(),
                    moment.p50Nanos() / 1e6, moment.p99Nanos() / 1e6, moment.errors());
        };
    }
}
