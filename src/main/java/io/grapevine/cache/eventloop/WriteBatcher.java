package io.grapevine.cache.eventloop;

import io.grapevine.base.CacheFullException;
import io.grapevine.base.RefusedAttemptException;
import io.grapevine.cache.BatchedWrite;
import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.threads.RequestWait;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Collects the short writes of all connections of one event loop, and executes them together: at the end of the loop
 * iteration, or as soon as there are {@link ByteKeyCache#BATCH_SIZE}. So they take the node's lock once, and share
 * datagrams and one wait for the peers. Used only on that event loop.
 *
 * @param <W> the writes of one network interface
 */
public final class WriteBatcher<W extends BatchedWrite> {

    /** Values that wait here are in no memory budget, so a batch is also full with this many bytes. */
    private static final int MAX_QUEUED_BYTES = 512 << 10;

    private final ByteKeyCache cache;
    private final Consumer<Throwable> onFailure;
    private List<Connection<W>> connections = new ArrayList<>();
    /** These two are used for one batch after the other. */
    private final List<W> together = new ArrayList<>(2 * ByteKeyCache.BATCH_SIZE);
    private long[] hashes = {};
    private int writeCount;
    private int queuedBytes;
    private boolean endIsDue;
    private boolean timesNextBatch;
    private long nanosPerWrite;

    /**
     * @param writes the writes of the connection that are not executed yet
     * @param owner the wait of their requests
     * @param answer sends the responses
     */
    private record Connection<W>(Collection<? extends W> writes, RequestWait owner, Runnable answer) {}

    /** @param onFailure hears why writes have no result, or no answer */
    public WriteBatcher(ByteKeyCache cache, Consumer<Throwable> onFailure) {
        this.cache = cache;
        this.onFailure = onFailure;
    }

    /**
     * Schedules a connection's writes.
     *
     * @param loop the event loop
     * @param writes the live queue of the connection, which may execute some of them earlier and add others
     */
    public void add(Executor loop, Collection<? extends W> writes, RequestWait owner, Runnable answer) {
        connections.add(new Connection<>(writes, owner, answer));
        writeCount += writes.size();
        for (W write : writes) {
            byte[] packed = write.packed();
            queuedBytes += packed == null ? 0 : packed.length;
        }
        if (writeCount >= ByteKeyCache.BATCH_SIZE || queuedBytes >= MAX_QUEUED_BYTES) {
            execute();
        } else {
            executeAtEnd(loop);
        }
    }

    /** As {@link #add}, for a request handler, inside of which no other request may be answered. */
    public void addLater(Executor loop, W write, RequestWait owner, Runnable answer) {
        connections.add(new Connection<>(List.of(write), owner, answer));
        if (++writeCount == ByteKeyCache.BATCH_SIZE) {
            loop.execute(this::executeIfAny);
        } else {
            executeAtEnd(loop);
        }
    }

    private void executeAtEnd(Executor loop) {
        if (!endIsDue) {
            endIsDue = true;
            loop.execute(this::executeDue);
        }
    }

    private void executeDue() {
        endIsDue = false;
        executeIfAny();
    }

    private void executeIfAny() {
        if (!connections.isEmpty()) {
            execute();
        }
    }

    /** Executes writes together, in their order. If one fails, it and those after it have no result. */
    public void execute(Collection<? extends W> writes, RequestWait owner) {
        if (hashes.length != writes.size()) {
            hashes = new long[writes.size()];
        }
        long beganNanos = timesNextBatch ? System.nanoTime() : 0;
        try {
            owner.run(() -> cache.batches().executeAll(writes, hashes));
        } catch (CacheFullException | RefusedAttemptException e) {
            // That is no failure of the node. The writes without a result are repeated one by one, and each gets its own refusal.
        } catch (RuntimeException | Error e) {
            onFailure.accept(e);
        }
        if (timesNextBatch && !writes.isEmpty()) {
            timesNextBatch = false;
            nanosPerWrite = (System.nanoTime() - beganNanos) / writes.size();
        }
    }

    /** Asks for the duration of the next batch. */
    public void timeNextBatch() {
        timesNextBatch = true;
    }

    /** The share of each write in the duration of the last batch that was timed. */
    public long nanosPerWrite() {
        return nanosPerWrite;
    }

    private void execute() {
        List<Connection<W>> ready = connections;
        connections = new ArrayList<>();
        writeCount = 0;
        queuedBytes = 0;
        RequestWait batch = cache.router().gate().newWait();
        try {
            for (Connection<W> connection : ready) {
                if (together.size() >= ByteKeyCache.BATCH_SIZE) {
                    // Other threads get the lock in between.
                    execute(together, batch);
                    together.clear();
                }
                for (W write : connection.writes()) {
                    together.add(write);
                }
            }
            execute(together, batch);
        } finally {
            // Also if not even the failure could be reported: the next batch must not execute them again.
            together.clear();
            for (Connection<W> connection : ready) {
                if (!connection.writes().isEmpty()) {
                    connection.owner().share(batch);
                }
            }
            ready.forEach(this::answer);
        }
    }

    private void answer(Connection<W> connection) {
        try {
            connection.answer().run();
        } catch (RuntimeException | Error e) {
            // The others wait for their answers, too.
            onFailure.accept(e);
        }
    }
}
