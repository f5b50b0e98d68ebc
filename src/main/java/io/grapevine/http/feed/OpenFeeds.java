package io.grapevine.http.feed;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** The clients that follow changes over an HTTP port, on all its event loops: their number, and their end when the node stops. Thread-safe. */
public final class OpenFeeds {

    /** How many clients can follow changes at the same time. */
    public static final int MAX_READERS = 1_000;

    private final AtomicInteger readers = new AtomicInteger();
    private final LongAdder sent = new LongAdder();
    private final LongAdder cut = new LongAdder();
    private final List<Runnable> feeds = new CopyOnWriteArrayList<>();
    private volatile boolean ending;

    public OpenFeeds() {}

    /** How many clients follow changes. */
    public int readers() {
        return readers.get();
    }

    /** How many changes, and entries of lists, were sent to all clients together. */
    public long sent() {
        return sent.sum();
    }

    /** How many clients were cut because they read too slowly. */
    public long cut() {
        return cut.sum();
    }

    // ---- for the event loops

    /** Counts one more client. Returns false if there are too many, or the node is stopping. */
    public boolean tryOpen() {
        if (ending) {
            return false;
        }
        boolean hasRoom = readers.incrementAndGet() <= MAX_READERS;
        if (!hasRoom) {
            readers.decrementAndGet();
        }
        return hasRoom;
    }

    boolean isEnding() {
        return ending;
    }

    void onClosed() {
        readers.decrementAndGet();
    }

    void onSent(int changes) {
        sent.add(changes);
    }

    void onCut() {
        cut.increment();
    }

    /** @param end ends the feeds of one event loop; may be called on any thread */
    public void add(Runnable end) {
        feeds.add(end);
        if (ending) {
            // The node began to stop while this feed began. Perhaps nobody else has seen it.
            end.run();
        }
    }

    void remove(Runnable end) {
        feeds.remove(end);
    }

    /** Ends all feeds, and refuses others. */
    public void end() {
        ending = true;
        feeds.forEach(Runnable::run);
    }
}
