package io.grapevine.http;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class LoopLagTest {

    private static final long MILLI = 1_000_000;

    private final LoopLag lag = new LoopLag(7 * MILLI);

    @Test
    void aTickInTimeOrEarlyIsNotLate() {
        assertThat(lag.onTick(1_007 * MILLI)).isZero();
        assertThat(lag.onTick(2_006 * MILLI)).isZero();
    }

    @Test
    void reportsAStallOnceThoughMissedTicksFollow() {
        assertThat(lag.onTick(3_507 * MILLI)).isEqualTo(2_500 * MILLI);
        assertThat(lag.onTick(3_507 * MILLI)).isZero();
        assertThat(lag.onTick(3_508 * MILLI)).isZero();
    }
}
