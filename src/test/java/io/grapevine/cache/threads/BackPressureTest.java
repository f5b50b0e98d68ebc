package io.grapevine.cache.threads;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class BackPressureTest {

    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

    @Test
    void aThreadGoesOnWhenThePeersHaveCaughtUp() {
        AtomicInteger checks = new AtomicInteger();
        BackPressure.await(() -> checks.incrementAndGet() < 3 ? HOUR_NANOS : 0);
        assertThat(checks).hasValue(3);
    }

    @Test
    void aThreadWaitsForTheFirstDelayWhileThePeersStayBehind() {
        long delayNanos = TimeUnit.MILLISECONDS.toNanos(35);
        AtomicInteger checks = new AtomicInteger();
        long beganNanos = System.nanoTime();
        BackPressure.await(() -> checks.incrementAndGet() == 1 ? delayNanos : HOUR_NANOS);
        assertThat(System.nanoTime() - beganNanos).isGreaterThanOrEqualTo(delayNanos);
    }

    @Test
    void anInterruptedThreadDoesNotWait() {
        Thread.currentThread().interrupt();
        BackPressure.await(() -> HOUR_NANOS);
        assertThat(Thread.interrupted()).isTrue();
    }
}
