package io.grapevine.redis.command;

import io.grapevine.base.LogThrottle;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;

/** Counts what happens on the Redis port of a node. Thread-safe. */
public final class RedisCounters {

    private final AtomicInteger connections = new AtomicInteger();
    private final LongAdder accepted = new LongAdder();
    private final LongAdder refused = new LongAdder();
    private final LongAdder commands = new LongAdder();
    private final LongAdder errors = new LongAdder();
    private final LongAdder slowSubscribers = new LongAdder();
    private final LogThrottle slowSubscriberLog = new LogThrottle(TimeUnit.SECONDS.toNanos(1));
    private final List<LoopCounts> loops = new CopyOnWriteArrayList<>();
    private final RedisTraffic traffic = new RedisTraffic();

    /** The latencies of commands, the slow log, and the monitors. */
    public RedisTraffic traffic() {
        return traffic;
    }

    /** Clients that are connected. */
    public int connections() {
        return connections.get();
    }

    /** Connections accepted, also those that were refused afterwards. */
    public long accepted() {
        return accepted.sum();
    }

    /** Connections closed at once, because there were too many. */
    public long refused() {
        return refused.sum();
    }

    /** Clients that were disconnected because they could not keep up with messages, keyspace events or invalidations. */
    public long slowSubscribers() {
        return slowSubscribers.sum();
    }

    /** Commands received. */
    public long commands() {
        return commands.sum();
    }

    /** Commands answered with an error. */
    public long errors() {
        return errors.sum();
    }

    /** Reads of commands that found their key. */
    public long hits() {
        return sum(LoopCounts::hits);
    }

    /** Reads of commands whose key was not there. */
    public long misses() {
        return sum(LoopCounts::misses);
    }

    /** Adds another event loop. */
    public void add(LoopCounts counts) {
        loops.add(counts);
    }

    public long sum(ToLongFunction<LoopCounts> count) {
        return loops.stream().mapToLong(count).sum();
    }

    /** Returns false if there are too many connections. */
    public boolean onAccepted(int most) {
        accepted.increment();
        if (connections.incrementAndGet() <= most) {
            return true;
        }
        connections.decrementAndGet();
        refused.increment();
        return false;
    }

    public void onClosed() {
        connections.decrementAndGet();
    }

    public void onCommands(int count) {
        commands.add(count);
    }

    /** Returns how many such clients to report in the log now; 0 if a line was logged just before. */
    synchronized long onSlowSubscriber() {
        slowSubscribers.increment();
        return slowSubscriberLog.count(System.nanoTime());
    }

    void onError() {
        errors.increment();
    }
}
