package io.grapevine.cache.threads;

import io.grapevine.driver.NodeDriver;
import io.grapevine.replication.SyncWait;
import io.netty.util.concurrent.EventExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a reply waits for the peers. A client may send its next request to another node, so the reply to a
 * write leaves only when the peers that are in sync have acknowledged it ({@code cache.syncWrites}), and then after the
 * delay that slows writers down while the peers cannot keep up.
 *
 * <p>Handlers take no part in that. The driver records what each thread writes, and whoever has called the handler
 * asks here: HTTP and Redis ask their {@link Loop}, and programs use {@link #await} or {@link #after}. Thread-safe.
 */
public final class ReplyGate {

    /** How often a blocked thread checks that the node still runs. */
    private static final long CHECK_NANOS = 100_000_000;
    /** Longer than the longest {@linkplain NodeDriver#writeDelayNanos delay} of a reply. */
    private static final long MARK_NANOS = 300_000_000;

    private final NodeDriver driver;
    private final boolean syncsWrites;
    /** What the outermost {@link #await} of a thread waits for. Not static, because it may write to two nodes. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Deque<SyncWait>> awaited = new ThreadLocal<>();

    public ReplyGate(NodeDriver driver, boolean syncsWrites) {
        this.driver = driver;
        this.syncsWrites = syncsWrites;
    }

    /** The gate for the clients of one event loop. */
    public Loop on(EventExecutor eventLoop) {
        return new Loop(eventLoop);
    }

    /** Makes writes now, and completes on the executor when their reply may leave. */
    public <T extends @Nullable Object> CompletableFuture<T> after(
            Supplier<CompletableFuture<T>> writes, Executor executor) {
        List<CompletableFuture<T>> result = new ArrayList<>(1);
        SyncWait wait = driver.syncWait(() -> result.add(writes.get()));
        CompletableFuture<@Nullable Void> synced = new CompletableFuture<>();
        if (!syncsWrites || !wait.whenDone(() -> executor.execute(() -> synced.complete(null)))) {
            synced.complete(null);
        }
        return synced.thenCompose(done -> result.get(0)).thenCompose(value -> {
            long delayNanos = driver.writeDelayNanos();
            return delayNanos == 0
                    ? CompletableFuture.completedFuture(value)
                    : CompletableFuture.supplyAsync(
                            () -> value, CompletableFuture.delayedExecutor(delayNanos, TimeUnit.NANOSECONDS, executor));
        });
    }

    /**
     * Makes writes, and blocks until the peers have them. Of nested calls, only the outermost one blocks. An
     * interrupted thread does not wait. The delay is not added here: {@link BackPressure} blocks after each write.
     */
    public <T extends @Nullable Object> T await(Supplier<T> writes) {
        Deque<SyncWait> outer = awaited.get();
        if (!syncsWrites) {
            return writes.get();
        } else if (outer != null) {
            return record(writes, outer);
        }
        Deque<SyncWait> waits = new ArrayDeque<>();
        List<T> result = new ArrayList<>(1);
        awaited.set(waits);
        try {
            driver.syncWait(() -> result.add(record(writes, waits)));
        } finally {
            awaited.remove();
            waits.forEach(this::block);
        }
        return result.get(0);
    }

    /** Whether this thread is inside of {@link #await}. */
    public boolean isAwaiting() {
        return awaited.get() != null;
    }

    /** Each nested call gets its own wait, because a peer counts as late from the first write of a wait on. */
    private <T extends @Nullable Object> T record(Supplier<T> writes, Deque<SyncWait> waits) {
        try {
            return writes.get();
        } finally {
            while (!waits.isEmpty() && waits.element().isDone()) {
                waits.remove();
            }
            SyncWait last = driver.takeSyncWait();
            if (last != null) {
                waits.add(last);
            }
        }
    }

    private void block(SyncWait wait) {
        Thread thread = Thread.currentThread();
        wait.whenDone(() -> LockSupport.unpark(thread));
        while (!wait.isDone() && !driver.hasEnded() && !thread.isInterrupted()) {
            LockSupport.parkNanos(this, CHECK_NANOS);
        }
    }

    /** Holds back the replies of one event loop. Used only on that event loop. */
    public final class Loop {

        private final EventExecutor eventLoop;
        /** What the latest writes wait for, and the tasks that run after it. */
        private @Nullable SyncWait wait;

        private List<Runnable> held = new ArrayList<>();

        private Loop(EventExecutor eventLoop) {
            this.eventLoop = eventLoop;
            // The driver records waits for a thread from this call on.
            if (syncsWrites && eventLoop.inEventLoop()) {
                driver.takeSyncWait();
            } else if (syncsWrites) {
                eventLoop.execute(() -> driver.takeSyncWait());
            }
        }

        /** The value of {@code cache.syncWrites}. */
        public boolean syncsWrites() {
            return syncsWrites;
        }

        /** Whether this event loop has written since it last asked, or held a reply. Asked after a handler has run. */
        public boolean takeWritten() {
            return driver.takeWritten();
        }

        /**
         * Holds back the reply to a write.
         *
         * @return false if the reply may leave now. Otherwise {@code release} runs later, on the event loop
         */
        public boolean hold(Runnable release) {
            driver.takeWritten();
            SyncWait written = syncsWrites ? driver.takeSyncWait() : null;
            if (written != null) {
                List<Runnable> group = new ArrayList<>();
                held = group;
                wait = written;
                written.whenDone(() -> eventLoop.execute(() -> release(written, group)));
            }
            boolean isHeld = join(() -> {
                if (!delay(release)) {
                    release.run();
                }
            });
            if (!isHeld && wait != null) {
                markIfUnconfirmed(wait);
                wait = null;
            }
            return isHeld || delay(release);
        }

        /** As {@link #hold}, for a write that enough members are known to have. */
        public boolean delay(Runnable release) {
            long delayNanos = driver.writeDelayNanos();
            if (delayNanos > 0) {
                eventLoop.schedule(release, delayNanos, TimeUnit.NANOSECONDS);
            }
            return delayNanos > 0;
        }

        /**
         * Runs a task after the replies that wait for the peers. Writes that queue there travel together, so one
         * acknowledgement of each peer serves many clients (group commit).
         *
         * @return false if no reply waits, and then the task does not run
         */
        public boolean join(Runnable task) {
            return wait != null && !wait.isDone() && held.add(task);
        }

        private void release(SyncWait written, List<Runnable> group) {
            markIfUnconfirmed(written);
            if (wait == written) {
                wait = null;
            }
            runAll(group);
        }

        /** The mark ends by a task on this event loop, which runs after the replies, however late they are. */
        private void markIfUnconfirmed(SyncWait written) {
            if (written.isUnconfirmed()) {
                eventLoop.schedule(driver.staleness().markWrites(), MARK_NANOS, TimeUnit.NANOSECONDS);
            }
        }

        /** If one task fails, the others still run. */
        private static void runAll(List<Runnable> tasks) {
            for (int i = 0; i < tasks.size(); i++) {
                try {
                    tasks.get(i).run();
                } catch (RuntimeException | Error e) {
                    runAll(tasks.subList(i + 1, tasks.size()));
                    throw e;
                }
            }
        }
    }
}
