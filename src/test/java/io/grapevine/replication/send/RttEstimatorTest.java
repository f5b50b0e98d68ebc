package io.grapevine.replication.send;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class RttEstimatorTest {

    private static final long MILLI = 1_000_000L;

    private final RttEstimator all = new RttEstimator();
    private final RttEstimator near = new RttEstimator(all);
    private final RttEstimator far = new RttEstimator(all);

    @Test
    void aNewPeerStartsWithTheEstimateOfTheOthers() {
        long guessed = far.timeoutNanos();
        for (int i = 0; i < 20; i++) {
            near.measure(MILLI);
        }
        assertThat(far.timeoutNanos()).isLessThan(guessed).isEqualTo(near.timeoutNanos());
        assertThat(far.usualNanos()).isBetween(MILLI, 2 * MILLI);
    }

    @Test
    void aMeasuredPeerHasItsOwnEstimate() {
        for (int i = 0; i < 20; i++) {
            near.measure(MILLI);
            far.measure(100 * MILLI);
        }
        assertThat(near.usualNanos()).isBetween(MILLI, 2 * MILLI);
        assertThat(far.timeoutNanos()).isBetween(100 * MILLI, 120 * MILLI);
        assertThat(all.timeoutNanos()).as("enough for the farther").isGreaterThan(100 * MILLI);
    }

    @Test
    void anAnswerAfterMinutesDoesNotCauseATimeoutOfMinutes() {
        far.measure(600_000 * MILLI);
        assertThat(far.timeoutNanos()).isEqualTo(RttEstimator.MAX_TIMEOUT_NANOS);
    }

    @Test
    void withoutJitterADelayedAcknowledgementIsNotLate() {
        for (int i = 0; i < 100; i++) {
            far.measure(1_500 * MILLI);
        }
        assertThat(far.timeoutNanos()).isGreaterThanOrEqualTo(1_500 * MILLI + RttEstimator.GRANULARITY_NANOS);
    }
}
