package io.grapevine.cache.eventloop;

import io.grapevine.driver.NodeDriver;
import io.grapevine.driver.WritePressure;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Makes the writes of one event loop wait before they are applied, while the peers {@linkplain WritePressure cannot
 * keep up}. Reads never wait here. Used only on that event loop.
 *
 * <ul>
 * <li><b>Connections take turns</b>, by self-clocked fair queuing (Golestani, 1994). Each gets the same share of the
 *     bytes, so a single write overtakes the batches of a bulk load.
 * <li><b>Waiting writes run in short slices.</b> Between those, the loop serves reads, probes and the peers' streams.
 * <li><b>No write waits forever.</b> If the pressure outlasts its delay, a small round of writes runs anyway. Others
 *     may be causing it, such as a Java program or a distant region.
 * </ul>
 */
public final class WriteScheduler {

    private static final long SLICE_NANOS = 2_000_000;
    /** How often the scheduler checks whether the peers have caught up. */
    private static final long POLL_NANOS = 1_000_000;
    /** The size of a round. No write costs more, so that a large one waits only for a few turns of the others. */
    private static final int ROUND_BYTES = 32 << 10;
    /** The cost of a write beside its payload. */
    private static final int WRITE_BYTES = 64;

    /** The writes of one connection. They run in the order in which they were added. */
    public static final class Flow {
        private long lastFinish;
    }

    /**
     * A write that waits.
     *
     * @param finish its place in the queue, in virtual time
     */
    public record Ticket(long finish, long serial, int costBytes, Runnable write) {}

    private final NodeDriver driver;
    private final WritePressure pressure;
    /** At most one for each open request. */
    private final NavigableSet<Ticket> waiting =
            new TreeSet<>(Comparator.comparingLong(Ticket::finish).thenComparingLong(Ticket::serial));

    private long virtualTime;
    private long lastSerial;
    /** When a write last ran, or began to wait in an empty queue. */
    private long pausedSinceNanos;
    /** What is left of the round that runs in spite of the pressure. */
    private int roundBytes;

    private boolean isScheduled;

    public WriteScheduler(NodeDriver driver) {
        this.driver = driver;
        this.pressure = WritePressure.of(driver);
    }

    /** Whether a write may run now, without being {@linkplain #add added}. */
    public boolean isOpen() {
        return waiting.isEmpty() && pressure.delayNanos() == 0;
    }

    /** Runs a write in a later iteration of the event loop, when it is its turn. */
    public Ticket add(ScheduledExecutorService loop, Flow flow, long payloadBytes, Runnable write) {
        if (waiting.isEmpty()) {
            pausedSinceNanos = driver.nanos();
            roundBytes = 0;
        }
        int costBytes = (int) Math.min(ROUND_BYTES, WRITE_BYTES + payloadBytes);
        flow.lastFinish = Math.max(flow.lastFinish, virtualTime) + costBytes;
        Ticket ticket = new Ticket(flow.lastFinish, ++lastSerial, costBytes, write);
        waiting.add(ticket);
        schedule(loop, 0);
        return ticket;
    }

    /** Drops a write whose client has left, unless it has run. */
    public void cancel(Ticket ticket) {
        waiting.remove(ticket);
    }

    /** A scheduled task runs after the loop has polled its sockets, even without a delay. A plain task would not. */
    private void schedule(ScheduledExecutorService loop, long delayNanos) {
        if (!isScheduled) {
            isScheduled = true;
            loop.schedule(() -> runSlice(loop), delayNanos, TimeUnit.NANOSECONDS);
        }
    }

    private void runSlice(ScheduledExecutorService loop) {
        long startNanos = driver.nanos();
        long nanos = startNanos;
        try {
            while (!waiting.isEmpty() && nanos - startNanos < SLICE_NANOS && mayRun(nanos)) {
                Ticket next = Objects.requireNonNull(waiting.pollFirst());
                virtualTime = next.finish;
                roundBytes -= roundBytes > 0 ? next.costBytes : 0;
                next.write.run();
                nanos = driver.nanos();
                pausedSinceNanos = nanos;
            }
        } finally {
            isScheduled = false;
            if (!waiting.isEmpty()) {
                schedule(loop, mayRun(nanos) ? 0 : POLL_NANOS);
            }
        }
    }

    private boolean mayRun(long nanos) {
        long delayNanos = pressure.delayNanos();
        if (delayNanos > 0 && roundBytes <= 0 && nanos - pausedSinceNanos >= delayNanos) {
            roundBytes = ROUND_BYTES;
        }
        return delayNanos == 0 || roundBytes > 0;
    }
}
