package io.grapevine.driver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SleepLimitTest {

    private static final long MS = 1_000_000L;
    private static final long START = Long.MAX_VALUE - 5 * MS;

    private long nanos = START;
    private final SleepLimit limit = new SleepLimit(nanos);

    @Test
    void frequentSendsKeepSleepsBelowTheShortestTimeout() {
        send(1);
        send(1);
        assertThat(sleepMillis(100)).isEqualTo(10);
        assertThat(sleepMillis(3)).as("an earlier deadline still counts").isEqualTo(3);
        nanos += 10 * MS;
        assertThat(sleepMillis(100)).as("after the load has ended").isEqualTo(100);
    }

    @Test
    void rareSendsCauseNoExtraWakeups() {
        assertThat(sleepMillis(100)).isEqualTo(100);
        send(1);
        assertThat(sleepMillis(100)).isEqualTo(100);
        send(20);
        assertThat(sleepMillis(100)).isEqualTo(100);
    }

    private void send(long afterMillis) {
        nanos += afterMillis * MS;
        limit.onSend(nanos);
    }

    private long sleepMillis(long dueMillis) {
        return (limit.wakeupNanos(nanos, nanos + dueMillis * MS) - nanos) / MS;
    }
}
