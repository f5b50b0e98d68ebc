package io.grapevine.redis.server;

import io.grapevine.redis.command.Command;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Limits how long the slow commands of one transaction hold the node's lock. The limit on the number of commands is enough for quick ones, which are never
 * refused, however busy or cold the machine is. But one command on a large collection can take as long as 100,000 quick ones.
 */
final class TransactionTime {

    static final long MAX_SLOW_MILLIS = 1_500;
    /** What a quick command may take, even before the JVM has compiled it. */
    private static final long QUICK_NANOS = TimeUnit.MICROSECONDS.toNanos(250);
    /** Commands count as slow if all of their name together have taken so much longer than quick ones. */
    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(MAX_SLOW_MILLIS / 5);
    /** Processor time is slow to read, so it is measured only in transactions that have taken this long. */
    private static final long UNMEASURED_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final long startNanos = System.nanoTime();
    private final Map<String, Long> excessByName = new HashMap<>();
    private long excessNanos;
    /** The processor time after the last command; 0 while it is not measured. */
    private long cpuNanos;

    /** Whether this command must not run, because it is slow and the time is used up. */
    boolean refuses(Command command) {
        return excessNanos > TimeUnit.MILLISECONDS.toNanos(MAX_SLOW_MILLIS) && excessByName.getOrDefault(command.name(), 0L) > SLOW_NANOS;
    }

    /** Called after each command. */
    void onRun(Command command) {
        if (cpuNanos == 0 && System.nanoTime() - startNanos < UNMEASURED_NANOS) {
            return;
        }
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long now = threads.isCurrentThreadCpuTimeSupported() ? threads.getCurrentThreadCpuTime() : 0;
        long excess = cpuNanos == 0 ? 0 : now - cpuNanos - QUICK_NANOS;
        cpuNanos = now;
        if (excess > 0) {
            excessNanos += excess;
            excessByName.merge(command.name(), excess, Long::sum);
        }
    }
}
