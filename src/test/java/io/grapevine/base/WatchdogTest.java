package io.grapevine.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class WatchdogTest {

    private static final long SECOND = 1_000_000_000L;

    @Test
    void ticksCountOnlyWhileTheNodeRuns() {
        Watchdog watchdog = new Watchdog();
        for (int tick = 0; tick < 60; tick++) {
            watchdog.onTick(60 * SECOND + tick);
        }
        assertThat(watchdog.isStalled()).as("after a pause").isFalse();
        for (int tick = 1; tick <= Watchdog.STALL_SECONDS; tick++) {
            watchdog.onTick((60 + tick) * SECOND);
        }
        assertThat(watchdog.isStalled()).isTrue();
    }
}
