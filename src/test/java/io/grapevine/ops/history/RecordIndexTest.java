package io.grapevine.ops.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Checks the order in which the index of a file has its keys. */
final class RecordIndexTest {

    @Test
    void sortsAsAComparisonDoes() {
        SplittableRandom random = new SplittableRandom(1);
        long[] keys = new long[LogFiles.PER_FILE];
        for (int i = 0; i < keys.length; i++) {
            // Hashes of all lengths, so that many are equal.
            keys[i] = random.nextLong(1L << i % 48) << 16 | i;
        }
        long[] sorted = RecordIndex.sorted(keys);
        Arrays.sort(keys);
        assertThat(sorted).isEqualTo(keys);
    }
}
