package io.grapevine.cache;

import io.grapevine.driver.NodeDriver;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The events that wait for one listener, and the thread that calls it. */
final class ListenerQueue {

    /** Above either limit events are dropped. An event keeps its values in memory, so their bytes count as well. */
    static final int MAX_EVENTS = 65_536;

    static final long MAX_BYTES = 16 << 20;

    /** How often to look whether the node has stopped. */
    private static final long LOOK_MILLIS = 1_000;

    private static final Logger LOG = LoggerFactory.getLogger(ListenerQueue.class);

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
    private final Thread thread;
    private final ArrayDeque<QueuedEvent> waiting = new ArrayDeque<>();
    private long waitingBytes;
    private boolean ended;

    ListenerQueue(EntryListener listener, NodeDriver driver, boolean ofAllDatabases) {
        this.listener = listener;
        this.ofAllDatabases = ofAllDatabases;
        this.nodeHasEnded = driver::hasEnded;
        this.thread = new Thread(this::run, driver.name() + "-listener");
        thread.setDaemon(true);
    }

    boolean ofAllDatabases() {
        return ofAllDatabases;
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
        if (waiting.isEmpty() || waiting.size() < MAX_EVENTS && waitingBytes + bytes <= MAX_BYTES) {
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
        return next;
    }

    private void tell(QueuedEvent next) {
        try {
            if (next.event == null) {
                listener.onLost(next.lostCount);
            } else {
                listener.onEvent(next.event, next.step);
            }
        } catch (RuntimeException | Error e) {
            LOG.error("A listener threw an exception; it still gets the next event", e);
        }
    }
}
