package io.grapevine.tools.bench;

import java.util.concurrent.locks.LockSupport;

/** A thread that wakes the event loops when a request is due. The timers of Vert.x are too coarse: they count milliseconds. */
final class SendTimer implements AutoCloseable {

    /** The shortest time between two wake-ups. Requests that are due within it are sent together. */
    private static final long LEAST_STEP_NANOS = 100_000;

    private final RequestSchedule all;
    private final Runnable onDue;
    private final Thread thread;
    private volatile boolean closed;

    /** @param all the schedule of all connections together */
    private SendTimer(RequestSchedule all, Runnable onDue) {
        this.all = all;
        this.onDue = onDue;
        this.thread = new Thread(this::run, "send-timer");
        thread.setDaemon(true);
    }

    static SendTimer start(RequestSchedule all, Runnable onDue) {
        SendTimer timer = new SendTimer(all, onDue);
        timer.thread.start();
        return timer;
    }

    private void run() {
        long last = System.nanoTime();
        while (!closed) {
            long next = all.dueNanos(all.countBefore(last + LEAST_STEP_NANOS), last);
            for (long now = System.nanoTime(); next - now > 0 && !closed; now = System.nanoTime()) {
                LockSupport.parkNanos(next - now);
            }
            last = System.nanoTime();
            onDue.run();
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
