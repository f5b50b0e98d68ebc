package io.grapevine.cache;

import io.grapevine.base.LogThrottle;
import io.grapevine.driver.LogContext;
import io.grapevine.driver.NodeDriver;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The events that wait for one listener, and the thread that calls it. */
final class ListenerQueue {

    /** Above either limit the {@link Overflow} policy applies. An event keeps its values in memory, so their bytes count as well. */
    static final int MAX_EVENTS = 65_536;

    static final long MAX_BYTES = 16 << 20;

    /** How often to look whether the node has stopped. */
    private static final long LOOK_MILLIS = 1_000;

    /** A writer waits no longer for room, so that a stuck listener does not stop the node. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final Logger LOG = LoggerFactory.getLogger(ListenerQueue.class);

    /** What happens to an event that does not fit into the queue. */
    enum Overflow {
        /** It is dropped. For the listeners of applications, which may block or use the cache. */
        DROP,
        /** The writer waits for room while it holds the node's lock. For listeners that neither block nor take that lock. */
        WAIT
    }

    /** An event, or a gap where some were dropped. */
    private static final class QueuedEvent {
        private final @Nullable EntryEvent event;
        private final int bytes;
        private final long step;
        private long lostCount;

        QueuedEvent(@Nullable EntryEvent event, int bytes, long step) {
            this.event = event;
            this.bytes = bytes;
            this.step = step;
        }
    }

    private final EntryListener listener;
    private final boolean ofAllDatabases;
    private final BooleanSupplier nodeHasEnded;
    private final Overflow overflow;
    private final String nodeName;
    private final LogThrottle lossLog = new LogThrottle(TimeUnit.MINUTES.toNanos(1));
    private final Thread thread;
    private final ArrayDeque<QueuedEvent> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private boolean ended;

    ListenerQueue(EntryListener listener, NodeDriver driver, boolean ofAllDatabases, Overflow overflow) {
        this.overflow = overflow;
        this.nodeName = driver.name();
        this.listener = listener;
        this.ofAllDatabases = ofAllDatabases;
        this.nodeHasEnded = driver::hasEnded;
        this.thread = new Thread(this::run, driver.name() + "-listener");
        thread.setDaemon(true);
    }

    boolean ofAllDatabases() {
        return ofAllDatabases;
    }

    Overflow overflow() {
        return overflow;
    }

    void start() {
        thread.start();
    }

    synchronized void end() {
        ended = true;
        waiting.clear();
        notifyAll();
    }

    synchronized void offer(EntryEvent event, int bytes, long step) {
        if (hasRoom(bytes) || overflow == Overflow.WAIT && awaitRoom(bytes)) {
            waiting.add(new QueuedEvent(event, bytes, step));
            waitingBytes += bytes;
        } else {
            QueuedEvent last = waiting.getLast();
            if (last.event != null) {
                last = new QueuedEvent(null, 0, step);
                waiting.add(last);
            }
            last.lostCount++;
        }
        notifyAll();
    }

    private boolean hasRoom(int bytes) {
        return waiting.isEmpty() || waiting.size() < MAX_EVENTS && waitingBytes + bytes <= MAX_BYTES;
    }

    /** Returns whether there is room. After a timeout, no writer waits until an event has fitted again. */
    private synchronized boolean awaitRoom(int bytes) {
        long deadlineNanos = System.nanoTime() + MAX_WAIT_NANOS;
        boolean isInterrupted = false;
        while (!hasRoom(bytes) && !ended && waiting.getLast().event != null && deadlineNanos - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNanos - System.nanoTime());
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return hasRoom(bytes);
    }

    private void run() {
        try {
            for (QueuedEvent next = take(); next != null; next = take()) {
                tell(next);
            }
        } catch (InterruptedException e) {
            // An interrupt ends this thread.
        }
    }

    /** Waits for the next event; null when the queue has ended. */
    private synchronized @Nullable QueuedEvent take() throws InterruptedException {
        while (waiting.isEmpty() && !ended) {
            ended = nodeHasEnded.getAsBoolean();
            if (!ended) {
                wait(LOOK_MILLIS);
            }
        }
        QueuedEvent next = ended ? null : waiting.remove();
        waitingBytes -= next == null ? 0 : next.bytes;
        notifyAll();
        return next;
    }

    private void logLoss(long count) {
        if (lossLog.count(System.nanoTime()) > 0) {
            LogContext.of(nodeName, () -> LOG.atWarn()
                    .addKeyValue(LogContext.EVENT, "slow-listener")
                    .log("The listener {} could not keep up and missed {} events. This is logged at most once a minute",
                            listener.getClass().getName(), count));
        }
    }

    private void tell(QueuedEvent next) {
        try {
            if (next.event == null) {
                logLoss(next.lostCount);
                listener.onLost(next.lostCount);
            } else {
                listener.onEvent(next.event, next.step);
            }
        } catch (RuntimeException | Error e) {
            LOG.error("A listener threw an exception; it still gets the next event", e);
        }
    }
}
