package io.grapevine.cache.values;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Now;
import io.grapevine.crdt.VersionedEntry;
import org.junit.jupiter.api.Test;

/** Tests that Unix times are as exact as a wall clock that ticks in milliseconds allows. */
final class UnixTimeTest {

    private static final long MILLI = 1_000_000;
    private static final long WALL_AT_ZERO = 1_800_000_000_000L * MILLI + 300_000;

    private long nanos;
    private long wallAtZero = WALL_AT_ZERO;
    private final UnixTime time = new UnixTime(() -> {
        nanos += 1_000;
        return new Now(nanos, (wallAtZero + nanos) / MILLI);
    });

    @Test
    void isExactFromTheFirstAnswerOn() {
        for (int i = 0; i < 100; i++) {
            nanos += 170_000L * i;
            assertThat(time.nanosOf(5 * MILLI)).isBetween(WALL_AT_ZERO + 5 * MILLI - 1_000, WALL_AT_ZERO + 5 * MILLI);
        }
        assertThat(time.nanosOf(nanos)).isBetween(WALL_AT_ZERO + nanos - 1_000, WALL_AT_ZERO + nanos);
        assertThat(time.nanosOf(VersionedEntry.FOREVER)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void followsAWallClockThatWasSet() {
        long before = time.nanosOf(0);
        wallAtZero += 60_000 * MILLI;
        assertThat(time.nanosOf(0) - before).isBetween(60_000 * MILLI - 1_000, 60_000 * MILLI + 1_000);
    }
}
