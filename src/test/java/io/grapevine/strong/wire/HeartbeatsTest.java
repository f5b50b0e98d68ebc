package io.grapevine.strong.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.strong.wire.Heartbeats.Heartbeat;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests for how long a busy node repeats its statuses. A period is 100 ms. */
final class HeartbeatsTest {

    private final Heartbeats heartbeats = new Heartbeats();

    private long silentPeriods(int periods) {
        return IntStream.range(0, periods).filter(period -> heartbeats.pollOverdue().isEmpty()).count();
    }

    @Test
    @SuppressWarnings("NullAway") // Nothing reads the receiver of the heartbeat.
    void eachCommandMayTakeTenSecondsAlsoWithoutNewStatusesInBetween() {
        heartbeats.set(List.of(new Heartbeat(null, ByteBuffer.allocate(0))));
        heartbeats.onProgress();
        assertThat(silentPeriods(80)).as("before the statuses are late").isEqualTo(2);

        heartbeats.onProgress();
        assertThat(silentPeriods(100)).as("during the second command").isZero();
        assertThat(silentPeriods(10)).as("once that one is stuck").isEqualTo(10);
    }
}
