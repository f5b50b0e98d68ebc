package io.grapevine.strong.sim;

import io.grapevine.cache.ByteKeyCache;
import io.grapevine.cache.admission.Admission;
import io.grapevine.cache.admission.Policy;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.AbstractScheduledEventExecutor;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.ScheduledFuture;
import io.netty.util.concurrent.Ticker;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A Netty event loop on a simulated thread, whose timers follow the clock of its machine. */
final class SimulatedEventLoop extends AbstractScheduledEventExecutor implements EventLoop {

    private final SimulatedThread thread;
    private final MachineClock clock;
    private final TimedLoop timers;
    private final Ticker ticker = new Ticker() {
        @Override
        public long initialNanoTime() {
            return 0;
        }

        @Override
        public long nanoTime() {
            return clock.elapsedNanos();
        }

        @Override
        public void sleep(long delay, TimeUnit unit) {
            throw new UnsupportedOperationException("an event loop must not sleep");
        }
    };

    private @Nullable Admission admission;

    SimulatedEventLoop(SimulatedThread thread, MachineClock clock) {
        this.thread = thread;
        this.clock = clock;
        this.timers = new TimedLoop(thread, clock, this::runDueTimers);
    }

    /** The admission that all requests of this loop share. */
    Admission admission(ByteKeyCache cache, Policy policy) {
        if (admission == null) {
            admission = cache.router().newAdmission(policy, cache.router().newScheduler());
        }
        return admission;
    }

    SimulatedThread thread() {
        return thread;
    }

    @Override
    public void execute(Runnable task) {
        thread.execute(task);
    }

    @Override
    public boolean inEventLoop(Thread ignored) {
        return thread.isCurrent();
    }

    // ---- timers

    @Override
    public Ticker ticker() {
        return ticker;
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
        return noticed(super.schedule(task, delay, unit));
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
        return noticed(super.scheduleAtFixedRate(task, delay, period, unit));
    }

    /** Makes the loop look at a new timer. Netty keeps the exception of a timer's task in its future, where nobody would see it. */
    private ScheduledFuture<?> noticed(ScheduledFuture<?> timer) {
        timer.addListener(done -> {
            if (!done.isSuccess() && !done.isCancelled()) {
                execute(() -> {
                    throw new IllegalStateException("the task of a timer failed", done.cause());
                });
            }
        });
        // A timer that another thread has set is added by a task, which has to run first.
        execute(timers::wake);
        return timer;
    }

    private long runDueTimers() {
        long nanos = clock.elapsedNanos();
        for (Runnable task = pollScheduledTask(nanos); task != null; task = pollScheduledTask(nanos)) {
            task.run();
        }
        long nextNanos = nextScheduledTaskDeadlineNanos();
        return nextNanos < 0 ? Long.MAX_VALUE : nextNanos - nanos;
    }

    // ---- channels

    @Override
    public ChannelFuture register(Channel channel) {
        return register(new DefaultChannelPromise(channel, this));
    }

    @Override
    public ChannelFuture register(ChannelPromise promise) {
        promise.channel().unsafe().register(this, promise);
        return promise;
    }

    @Deprecated
    @Override
    public ChannelFuture register(Channel channel, ChannelPromise promise) {
        return register(promise);
    }

    @Override
    public EventLoopGroup parent() {
        return this;
    }

    @Override
    public EventLoop next() {
        return this;
    }

    // ---- the loop ends with its process

    @Override
    public boolean isShuttingDown() {
        return false;
    }

    @Override
    public boolean isShutdown() {
        return false;
    }

    @Override
    public boolean isTerminated() {
        return false;
    }

    @Override
    public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Future<?> terminationFuture() {
        throw new UnsupportedOperationException();
    }

    @Deprecated
    @Override
    public void shutdown() {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }
}
