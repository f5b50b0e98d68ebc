package io.grapevine.testkit;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Interrupts something for a part of each period, as a CPU quota does to a process, until it is closed. */
public final class Throttle implements AutoCloseable {

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Runnable stop;
    private final Runnable resume;
    private final Duration stopped;
    private final Duration running;
    private boolean isClosed;

    public Throttle(Runnable stop, Runnable resume, Duration stopped, Duration period) {
        this.stop = stop;
        this.resume = resume;
        this.stopped = stopped;
        this.running = period.minus(stopped);
        timer.execute(() -> step(true));
    }

    private synchronized void step(boolean stops) {
        if (!isClosed) {
            (stops ? stop : resume).run();
            var _ = timer.schedule(() -> step(!stops), (stops ? stopped : running).toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        timer.shutdownNow();
        resume.run();
    }
}
