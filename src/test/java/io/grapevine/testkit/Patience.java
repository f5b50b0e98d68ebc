package io.grapevine.testkit;

import static org.awaitility.Awaitility.await;
import static org.awaitility.pollinterval.IterativePollInterval.iterative;

import java.time.Duration;
import org.awaitility.core.ConditionFactory;

/**
 * How long a test waits for something that has to happen. It only ends a test that would wait forever, so that no test fails because the
 * machine is busy. How soon something happens is tested in the simulator. {@code -Dgrapevine.patience.seconds=20} gives up earlier.
 */
public final class Patience {

    public static final Duration TIME = Duration.ofSeconds(Long.getLong("grapevine.patience.seconds", 300));
    public static final long SECONDS = TIME.toSeconds();
    public static final int MILLIS = (int) TIME.toMillis();

    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(5);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(150);

    private Patience() {}

    /** Waits for something that mostly takes milliseconds. Looks less and less often, because others need the processor. */
    public static ConditionFactory soon() {
        return await().atMost(TIME).pollDelay(Duration.ZERO).pollInterval(iterative(Patience::longer, SHORTEST_PAUSE));
    }

    /**
     * Runs steps whose assertions hold only if they take less than some time, such as a read of the seconds that a TTL has left. A failure within that time
     * fails the test. After a slower failure, the steps run again.
     */
    public static void repeatIfStalled(long limitMillis, Runnable steps) {
        long firstNanos = System.nanoTime();
        while (true) {
            long beganNanos = System.nanoTime();
            try {
                steps.run();
                return;
            } catch (AssertionError e) {
                long endedNanos = System.nanoTime();
                if (endedNanos - beganNanos < Duration.ofMillis(limitMillis).toNanos() || endedNanos - firstNanos > TIME.toNanos()) {
                    throw e;
                }
            }
        }
    }

    private static Duration longer(Duration pause) {
        Duration twice = pause.multipliedBy(2);
        return twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
    }
}
