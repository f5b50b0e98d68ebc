package io.grapevine.crdt;

import static org.assertj.core.api.Assertions.assertThat;

import io.grapevine.base.LongRangeSet;
import io.grapevine.testkit.TestSize;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** A bag returns its numbers exactly while it has room, and never loses one. */
final class NumberBagLaws {

    @Test
    void returnsTheNumbersThatItGot() {
        for (int seed : TestSize.seeds(1, 50)) {
            SplittableRandom random = new SplittableRandom(seed);
            NumberBag bag = new NumberBag();
            LongRangeSet expected = new LongRangeSet();
            long offset = random.nextBoolean() ? 0 : 1L << 58;
            for (int i = 0; i < 500; i++) {
                long first = random.nextInt(4) == 0 ? expected.highest() + 1 : offset + random.nextInt(1, 5_000);
                long last = first + (random.nextInt(8) == 0 ? random.nextInt(10) : 0);
                bag.add(first, last);
                expected.add(first, last);
            }
            assertThat(bag.numbers()).as("seed %s", seed).isEqualTo(expected);
        }
    }

    @Test
    void takesBoundedMemoryAndStillHasEveryNumber() {
        NumberBag bag = new NumberBag();
        LongRangeSet added = new LongRangeSet();
        int mostParts = 0;
        for (long number = 1_000; number < 3_000L * NumberBag.MAX_PARTS; number += 1_000) {
            bag.add(number, number);
            added.add(number);
            mostParts = Math.max(mostParts, bag.partCount());
        }
        assertThat(mostParts).isLessThan(NumberBag.MAX_PARTS);
        assertThat(added.minus(bag.numbers()).isEmpty()).isTrue();
    }
}
