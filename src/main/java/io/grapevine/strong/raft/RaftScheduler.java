package io.grapevine.strong.raft;

import io.grapevine.strong.wire.AwakeClock;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.task.FlushTask;
import io.microraft.impl.task.LeaderElectionTimeoutTask;
import io.microraft.impl.task.PreVoteTimeoutTask;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.PriorityQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * The executor and the clock of MicroRaft. Its tasks run on the caller's thread, under the node's lock.
 *
 * <p>MicroRaft configures heartbeats in whole seconds, so this clock runs ten times as fast as the {@link AwakeClock}. It runs slower where round trips are
 * long. It never runs faster, which the leader's read lease relies on.
 */
final class RaftScheduler extends Clock implements RaftNodeExecutor {

    /** The shortest real time that a second of this clock takes. */
    static final long SECOND_NANOS = 100_000_000L;
    /** The time between two pre-votes, in milliseconds of this clock. Each gets up to as much again at random, so that two candidates do not collide twice. */
    static final int ELECTION_TIMEOUT_MILLIS = 1_200;


    private record Timer(long dueMicros, long order, Runnable task) {}

    private final AwakeClock awake;
    private final RandomGenerator random;
    private final Consumer<Runnable> runner;
    private final Deque<Runnable> ready = new ArrayDeque<>();
    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::dueMicros).thenComparingLong(Timer::order));
    /** MicroRaft takes the time 0 for a heartbeat that is long past. */
    private long micros = TimeUnit.HOURS.toMicros(1);
    private long advancedNanos;
    private long secondNanos = SECOND_NANOS;
    private long timerCount;
    private boolean isRunning;

    RaftScheduler(AwakeClock awake, RandomGenerator random, Consumer<Runnable> runner) {
        this.awake = awake;
        this.random = random;
        this.runner = runner;
        this.advancedNanos = awake.nanos();
    }

    /** Sets the longest round trip between the voters, so that a heartbeat period is at least as long. */
    void setRoundTrip(long nanos) {
        secondNanos = Math.max(SECOND_NANOS, nanos);
    }

    /** The real time that a second of this clock takes. */
    long secondNanos() {
        return secondNanos;
    }

    /** Runs the tasks that are ready, and those that they add. Does nothing if a task calls it. */
    void runReady() {
        if (isRunning) {
            return;
        }
        micros += (awake.nanos() - advancedNanos) * 1_000_000 / secondNanos;
        advancedNanos = awake.nanos();
        isRunning = true;
        try {
            for (Runnable task = ready.poll(); task != null; task = ready.poll()) {
                runner.accept(task);
            }
        } finally {
            isRunning = false;
        }
    }

    /** As {@link #runReady}, and then the timers that are due. */
    void runDue() {
        runReady();
        while (!timers.isEmpty() && timers.element().dueMicros <= micros) {
            ready.add(timers.remove().task);
            runReady();
        }
    }

    /** The real time until the next timer is due, rounded up. */
    long nanosUntilDue() {
        return timers.isEmpty() ? Long.MAX_VALUE : (timers.element().dueMicros - micros + 1) * secondNanos / 1_000_000;
    }

    @Override
    public void execute(Runnable task) {
        ready.add(task);
    }

    @Override
    public void submit(Runnable task) {
        // That task would count the leader's own log as durable. RaftQuorum does so when it is.
        if (!(task instanceof FlushTask)) {
            ready.add(task);
        }
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        if (task instanceof LeaderElectionTimeoutTask) {
            // That task would begin the next term without a pre-vote. RaftElections ends a candidacy instead.
            return;
        }
        long delayMicros = unit.toMicros(delay) + (task instanceof PreVoteTimeoutTask ? random.nextInt(1_000 * ELECTION_TIMEOUT_MILLIS) : 0);
        timers.add(new Timer(micros + delayMicros, timerCount++, task));
    }

    @Override
    public long millis() {
        return micros / 1_000;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        return this;
    }
}
