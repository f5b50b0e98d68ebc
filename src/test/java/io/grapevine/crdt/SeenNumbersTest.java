package io.grapevine.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.LongRangeSet;
import io.grapevine.testkit.CpuTime;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Compares the seen numbers of an origin with a plain set of ranges. */
final class SeenNumbersTest {

    private static final SeenNumbers.RangeHash HASH = (first, last) -> Replica.HASH.hash(7, first, last);

    private static long sum(LongRangeSet ranges) {
        long[] sum = {0};
        ranges.forEachRange((first, last) -> sum[0] += HASH.of(first, last));
        return sum[0];
    }

    private static void check(SeenNumbers numbers, LongRangeSet expected, long first, long last) {
        LongRangeSet part = expected.within(first, last);
        assertThat(numbers.within(first, last)).isEqualTo(part);
        assertThat(numbers.sum(first, last)).isEqualTo(sum(part));
        assertThat(numbers.contains(first, last)).isEqualTo(part.equals(LongRangeSet.of(first, last)));
    }

    /** With thousands of ranges, so that there are several blocks. Some changes span many of them. */
    @Test
    void equalsAPlainSetOfRanges() {
        for (int seed = 0; seed < 40; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            SeenNumbers numbers = new SeenNumbers(HASH);
            LongRangeSet expected = new LongRangeSet();
            long reach = random.nextLong(10, 20_000);
            for (int step = 0; step < 6_000; step++) {
                long first = 1 + random.nextLong(reach);
                long length = random.nextInt(200) > 0 ? random.nextInt(3) : random.nextLong(reach);
                if (random.nextInt(3) > 0) {
                    long before = expected.size();
                    expected.add(first, first + length);
                    assertThat(numbers.add(first, first + length)).isEqualTo(expected.size() - before);
                } else if (expected.remove(first)) {
                    numbers.remove(first);
                }
                if (step % 100 == 0) {
                    check(numbers, expected, first, first + random.nextLong(reach));
                    check(numbers, expected, 1, Long.MAX_VALUE);
                    assertThat(numbers.sum()).isEqualTo(sum(expected));
                    assertThat(numbers.highest()).isEqualTo(expected.highest());
                }
            }
            numbers.add(2, Long.MAX_VALUE);
            numbers.add(1, 1);
            check(numbers, LongRangeSet.of(1, Long.MAX_VALUE), 1, Long.MAX_VALUE);
        }
    }

    /** As when a node that is cut off sheds what the others have. */
    @Test
    void aGapCostsLittleHoweverManyThereAre() {
        SeenNumbers numbers = new SeenNumbers(HASH);
        int gaps = 1 << 19;
        numbers.add(1, 2L * gaps);
        long before = CpuTime.now();
        for (int i = 0; i < gaps; i++) {
            numbers.remove(2L * (Integer.reverse(i) >>> Integer.SIZE - 19) + 1);
            if (i % 1_024 == 1_023) {
                assertThat(CpuTime.now() - before).isLessThan(3_000_000_000L);
            }
        }
        assertThat(numbers.within(1, Long.MAX_VALUE).rangeCount()).isEqualTo(gaps);
    }
}
