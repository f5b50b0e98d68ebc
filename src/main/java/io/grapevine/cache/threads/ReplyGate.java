package io.grapevine.cache.threads;

import io.grapevine.driver.NodeDriver;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives each request its {@link RequestWait}, and lets Java programs wait for theirs. A client may send its next
 * request to another node, so the reply to a write leaves only when the peers that are in sync have acknowledged it
 * ({@code cache.syncWrites}). Thread-safe.
 */
public final class ReplyGate {

    /** How often a blocked thread checks that the node still runs. */
    private static final long CHECK_MILLIS = 100;

    private final NodeDriver driver;
    private final boolean syncsWrites;

    /** Not static, because a thread may write to two nodes. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<Boolean> isAwaiting = ThreadLocal.withInitial(() -> false);

    public ReplyGate(NodeDriver driver, boolean syncsWrites) {
        this.driver = driver;
        this.syncsWrites = syncsWrites;
    }

    public RequestWait newWait() {
        return new RequestWait(driver, syncsWrites);
    }

    /** Makes writes of the node itself, for which the reply to the running request does not wait. */
    public void withoutWait(Runnable writes) {
        new RequestWait(driver, false).run(writes);
    }

    /** The value of {@code cache.syncWrites}. */
    public boolean syncsWrites() {
        return syncsWrites;
    }

    /** Makes writes now, and completes on the executor when their reply may leave. */
    public <T extends @Nullable Object> CompletableFuture<T> after(
            Supplier<CompletableFuture<T>> writes, Executor executor) {
        RequestWait wait = newWait();
        CompletableFuture<T> result = wait.call(writes);
        if (!wait.isWaiting()) {
            return result.copy();
        }
        CompletableFuture<Long> delay = new CompletableFuture<>();
        wait.whenAcknowledged(executor, () -> delay.complete(wait.takeDelayNanos()));
        return delay.thenCompose(nanos -> nanos == 0
                ? result
                : result.thenApplyAsync(
                        value -> value, CompletableFuture.delayedExecutor(nanos, TimeUnit.NANOSECONDS, executor)));
    }

    /**
     * Makes writes, and blocks until the peers have them. Of nested calls, only the outermost one blocks. An
     * interrupted thread does not wait. The delay is not added here: {@link BackPressure} blocks after each write.
     */
    public <T extends @Nullable Object> T await(Supplier<T> writes) {
        if (!syncsWrites || isAwaiting()) {
            return writes.get();
        }
        RequestWait wait = newWait();
        isAwaiting.set(true);
        try {
            return wait.call(writes);
        } finally {
            isAwaiting.set(false);
            block(wait);
        }
    }

    /** Whether this thread is inside of {@link #await}. */
    public boolean isAwaiting() {
        return isAwaiting.get();
    }

    private void block(RequestWait wait) {
        if (wait.isAcknowledged()) {
            return;
        }
        BlockingQueue<Runnable> tasks = new LinkedTransferQueue<>();
        wait.whenAcknowledged(tasks::add, () -> {});
        try {
            while (!wait.isAcknowledged() && !driver.hasEnded()) {
                Runnable task = tasks.poll(CHECK_MILLIS, TimeUnit.MILLISECONDS);
                if (task != null) {
                    task.run();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
