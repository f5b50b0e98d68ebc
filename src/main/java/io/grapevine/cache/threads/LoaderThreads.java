package io.grapevine.cache.threads;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The threads on which loaders run that block. They are apart from those that complete futures, which must not stand still.
 *
 * <p>A loader may read a value that another loader has to load first. Those run on threads of the next level: if all threads of one level wait for such values, there
 * is still somebody to load them.
 */
public final class LoaderThreads {

    /** How many loaders run at a time on each level of this process. Others wait, and their time runs meanwhile. */
    public static final int MAX_THREADS = 64;

    /** How many loaders may go on though their time is over, before others have to wait for them. */
    private static final int MAX_OVERDUE = 1_000;

    /** Past this, loads fail at once. */
    private static final int MAX_WAITING = 10_000;

    /** Loaders that wait for each other in longer chains share the last level. */
    private static final int LEVELS = 4;

    private static final Logger LOG = LoggerFactory.getLogger("io.grapevine.cache.LoaderThreads");
    private static final AtomicInteger STARTED = new AtomicInteger();
    private static final List<ThreadPoolExecutor> POOLS = IntStream.range(0, LEVELS).mapToObj(LoaderThreads::pool).toList();
    /** How many loaders of each level go on though their time is over. */
    private static final int[] OVERDUE = new int[LEVELS];

    private static final class LoaderThread extends Thread {
        private final int level;

        LoaderThread(Runnable work, int level) {
            super(work, "grapevine-loader-" + STARTED.incrementAndGet());
            this.level = level;
            setDaemon(true);
        }
    }

    /** The result of a loader. Cancelling it interrupts the loader. */
    private static final class Result<T extends @Nullable Object> extends CompletableFuture<T> {

        /** Runs once, on whichever level takes it first. */
        private final FutureTask<?> task;
        /** Null while the loader does not run. */
        private @Nullable LoaderThread thread;
        private boolean isOverdue;

        Result(Callable<T> loader) {
            this.task = new FutureTask<@Nullable Void>(() -> {
                begin();
                try {
                    complete(loader.call());
                } catch (Throwable e) {
                    completeExceptionally(e);
                } finally {
                    end();
                }
            }, null);
        }

        private synchronized void begin() {
            thread = (LoaderThread) Thread.currentThread();
        }

        private synchronized void end() {
            if (thread != null && isOverdue) {
                addOverdue(thread.level, -1);
            }
            thread = null;
        }

        @Override
        public boolean cancel(boolean mayInterrupt) {
            boolean cancelled = super.cancel(mayInterrupt);
            if (cancelled) {
                replaceThread();
                task.cancel(true);
            }
            return cancelled;
        }

        private synchronized void replaceThread() {
            if (thread != null) {
                isOverdue = true;
                addOverdue(thread.level, 1);
            }
        }
    }

    private LoaderThreads() {}

    private static ThreadPoolExecutor pool(int level) {
        ThreadPoolExecutor pool = new ThreadPoolExecutor(MAX_THREADS, MAX_THREADS, 10, TimeUnit.SECONDS, new LinkedBlockingQueue<>(MAX_WAITING),
                work -> new LoaderThread(work, level), (work, full) -> {
                    throw new RejectedExecutionException(MAX_THREADS + " loaders are running, and " + MAX_WAITING + " wait for them; allowed: no more than that");
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    /** Each loader that does not heed its interrupt gets another thread beside it. Otherwise one server that does not answer would stop the loaders of all caches. */
    private static synchronized void addOverdue(int level, int change) {
        OVERDUE[level] += change;
        int threads = MAX_THREADS + Math.min(OVERDUE[level], MAX_OVERDUE);
        ThreadPoolExecutor pool = POOLS.get(level);
        pool.setMaximumPoolSize(Math.max(threads, pool.getCorePoolSize()));
        pool.setCorePoolSize(threads);
        pool.setMaximumPoolSize(threads);
        if (change > 0 && OVERDUE[level] % MAX_THREADS == 0) {
            LOG.warn("{} loaders are still running after their timeout and an interrupt; give the calls in your loader a timeout of their own", OVERDUE[level]);
        }
    }

    /**
     * Calls a loader with the context class loader of the thread that gave it to the cache. Which thread asks for a value, or whose turn it is, must not decide
     * which classes the loader finds.
     */
    public static <T extends @Nullable Object> T with(@Nullable ClassLoader program, Callable<T> loader) throws Exception {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(program);
        try {
            return loader.call();
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** Runs a loader. */
    public static <T extends @Nullable Object> CompletableFuture<T> run(Callable<T> loader) {
        Result<T> result = new Result<>(loader);
        POOLS.get(0).execute(result.task);
        return result;
    }

    /** The level of a value that the current thread asks for: 0, unless the thread is a loader itself. */
    public static int level() {
        return Thread.currentThread() instanceof LoaderThread loader ? Math.min(loader.level + 1, LEVELS - 1) : 0;
    }

    /** Somebody who asked on this level waits for a result. One that {@link #run} did not give needs no thread. */
    public static void raise(CompletableFuture<?> result, int level) {
        if (level > 0 && result instanceof Result<?> loading) {
            try {
                POOLS.get(level).execute(loading.task);
            } catch (RejectedExecutionException e) {
                // It still waits on its former level.
            }
        }
    }
}
