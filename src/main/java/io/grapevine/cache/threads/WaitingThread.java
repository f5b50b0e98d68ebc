package io.grapevine.cache.threads;

import com.google.common.base.Throwables;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/** Lets a thread that waits for a result run the steps towards it. That saves a thread switch, and a program's functions run on the thread that passed them. */
public final class WaitingThread implements Executor {

    private final BlockingQueue<Runnable> steps = new LinkedBlockingQueue<>();

    @Override
    public void execute(Runnable step) {
        steps.add(step);
    }

    /**
     * Runs steps until there is a result, and throws its failure. An interrupt does not end the wait, because the caller would not learn whether its write was made.
     *
     * @param result completed by a step of this executor, within a bounded time
     */
    public <T extends @Nullable Object> T await(CompletableFuture<T> result) {
        return await(result, () -> {});
    }

    /**
     * As {@link #await(CompletableFuture)}, for a result that may never come by itself.
     *
     * @param onInterrupt makes it come soon
     */
    public <T extends @Nullable Object> T await(CompletableFuture<T> result, Runnable onInterrupt) {
        boolean isInterrupted = false;
        while (!result.isDone()) {
            try {
                steps.take().run();
            } catch (InterruptedException e) {
                isInterrupted = true;
                onInterrupt.run();
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        try {
            return result.join();
        } catch (CompletionException e) {
            Throwables.throwIfUnchecked(Objects.requireNonNullElse(e.getCause(), e));
            throw e;
        }
    }
}
