package io.grapevine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.Deadlines;
import io.grapevine.store.block.EntryBlock;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class ExpiryWheelTest {

    private static final long TICK_NANOS = 1L << ExpiryWheel.TICK_BITS;

    private final EntrySlots<BareEntry> slots = BareEntry.newSlots();
    private final ExpiryWheel<BareEntry> wheel = new ExpiryWheel<>(slots);
    private final List<BareEntry> due = new ArrayList<>();

    @Test
    void reportsEachDeadlineWithinATickAfterIt() {
        for (int seed = 0; seed < 200; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            ExpiryWheel<BareEntry> any = new ExpiryWheel<>(slots);
            long start = random.nextBoolean()
                    ? random.nextLong()
                    : Long.MAX_VALUE - random.nextLong(1_000_000_000_000L);
            long now = start;
            List<BareEntry> waiting = new ArrayList<>();
            for (int step = 0; step < 300; step++) {
                if (random.nextInt(3) > 0) {
                    BareEntry entry = entry(now + 1 + (random.nextLong() >>> random.nextInt(4, 62)));
                    waiting.add(entry);
                    any.schedule(now, entry);
                } else if (!waiting.isEmpty() && random.nextInt(4) == 0) {
                    any.cancel(waiting.remove(random.nextInt(waiting.size())));
                } else {
                    long last = now;
                    now += random.nextLong() >>> random.nextInt(14, 62);
                    if (now - start < 0 || now - start > 1L << 55) {
                        break;
                    }
                    advanceAll(any, now, waiting);
                    assertThat(now - last).isNotNegative();
                }
            }
        }
    }

    private static void advanceAll(ExpiryWheel<BareEntry> wheel, long now, List<BareEntry> waiting) {
        List<BareEntry> told = new ArrayList<>();
        while (wheel.nextNanos() != Deadlines.NEVER && wheel.nextNanos() - now <= 0) {
            int before = told.size();
            assertThat(wheel.advance(now, 3, told::add)).isEqualTo(told.size() - before).isLessThanOrEqualTo(3);
        }
        for (BareEntry entry : told) {
            assertThat(waiting.remove(entry)).isTrue();
            assertThat(entry.isExpired(now)).isTrue();
        }
        for (BareEntry entry : waiting) {
            assertThat(entry.deadlineNanos() - now).isGreaterThan(-TICK_NANOS);
        }
        if (waiting.isEmpty()) {
            assertThat(wheel.nextNanos()).isEqualTo(Deadlines.NEVER);
        } else {
            long soonest = waiting.stream().mapToLong(entry -> entry.deadlineNanos() - now).min().orElseThrow();
            assertThat(wheel.nextNanos() - now).isBetween(1L, soonest + TICK_NANOS);
        }
    }

    @Test
    void needsFewWakeUpsForOneDistantDeadline() {
        wheel.schedule(0, entry(365L * 24 * 3_600 * 1_000_000_000));
        int wakeUps = 0;
        while (due.isEmpty()) {
            wheel.advance(wheel.nextNanos(), 10, due::add);
            wakeUps++;
        }
        assertThat(wakeUps).isLessThanOrEqualTo(7);
    }

    @Test
    void reportsAtMostTheLimit() {
        for (int i = 0; i < 100; i++) {
            wheel.schedule(0, entry(1 + i));
        }
        assertThat(wheel.advance(TICK_NANOS, 30, due::add)).isEqualTo(30);
        assertThat(wheel.nextNanos()).isEqualTo(TICK_NANOS);
        assertThat(wheel.advance(TICK_NANOS, 100, due::add)).isEqualTo(70);
        assertThat(wheel.nextNanos()).isEqualTo(Deadlines.NEVER);
    }

    @Test
    void reportsPastDeadlinesAtOnce() {
        wheel.schedule(1_000, entry(5_000_000_000L));
        wheel.advance(4_000_000_000L, 10, due::add);
        wheel.schedule(4_000_000_000L, entry(10));
        assertThat(wheel.advance(4_000_000_000L + TICK_NANOS, 10, due::add)).isEqualTo(1);
    }

    private BareEntry entry(long deadlineNanos) {
        byte[] block = EntryBlock.pack(new byte[1], new byte[0], new byte[0]);
        return slots.add(new BareEntry(1, deadlineNanos == Deadlines.NEVER ? 0 : deadlineNanos, block, 1));
    }
}
