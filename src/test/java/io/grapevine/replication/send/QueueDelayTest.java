package io.grapevine.replication.send;

import static io.grapevine.replication.Side.MILLI;
import static io.grapevine.replication.Side.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import org.junit.jupiter.api.Test;

final class QueueDelayTest {

    private final QueueDelay delay = new QueueDelay();

    /** All 100 ms, many changes are written at once. They wait for an acknowledgement, and then for their own. */
    @Test
    void burstsAreNoQueueWhereAnswersTakeTenMilliseconds() {
        for (int burst = 0; burst < 50; burst++) {
            long writtenNanos = NOW.nanos() + burst * 100L * MILLI;
            for (int answer = 10; answer <= 20; answer++) {
                Now now = new Now(writtenNanos + answer * MILLI, 0);
                delay.onArrival(now, 40, writtenNanos, now.nanos() - 10 * MILLI, false);
                assertThat(delay.nanos(now, 400)).isZero();
            }
        }
    }

    @Test
    void aChangeTakesAsLongAsAllBeforeIt() {
        Now now = NOW;
        delay.onArrival(now, 1, now.nanos() - MILLI, now.nanos() - MILLI, false);
        for (int i = 0; i < 100; i++) {
            now = now.plusNanos(MILLI);
            delay.onArrival(now, 10, now.nanos() - 30 * MILLI, now.nanos() - MILLI, false);
        }
        assertThat(delay.nanos(now, 500)).isBetween(49 * MILLI, 51 * MILLI);
        assertThat(delay.nanos(now.plusNanos(60 * MILLI), 500)).as("nothing was acknowledged lately").isZero();
    }
}
