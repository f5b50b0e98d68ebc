package io.grapevine.replication.send;

import static io.grapevine.replication.Side.MILLI;
import static io.grapevine.replication.Side.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import org.junit.jupiter.api.Test;

final class BaseDelayTest {

    private final BaseDelay way = new BaseDelay();
    private Now now = NOW;

    BaseDelayTest() {
        way.onArrival(now, MILLI, true);
    }

    /** Twelve seconds, in which ten deltas arrive each second. */
    private void arrive(long tookNanos, boolean areAlone) {
        for (int i = 0; i < 120; i++) {
            now = now.plusNanos(100 * MILLI);
            way.onArrival(now, tookNanos + i % 5 * MILLI / 10, areAlone);
        }
    }

    @Test
    void aLongerWayCountsAfterAWhile() {
        way.onArrival(now, 80 * MILLI, true);
        assertThat(way.nanos()).isEqualTo(MILLI);
        arrive(80 * MILLI, true);
        assertThat(way.nanos()).isEqualTo(80 * MILLI);
        way.onArrival(now, 2 * MILLI, false);
        assertThat(way.nanos()).as("a shorter one at once").isEqualTo(2 * MILLI);
    }

    @Test
    void aQueueIsNoWay() {
        arrive(80 * MILLI, false);
        assertThat(way.nanos()).as("nothing travelled alone").isEqualTo(MILLI);
        for (int i = 0; i < 4; i++) {
            way.onArrival(now, 40 * MILLI, true);
        }
        assertThat(way.nanos()).as("what this node had sent before took longer, so others fill the queue as well").isEqualTo(MILLI);
    }
}
