package io.grapevine.replication.send;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CongestionWindowTest {

    private static final long MILLI = 1_000_000;

    @ParameterizedTest
    @CsvSource({"20, 40, 22", "100, 150, 102", "300, 350, 302"})
    void theTimeoutAllowsForAPauseOnlyWhileNothingGetsLost(long roundTripMillis, long soundMillis, long lossyMillis) {
        RttEstimator roundTrip = new RttEstimator();
        for (int i = 0; i < 100; i++) {
            roundTrip.measure(roundTripMillis * MILLI);
        }
        CongestionWindow window = new CongestionWindow(roundTrip);
        assertThat(window.timeoutNanos()).isEqualTo(soundMillis * MILLI);

        window.onLoss(1, 4);
        assertThat(window.timeoutNanos()).isEqualTo(lossyMillis * MILLI);
    }
}
