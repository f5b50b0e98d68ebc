package io.grapevine.cache.eventloop;

import io.grapevine.cache.ByteKeyCache;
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
 * <li><b>Single writes have a queue of their own.</b> It gets as many bytes as the queue of bulk writes, so they
 *     overtake a bulk load without starving it. Within each queue, the connections take turns.
 * <li><b>Waiting writes run in short slices.</b> Between those, the loop serves reads, probes and the peers' streams.
 * <li><b>No write waits forever.</b> If the pressure outlasts its delay, a small round of writes runs anyway. Others
 *     may be causing it, such as a Java program or a distant region.
 * </ul>
 */
public final class WriteScheduler {

    private static final long SLICE_NANOS = 2_000_000;
    /** How often the scheduler checks whether the peers have caught up. */
    private static final long POLL_NANOS = 1_000_000;
    /** The size of a round, and the most that one write costs. */
    private static final int ROUND_BYTES = 32 << 10;
    /** The cost of a write beside its payload. */
    private static final int WRITE_BYTES = 64;

    /** Bulk writes are batches, pipelines and long values. */
    public enum Kind {
        SINGLE,
        BULK
    }

    /** The place of one connection in each queue. */
    public static final class Flow {
        private final long[] lastTurns = new long[Kind.values().length];
    }

    /** A write that waits. */
    public record Ticket(Kind kind, long turn, long serial, int costBytes, Runnable write) {}

    private static final class Queue {
        /** At most one for each open request. */
        final NavigableSet<Ticket> tickets =
                new TreeSet<>(Comparator.comparingLong(Ticket::turn).thenComparingLong(Ticket::serial));

        long turn;
    }

    private final NodeDriver driver;
    private final WritePressure pressure;
    private final boolean syncsWrites;
    private final Queue singles = new Queue();
    private final Queue bulk = new Queue();
    /** How many more bytes the bulk writes have had than the single ones, since both queues began to wait. */
    private int bulkLeadBytes;

    private long lastSerial;
    /** When a write last ran, or began to wait in an empty queue. */
    private long pausedSinceNanos;
    /** What is left of the round that runs in spite of the pressure. */
    private int roundBytes;

    private boolean isScheduled;

    public WriteScheduler(ByteKeyCache cache) {
        this.driver = cache.driver();
        this.syncsWrites = cache.router().gate().syncsWrites();
        this.pressure = WritePressure.of(driver);
    }

    /** Whether a write may run now, without being {@linkplain #add added}. */
    public boolean isOpen() {
        return isEmpty() && delayNanos() == 0;
    }

    /** Runs a write in a later iteration of the event loop, when it is its turn. */
    public Ticket add(ScheduledExecutorService loop, Flow flow, Kind kind, long payloadBytes, Runnable write) {
        if (isEmpty()) {
            pausedSinceNanos = driver.nanos();
            roundBytes = 0;
        }
        int costBytes = (int) Math.min(ROUND_BYTES, WRITE_BYTES + payloadBytes);
        long turn = Math.max(flow.lastTurns[kind.ordinal()], queueOf(kind).turn) + 1;
        flow.lastTurns[kind.ordinal()] = turn;
        Ticket ticket = new Ticket(kind, turn, ++lastSerial, costBytes, write);
        queueOf(kind).tickets.add(ticket);
        schedule(loop, 0);
        return ticket;
    }

    /** Drops a write whose client has left, unless it has run. */
    public void cancel(Ticket ticket) {
        queueOf(ticket.kind).tickets.remove(ticket);
    }

    private Queue queueOf(Kind kind) {
        return kind == Kind.SINGLE ? singles : bulk;
    }

    private boolean isEmpty() {
        return singles.tickets.isEmpty() && bulk.tickets.isEmpty();
    }

    private Ticket takeNext() {
        boolean bothWait = !singles.tickets.isEmpty() && !bulk.tickets.isEmpty();
        Queue queue = bulk.tickets.isEmpty() || bothWait && bulkLeadBytes >= 0 ? singles : bulk;
        Ticket next = Objects.requireNonNull(queue.tickets.pollFirst());
        queue.turn = next.turn;
        bulkLeadBytes = bothWait ? bulkLeadBytes + (queue == bulk ? next.costBytes : -next.costBytes) : 0;
        return next;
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
            while (!isEmpty() && nanos - startNanos < SLICE_NANOS && mayRun(nanos)) {
                Ticket next = takeNext();
                roundBytes -= roundBytes > 0 ? next.costBytes : 0;
                next.write.run();
                nanos = driver.nanos();
                pausedSinceNanos = nanos;
            }
        } finally {
            isScheduled = false;
            if (!isEmpty()) {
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
