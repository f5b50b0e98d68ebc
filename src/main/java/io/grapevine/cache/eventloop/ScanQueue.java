package io.grapevine.cache.eventloop;

import io.grapevine.cache.threads.CallerName;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Runs the scans that clients of one event loop have asked for, one after the other, with a pause after each slice. Used only on that event loop. */
public final class ScanQueue {

    /** Past it, callers are refused, over HTTP with a 503. */
    private static final int MAX_WAITING = 64;

    private final Timer timer;
    private final Queue<QueuedScan> waiting = new ArrayDeque<>();

    /** Runs something on the event loop later. */
    @FunctionalInterface
    public interface Timer {

        /** @param delayNanos 0 for as soon as the event loop has time */
        void schedule(Runnable task, long delayNanos);
    }

    private record QueuedScan(BooleanSupplier step, LongSupplier pauseNanos, Consumer<Runnable> onEnd, @Nullable String caller) {}

    public ScanQueue(Timer timer) {
        this.timer = timer;
    }

    /**
     * Runs a scan for the present {@linkplain CallerName caller}. It begins after this method has returned.
     *
     * @param step does one slice; returns false when there is nothing left to do
     * @param pauseNanos how long to wait before the next one
     * @param onEnd called at the end, with what throws the failure of the scan if it has failed
     * @return false if too many scans are waiting
     */
    public boolean add(BooleanSupplier step, LongSupplier pauseNanos, Consumer<Runnable> onEnd) {
        if (!hasRoom()) {
            return false;
        }
        waiting.add(new QueuedScan(step, pauseNanos, onEnd, CallerName.get()));
        if (waiting.size() == 1) {
            timer.schedule(this::runNext, 0);
        }
        return true;
    }

    /** Whether another scan can be added. */
    public boolean hasRoom() {
        return waiting.size() < MAX_WAITING;
    }

    /** Whether no other scan waits for the present one to end. */
    public boolean isAlone() {
        return waiting.size() == 1;
    }

    /** Does the next slice. Only one call of this is on its way while something waits. */
    private void runNext() {
        QueuedScan scan = waiting.element();
        Runnable result = () -> {};
        try {
            if (CallerName.as(scan.caller, scan.step::getAsBoolean)) {
                timer.schedule(this::runNext, scan.pauseNanos.getAsLong());
                return;
            }
        } catch (RuntimeException | Error e) {
            result = () -> {
                throw e;
            };
        }
        waiting.remove();
        if (!waiting.isEmpty()) {
            // Before the answer: the next request of the client may be another scan.
            timer.schedule(this::runNext, 0);
        }
        scan.onEnd.accept(result);
    }
}
