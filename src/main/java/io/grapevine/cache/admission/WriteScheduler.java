package io.grapevine.cache.admission;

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
 * <li><b>Connections get equal shares of {@link Work}.</b> Writes run in the order in which they would finish if all
 *     connections were served at once, which is weighted fair queueing (Demers, Keshav and Shenker, 1989). So a write
 *     waits in proportion to its own cost, and overtakes a bulk load without starving it.
 * <li><b>Waiting writes run in short slices.</b> Between those, the loop serves reads, probes and the peers' streams.
 * <li><b>No write waits forever.</b> If the pressure outlasts its delay, a small round of writes runs anyway. Others
 *     may be causing it, such as a Java program or a distant region.
 * </ul>
 */
public final class WriteScheduler {
    private static final long SLICE_NANOS = 2_000_000;
    /** A slice also ends after so much work, because small requests are only executed when it has ended. */
    private static final long SLICE_WORK_BYTES = 512 << 10;
    /** How often the scheduler checks whether the peers have caught up. */
    private static final long POLL_NANOS = 1_000_000;
    /** The payload of a round. */
    private static final int ROUND_BYTES = 32 << 10;
    /** What a write takes of a round beside its payload. */
    private static final int WRITE_BYTES = 64;

    /** The share of one connection. */
    public static final class Flow {
        /** The virtual time at which its last write finishes. It counts only while the flow is active. */
        private double finish;

        private long serial;
        private int waitingCount;
    }

    /** A write that waits. */
    final class Ticket {
        private final Flow flow;
        private final Work work;
        private final Runnable write;
        private final double finish;
        private final long serial;

        private Ticket(Flow flow, Work work, Runnable write) {
            this.flow = flow;
            this.work = work;
            this.write = write;
            this.finish = flow.finish;
            this.serial = flow.serial;
        }

        /** Drops a write whose client has left, unless it has run. */
        void cancel() {
            if (tickets.remove(this) && --flow.waitingCount == 0) {
                active.remove(flow);
            }
        }
    }

    private final NodeDriver driver;
    private final WritePressure pressure;
    private final boolean syncsWrites;
    /** At most one for each open request. */
    private final NavigableSet<Ticket> tickets = new TreeSet<>(
            Comparator.<Ticket>comparingDouble(ticket -> ticket.finish).thenComparingLong(ticket -> ticket.serial));
    /** The flows that finish after the virtual time. Their writes may have run, ahead of their share. */
    private final NavigableSet<Flow> active =
            new TreeSet<>(Comparator.<Flow>comparingDouble(flow -> flow.finish).thenComparingLong(flow -> flow.serial));

    /** The work that each active flow would have had if all were served at once. */
    private double virtualTime;

    private long lastSerial;
    /** When a write last ran, or began to wait in an empty queue. */
    private long pausedSinceNanos;
    /** What is left of the round that runs in spite of the pressure. */
    private long roundBytes;

    private boolean isScheduled;

    /** @param syncsWrites the value of {@code cache.syncWrites} */
    public WriteScheduler(NodeDriver driver, boolean syncsWrites) {
        this.driver = driver;
        this.syncsWrites = syncsWrites;
        this.pressure = WritePressure.of(driver);
    }

    /** Whether a write may run now, without being {@linkplain #add added}. */
    boolean isOpen() {
        return tickets.isEmpty() && delayNanos() == 0;
    }

    /** Runs a write in a later iteration of the event loop, when it is its turn. */
    Ticket add(ScheduledExecutorService loop, Flow flow, Work work, Runnable write) {
        if (tickets.isEmpty()) {
            pausedSinceNanos = driver.nanos();
            roundBytes = 0;
            active.clear();
            virtualTime = 0;
        }
        flow.finish = (active.remove(flow) ? flow.finish : virtualTime) + work.bytes();
        flow.serial = ++lastSerial;
        flow.waitingCount++;
        active.add(flow);
        Ticket ticket = new Ticket(flow, work, write);
        tickets.add(ticket);
        schedule(loop, 0);
        return ticket;
    }

    private Ticket takeNext() {
        Ticket next = Objects.requireNonNull(tickets.pollFirst());
        next.flow.waitingCount--;
        advance(next.work.bytes());
        return next;
    }

    /** Divides work among the active flows. */
    private void advance(double workBytes) {
        double leftBytes = workBytes;
        while (!active.isEmpty()) {
            double untilFirstBytes = (active.first().finish - virtualTime) * active.size();
            if (untilFirstBytes > leftBytes) {
                virtualTime += leftBytes / active.size();
                return;
            }
            leftBytes -= untilFirstBytes;
            virtualTime = Objects.requireNonNull(active.pollFirst()).finish;
        }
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
        long workBytes = 0;
        try {
            while (!tickets.isEmpty()
                    && nanos - startNanos < SLICE_NANOS
                    && workBytes < SLICE_WORK_BYTES
                    && mayRun(nanos)) {
                Ticket next = takeNext();
                workBytes += next.work.bytes();
                roundBytes -= roundBytes > 0 ? WRITE_BYTES + next.work.payloadBytes() + next.work.rewrittenBytes() : 0;
                next.write.run();
                nanos = driver.nanos();
                pausedSinceNanos = nanos;
            }
        } finally {
            isScheduled = false;
            if (!tickets.isEmpty()) {
                schedule(loop, mayRun(nanos) ? 0 : POLL_NANOS);
            }
        }
    }

    /** Writes that do not wait for their own acknowledgements do not wait for those of others. */
    private long delayNanos() {
        return syncsWrites ? pressure.delayNanos() : driver.writeDelayNanos();
    }

    private boolean mayRun(long nanos) {
        long delayNanos = delayNanos();
        if (delayNanos > 0 && roundBytes <= 0 && nanos - pausedSinceNanos >= delayNanos) {
            roundBytes = ROUND_BYTES;
        }
        return delayNanos == 0 || roundBytes > 0;
    }
}
