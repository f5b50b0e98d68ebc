package io.grapevine.tools.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests when requests are due. */
final class RequestScheduleTest {

    private static final long START = -5_000_000_000L;

    private static LoadLevel at(double rate, int connections) {
        return new LoadLevel(connections, 1, 1, rate, 1_000_000_000L);
    }

    @Test
    void connectionsTakeTurnsAndKeepTheRateTogether() {
        LoadLevel pressure = at(1_000, 7);
        List<Long> due = new ArrayList<>();
        for (int connection = 0; connection < 7; connection++) {
            RequestSchedule own = RequestSchedule.AtRate.ofConnection(connection, pressure, START);
            for (int i = 0; i < 100; i++) {
                due.add(own.dueNanos(i, 0));
            }
        }
        due.sort(null);
        for (int i = 0; i < due.size(); i++) {
            assertThat(due.get(i)).isEqualTo(START + i * 1_000_000L);
        }
    }

    @Test
    void dueTimesDoNotDependOnEarlierRequests() {
        RequestSchedule own = RequestSchedule.AtRate.ofConnection(0, at(10, 1), START);
        assertThat(own.dueNanos(3, START)).isEqualTo(own.dueNanos(3, START + 60_000_000_000L)).isEqualTo(START + 300_000_000L);
    }

    @Test
    void countsRequestsDueBeforeATime() {
        SplittableRandom random = new SplittableRandom(1);
        for (int round = 0; round < 1_000; round++) {
            RequestSchedule own = RequestSchedule.AtRate.ofConnection(random.nextInt(5), at(1 + random.nextDouble() * 100_000, 5), START);
            long moment = START + random.nextLong(-1_000_000_000L, 10_000_000_000L);
            long count = own.countBefore(moment);
            assertThat(own.dueNanos(count, 0)).isGreaterThanOrEqualTo(moment);
            assertThat(count == 0 || own.dueNanos(count - 1, 0) < moment).isTrue();
        }
    }

    /** At this rate the period is not a whole number of nanoseconds. Three seconds still contain exactly 900 requests. */
    @Test
    void wholeSecondsContainExactlyTheRate() {
        long due = 0;
        for (int connection = 0; connection < 16; connection++) {
            RequestSchedule own = RequestSchedule.AtRate.ofConnection(connection, at(300, 16), START);
            due += own.countBefore(START + 5_000_000_000L) - own.countBefore(START + 2_000_000_000L);
        }
        assertThat(due).isEqualTo(900);
    }

    @Test
    void atFullSpeedTheNextRequestIsDueAtOnce() {
        RequestSchedule own = new RequestSchedule.FlatOut();
        assertThat(own.dueNanos(1_000_000, 17)).isEqualTo(17);
        assertThat(own.countBefore(Long.MAX_VALUE)).isZero();
    }
}
